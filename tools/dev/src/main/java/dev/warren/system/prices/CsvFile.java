package dev.warren.system.prices;

import dev.warren.local.internal.files.TextFile;
import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Row;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** Finds the table of prices in a CSV file. The header determines the separator. */
final class CsvFile {
    private CsvFile() {}

    static Table read(Path file, Charset encoding, NamedColumns named) throws IOException {
        List<String> lines = lines(file, encoding);
        var seen = new ArrayList<String>();
        for (int above = 0; above < Math.min(lines.size(), Table.HEADER_LINES); above++) {
            String line = lines.get(above);
            for (String separator : List.of(",", ";", "\t", "|")) {
                Row row = freeText(above + 1L, line, separator);
                if (named.isHeader(
                        row.cells().values().stream().map(Cell::plain).toList())) {
                    return parse(lines, above, separator, named);
                }
            }
            if (hasText(line)) {
                seen.add("line %s: \"%.200s\"".formatted(above + 1, line.replaceAll("[\\p{Cc}&&[^\\t]]+", " ")));
            }
        }
        throw named.headerNotFound(seen);
    }

    private static List<String> lines(Path file, Charset encoding) throws IOException {
        var lines = new ArrayList<String>();
        try (var text = new TextFile(file).open(encoding)) {
            for (String line = text.readLine(); line != null; line = text.readLine()) {
                if (line.contains(TextFile.UNREADABLE)) {
                    throw new IOException(("line %s is not %s text. Save the file as \"CSV UTF-8\", or name its"
                                    + " encoding, such as --encoding windows-1252 for Excel in Western languages.")
                            .formatted(lines.size() + 1, encoding));
                }
                // Each of several joined files can begin with a byte order mark.
                lines.add(line.replaceFirst("^\uFEFF+", ""));
            }
        }
        return lines;
    }

    /** Excel writes a line such as {@code sep=;} for its own use. */
    private static boolean hasText(String line) {
        return !line.matches("[\\s,;|\"]*|sep=.");
    }

    private static Table parse(List<String> lines, int above, String separator, NamedColumns named) throws IOException {
        var format = format(separator).get();
        try (var records = CSVParser.parse(String.join("\n", lines.subList(above, lines.size())), format)) {
            List<String> headings = records.iterator().next().stream()
                    .map(it -> Cell.text(it).plain())
                    .toList();
            var rows = new ArrayList<Row>();
            for (CSVRecord record : records) {
                Row row = row(above + record.getRecordNumber(), record);
                if (separator.equals(",")) {
                    requireUnsplitAmount(row, headings, record.size() > headings.size(), named);
                }
                if (row.cells().keySet().stream().anyMatch(it -> it >= headings.size())) {
                    throw new IOException(
                            "line %s has more cells than the header. Put amounts that contain a comma in quotes."
                                    .formatted(row.number()));
                }
                if (!row.cells().isEmpty()) {
                    rows.add(row);
                }
            }
            var titleRows = new ArrayList<Row>();
            for (int i = 0; i < above; i++) {
                if (hasText(lines.get(i))) {
                    titleRows.add(freeText(i + 1L, lines.get(i), separator));
                }
            }
            return new Table(headings, rows, titleRows, "", Set.of());
        }
    }

    private static CSVFormat.Builder format(String separator) {
        return CSVFormat.EXCEL.builder().setDelimiter(separator).setIgnoreSurroundingSpaces(true);
    }

    /** Reads a line that may be a title, so its quotes need not match. */
    private static Row freeText(long number, String line, String separator) throws IOException {
        var lenient =
                format(separator).setLenientEof(true).setTrailingData(true).get();
        try (var records = CSVParser.parse(line, lenient)) {
            return records.stream().findFirst().map(it -> row(number, it)).orElse(new Row(number, Map.of()));
        }
    }

    private static Row row(long number, CSVRecord record) {
        var row = new Row(number, new HashMap<>());
        for (int i = 0; i < record.size(); i++) {
            Cell cell = Cell.text(record.get(i));
            if (!cell.text().isEmpty()) {
                row.cells().put(i, cell);
            }
        }
        return row;
    }

    /** Digits after a whole amount may be its cents or its thousands, unless they fit a column of numbers. */
    private static void requireUnsplitAmount(Row row, List<String> headings, boolean hasSurplus, NamedColumns named)
            throws IOException {
        for (int column = 0; column + 1 < headings.size(); column++) {
            String amount = row.cell(column).text();
            String rest = row.cell(column + 1).text();
            String next = headings.get(column + 1);
            if (amount.matches("\\D*\\d+")
                    && rest.matches(hasSurplus ? "\\d{1,3}(\\.\\d+)?\\D*" : "(\\d{1,2}|\\d{3}(\\.\\d+)?) ?\\p{Sc}?")
                    && named.names(headings.get(column), Heading.Field.AMOUNT)
                    && (hasSurplus || !(named.names(next, Heading.Field.SKU) || Resemblance.namesNumbers(next)))) {
                throw new IOException(
                        ("line %s: \"%s,%s\" may be one amount. Put amounts that contain a comma in quotes. If these are two values, delete the column \"%s\", or save the file as .xlsx.")
                                .formatted(row.number(), amount, rest, next));
            }
        }
    }
}
