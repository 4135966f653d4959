package dev.warren.system.prices;

import dev.warren.system.prices.Table.Cell;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds prices that a quoted cell of several lines would hide. A quotation mark that was left open is valid CSV if a
 * later name ends with an inch mark, so the parser takes the rows between the two for a part of one cell.
 *
 * @param amountColumns the indexes of the columns whose heading names the amount
 */
record QuotedLines(String separator, List<Integer> amountColumns) {

    /** @throws IOException if the record's lines have more prices than the record itself */
    void requireNoHiddenPrice(List<String> cells, long firstLine) throws IOException {
        if (cells.stream().noneMatch(it -> it.contains("\n"))) {
            return;
        }
        List<List<String>> rows = asSeparateRows(cells);
        if (rows.stream().filter(this::hasPrice).count() > (hasPrice(cells) ? 1 : 0)) {
            throw new IOException(("line %s has a quotation mark that is not closed until line %s, so the prices in"
                            + " these lines would be lost. Close or delete the mark. If the lines are one text, join"
                            + " them, or save the file as .xlsx.")
                    .formatted(firstLine, firstLine + rows.size() - 1));
        }
    }

    /** Returns the rows that the record would be without the quotes around its line breaks. */
    private List<List<String>> asSeparateRows(List<String> cells) {
        var rows = new ArrayList<List<String>>();
        rows.add(new ArrayList<>());
        for (String cell : cells) {
            if (!cell.contains("\n")) {
                rows.getLast().add(cell);
                continue;
            }
            String[] lines = cell.split("\n", -1);
            for (int i = 0; i < lines.length; i++) {
                if (i > 0) {
                    rows.add(new ArrayList<>());
                }
                rows.getLast().addAll(List.of(lines[i].split(Pattern.quote(separator), -1)));
            }
        }
        return rows;
    }

    private boolean hasPrice(List<String> cells) {
        return amountColumns.stream().anyMatch(it -> it < cells.size() && Amounts.isAmount(Cell.text(cells.get(it))));
    }
}
