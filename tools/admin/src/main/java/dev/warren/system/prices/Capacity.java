package dev.warren.system.prices;

import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Row;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;

/**
 * Creates the rows of one file, and refuses the file as soon as it exceeds a limit. All rows stay in memory, because
 * each is read in the light of the others. The limits are what fits into the command's heap.
 */
final class Capacity {
    private static final int MAX_ROWS = 250_000;
    private static final int MAX_FILLED_CELLS = 1_000_000;
    private static final int MAX_CELLS = 5_000_000;

    /** As in a spreadsheet. */
    private static final int MAX_COLUMNS = 16_384;

    private static final int MAX_RECENT = 50_000;

    /** Currencies, dates, rates and amounts repeat, so equal cells share their memory. */
    private final Map<Cell, Cell> recent = new HashMap<>();

    private int rows;
    private int filledCells;
    private int allCells;

    /** @param cells not empty */
    Row add(long number, SortedMap<Integer, Cell> cells) throws IOException {
        require(++rows <= MAX_ROWS, "250,000 rows");
        return counted(number, cells);
    }

    Row replace(Row old, SortedMap<Integer, Cell> cells) throws IOException {
        filledCells -= old.cells().size();
        allCells -= old.width();
        return counted(old.number(), cells);
    }

    static void requireColumns(int columns) throws IOException {
        require(columns <= MAX_COLUMNS, "16,384 columns");
    }

    private Row counted(long number, SortedMap<Integer, Cell> cells) throws IOException {
        if (recent.size() > MAX_RECENT) {
            recent.clear();
        }
        cells.replaceAll((column, cell) -> recent.computeIfAbsent(cell, it -> it));
        var row = new Row(number, cells);
        filledCells += cells.size();
        allCells += row.width();
        require(filledCells <= MAX_FILLED_CELLS, "1,000,000 cells that are not empty");
        require(allCells <= MAX_CELLS, "5,000,000 cells");
        return row;
    }

    private static void require(boolean isWithin, String limit) throws IOException {
        if (!isWithin) {
            throw new IOException(
                    "the file has more than %s. Delete the columns and sheets that you do not import, or split it into several files."
                            .formatted(limit));
        }
    }
}
