package dev.warren.system.prices;

import dev.warren.local.internal.files.TextFile;
import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Row;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** Finds the table of prices in a CSV file. The header determines the separator. */
final class CsvFile {
    private CsvFile() {}

    static Table read(Path file, Charset encoding, NamedColumns named) throws IOException {
        String text = text(file, encoding);
        List<String> lines = text.lines().limit(Table.HEADER_LINES).toList();
        var seen = new ArrayList<String>();
        for (int above = 0; above < lines.size(); above++) {
            String line = lines.get(above);
            for (String separator : List.of(",", ";", "\t", "|")) {
                Row row = freeText(above + 1L, line, separator);
                if (named.isHeader(
                        row.cells().values().stream().map(Cell::plain).toList())) {
                    return parse(text, lines.subList(0, above), separator, named);
                }
            }
            if (hasText(line)) {
                seen.add("line %s: \"%.200s\"".formatted(above + 1, line.replaceAll("[\\p{Cc}&&[^\\t]]+", " ")));
            }
        }
        throw named.headerNotFound(seen);
    }

    /** Returns the text with a line feed after each line. */
    private static String text(Path file, Charset encoding) throws IOException {
        var lines = new StringBuilder();
        int number = 1;
        try (var text = new TextFile(file).open(encoding)) {
            for (String line = text.readLine(); line != null; line = text.readLine(), number++) {
                if (line.contains(TextFile.UNREADABLE)) {
                    throw new IOException(("line %s is not %s text. Save the file as \"CSV UTF-8\", or name its"
                                    + " encoding, such as --encoding windows-1252 for Excel in Western languages.")
                            .formatted(number, encoding));
                }
                // Each of several joined files can begin with a byte order mark.
                lines.append(line.startsWith("\uFEFF") ? line.replaceFirst("^\uFEFF+", "") : line)
                        .append('\n');
            }
        }
        return lines.toString();
    }

    /** Excel writes a line such as {@code sep=;} for its own use. */
    private static boolean hasText(String line) {
        return !line.matches("[\\s,;|\"]*|sep=.");
    }

    /** @param lines the lines above the header */
    private static Table parse(String text, List<String> lines, String separator, NamedColumns named)
            throws IOException {
        int above = lines.size();
        int start = lines.stream().mapToInt(it -> it.length() + 1).sum();
        var capacity = new Capacity();
        long nextLine = above + 1L;
        try (var records =
                CSVParser.parse(text.substring(start), format(separator).get())) {
            List<String> header = records.iterator().next().toList();
            List<String> headings =
                    header.stream().map(it -> Cell.text(it).plain()).toList();
            var quoted = new QuotedLines(separator, columns(headings, named, Heading.Field.AMOUNT));
            quoted.requireNoHiddenPrice(header, nextLine);
            nextLine = above + records.getCurrentLineNumber() + 1;
            List<Integer> amounts = splittable(headings, separator, named, Heading.Field.AMOUNT);
            List<Integer> rates = splittable(headings, separator, named, Heading.Field.TAX_RATE);
            var rows = new ArrayList<Row>();
            for (CSVRecord record : records) {
                quoted.requireNoHiddenPrice(record.toList(), nextLine);
                nextLine = above + records.getCurrentLineNumber() + 1;
                Row row = row(above + record.getRecordNumber(), record);
                boolean hasSurplus = record.size() > headings.size();
                for (int column : amounts) {
                    requireUnsplitNumber(row, column, headings.get(column + 1), hasSurplus, named);
                }
                for (int column : hasSurplus ? rates : List.<Integer>of()) {
                    requireUnsplitNumber(row, column, headings.get(column + 1), true, named);
                }
                if (row.width() > headings.size()) {
                    throw new IOException(
                            "line %s has more cells than the header. Put amounts that contain a comma in quotes."
                                    .formatted(row.number()));
                }
                if (row.width() > 0) {
                    rows.add(capacity.add(row.number(), row.cells()));
                }
            }
            var titleRows = new ArrayList<Row>();
            for (int i = 0; i < above; i++) {
                if (hasText(lines.get(i))) {
                    titleRows.add(freeText(i + 1L, lines.get(i), separator));
                }
            }
            return new Table(headings, rows, titleRows, "", Set.of());
        } catch (UncheckedIOException e) {
            // The text is in memory, so only its quotes can fail. The parser's own message may name a later line.
            throw new IOException(
                    ("line %s has a cell that begins with a quotation mark but does not end with one. Close or delete"
                                    + " the mark. Within quotes, write a quotation mark twice.")
                            .formatted(nextLine));
        }
    }

    /** Returns the columns of a field whose decimal comma would move its last digits into the next column. */
    private static List<Integer> splittable(
            List<String> headings, String separator, NamedColumns named, Heading.Field field) {
        return separator.equals(",") ? columns(headings.subList(0, headings.size() - 1), named, field) : List.of();
    }

    private static List<Integer> columns(List<String> headings, NamedColumns named, Heading.Field field) {
        return IntStream.range(0, headings.size())
                .filter(it -> named.names(headings.get(it), field))
                .boxed()
                .toList();
    }

    private static CSVFormat.Builder format(String separator) {
        return CSVFormat.RFC4180.builder().setDelimiter(separator).setIgnoreSurroundingSpaces(true);
    }

    /** Reads a line that may be a title, so its quotes need not match. */
    private static Row freeText(long number, String line, String separator) throws IOException {
        var lenient =
                format(separator).setLenientEof(true).setTrailingData(true).get();
        try (var records = CSVParser.parse(line, lenient)) {
            var all = records.iterator();
            return all.hasNext() ? row(number, all.next()) : new Row(number, new TreeMap<>());
        }
    }

    private static Row row(long number, CSVRecord record) throws IOException {
        Capacity.requireColumns(record.size());
        var cells = new TreeMap<Integer, Cell>();
        for (int i = 0; i < record.size(); i++) {
            Cell cell = Cell.text(record.get(i));
            if (!cell.text().isEmpty()) {
                cells.put(i, cell);
            }
        }
        return new Row(number, cells);
    }

    /**
     * Digits after a whole amount may be its cents or its thousands, unless they fit a column of numbers.
     *
     * @param next the heading of the next column
     */
    private static void requireUnsplitNumber(Row row, int column, String next, boolean hasSurplus, NamedColumns named)
            throws IOException {
        String amount = row.cell(column).text();
        String rest = row.cell(column + 1).text();
        if (amount.matches("\\D*\\d+")
                && rest.matches(hasSurplus ? "\\d{1,3}(\\.\\d+)?\\D*" : "(\\d{1,2}|\\d{3}(\\.\\d+)?) ?\\p{Sc}?")
                && (hasSurplus
                        || !(named.names(next, Heading.Field.SKU)
                                || named.names(next, Heading.Field.TAX_RATE)
                                || Resemblance.namesNumbers(next)))) {
            throw new IOException(
                    ("line %s: \"%s,%s\" may be one amount. Put amounts that contain a comma in quotes. If these are two values, delete the column \"%s\", or save the file as .xlsx.")
                            .formatted(row.number(), amount, rest, next));
        }
    }
}
