package dev.warren.system.prices;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The table in a CSV file or a worksheet.
 *
 * @param rows the rows below the header that are not empty
 * @param above the rows above the header
 * @param sheet the name of the worksheet, or empty for a CSV file
 * @param otherSheets the texts in the visible sheets that are not read
 */
record Table(List<String> headings, List<Row> rows, List<Row> above, String sheet, Set<String> otherSheets) {
    /** The header must be within this many lines from the top. */
    static final int HEADER_LINES = 20;

    boolean isWorksheet() {
        return !sheet.isEmpty();
    }

    /** Returns the cells above the header, each on its own line. */
    String title() {
        return above.stream()
                .flatMap(it -> it.cells().values().stream())
                .map(Cell::plain)
                .collect(Collectors.joining("\n"));
    }

    /** Keeps its cells in an array, because a map for each row would take more memory than the texts. Immutable. */
    static final class Row {
        private final long number;
        private final Cell[] byColumn;

        /** @param cells the cells that are not empty, by the index of their column */
        Row(long number, SortedMap<Integer, Cell> cells) {
            this.number = number;
            byColumn = new Cell[cells.isEmpty() ? 0 : cells.lastKey() + 1];
            Arrays.fill(byColumn, Cell.EMPTY);
            cells.forEach((column, cell) -> byColumn[column] = cell);
        }

        long number() {
            return number;
        }

        /** Returns the number of columns up to the last cell that is not empty. */
        int width() {
            return byColumn.length;
        }

        Cell cell(int column) {
            return column >= 0 && column < byColumn.length ? byColumn[column] : Cell.EMPTY;
        }

        /** Returns a copy of the cells that are not empty, by the index of their column. */
        SortedMap<Integer, Cell> cells() {
            var cells = new TreeMap<Integer, Cell>();
            for (int column = 0; column < byColumn.length; column++) {
                if (!byColumn[column].text().isEmpty()) {
                    cells.put(column, byColumn[column]);
                }
            }
            return cells;
        }

        /** Returns the cells from left to right, on one line. */
        String text() {
            return cells().values().stream()
                    .filter(it -> it.type() != Type.MERGED)
                    .map(it -> it.plain().replaceAll("[\\s\\p{Cc}]+", " "))
                    .collect(Collectors.joining(" | "));
        }
    }

    /** Every cell of a CSV file is text. A workbook also stores numbers and dates, whose text is never ambiguous. */
    enum Type {
        TEXT,
        NUMBER,
        DATE,
        /** The cell is covered by one to its left. */
        MERGED,
        /** The cell has no usable value, and its text describes why. */
        ERROR
    }

    /**
     * @param text as the spreadsheet shows it, except for a date
     * @param stored of a number: its digits before any format is applied
     * @param isSum whether it is a formula that adds up or averages cells of its own column
     * @param isAggregate whether it is such a formula over any cells
     */
    record Cell(Type type, String text, String stored, boolean isSum, boolean isAggregate) {

        Cell(Type type, String text) {
            this(type, text, text, false, false);
        }

        private static final Pattern PADDING =
                Pattern.compile("^[\\p{Z}\\p{Cf}\\s]+|(?<![\\p{Z}\\p{Cf}\\s])[\\p{Z}\\p{Cf}\\s]+\\z");
        private static final Pattern SPACE = Pattern.compile("\\p{Z}");
        static final Cell EMPTY = new Cell(Type.TEXT, "");

        static Cell text(String padded) {
            return new Cell(Type.TEXT, PADDING.matcher(padded).replaceAll(""));
        }

        /** Returns the text with ordinary spaces in place of non-breaking and narrow ones. */
        String plain() {
            return SPACE.matcher(text).replaceAll(" ");
        }
    }
}
