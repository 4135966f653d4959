package dev.warren.system.prices;

import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Row;
import dev.warren.system.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** Finds the table of prices in a CSV file. The header determines the separator. */
final class CsvFile {
    private CsvFile() {}

    static Optional<Table> read(byte[] bytes) throws IOException {
        List<String> lines =
                decode(bytes).lines().map(it -> it.replaceFirst("^\uFEFF+", "")).toList();
        for (int above = 0; above < Math.min(lines.size(), Table.HEADER_LINES); above++) {
            for (String separator : List.of(",", ";", "\t", "|")) {
                if (Heading.isHeader(List.of(lines.get(above).split(Pattern.quote(separator), -1)))) {
                    return Optional.of(parse(lines, above, separator));
                }
            }
        }
        return Optional.empty();
    }

    private static String decode(byte[] bytes) throws IOException {
        try {
            return TextFile.charset(new ByteArrayInputStream(bytes))
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException notUnicode) {
            return new String(bytes, Charset.forName("windows-1252"));
        }
    }

    private static Table parse(List<String> lines, int above, String separator) throws IOException {
        var format = CSVFormat.EXCEL
                .builder()
                .setDelimiter(separator)
                .setIgnoreSurroundingSpaces(true)
                .get();
        try (var records = CSVParser.parse(String.join("\n", lines.subList(above, lines.size())), format)) {
            List<String> headings = records.iterator().next().stream()
                    .map(it -> Cell.text(it).plain())
                    .toList();
            var rows = new ArrayList<Row>();
            for (CSVRecord record : records) {
                Row row = row(above + record.getRecordNumber(), record);
                if (record.size() > headings.size()) {
                    requireAligned(row, headings, separator);
                }
                if (!row.cells().isEmpty()) {
                    rows.add(row);
                }
            }
            String title = lines.subList(0, above).stream()
                    .filter(it -> !it.matches("[\\s,;|\"]*|sep=."))
                    .collect(Collectors.joining("\n"));
            return new Table(headings, rows, title, titleRows(lines.subList(0, above), format), false);
        }
    }

    /** A title is free text, so its quotes need not match. */
    private static List<Row> titleRows(List<String> lines, CSVFormat format) throws IOException {
        var lenient = format.builder().setLenientEof(true).setTrailingData(true).get();
        var rows = new ArrayList<Row>();
        for (int i = 0; i < lines.size(); i++) {
            try (var records = CSVParser.parse(lines.get(i), lenient)) {
                for (CSVRecord record : records) {
                    rows.add(row(i + 1L, record));
                }
            }
        }
        return rows;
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

    /** Surplus cells are harmless if they are empty, unless the comma in an amount has moved them there. */
    private static void requireAligned(Row row, List<String> headings, String separator) throws IOException {
        for (int column : row.cells().keySet()) {
            if (column >= headings.size()
                    || (separator.equals(",")
                            && row.cell(column).text().matches("\\D*\\d+")
                            && row.cell(column + 1).text().matches("\\d{1,3}(\\.\\d+)?\\D*")
                            && Heading.of(headings.get(column)).names(Heading.Field.AMOUNT))) {
                throw new IOException(
                        "line %s has more cells than the header. Put amounts that contain a comma in quotes."
                                .formatted(row.number()));
            }
        }
    }
}
