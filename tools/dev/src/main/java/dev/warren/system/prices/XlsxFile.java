package dev.warren.system.prices;

import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Row;
import dev.warren.system.prices.Table.Type;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.dhatim.fastexcel.reader.CellAddress;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;

/** Finds the table of prices in an Excel workbook. Formulas are not evaluated; their saved results are read. */
final class XlsxFile {
    private static final int MAX_UNPACKED_BYTES = 50_000_000;
    private static final int MAX_CELLS = 5_000_000;
    /** Excel shows 15 digits. Any further digits in the file are binary rounding errors. */
    private static final MathContext SHOWN_DIGITS = new MathContext(15);

    private static final Pattern MERGED =
            Pattern.compile("mergeCell ref=\"([A-Z]{1,3}\\d{1,7}):([A-Z]{1,3}\\d{1,7})\"");
    /** Text, colours and locales within a number format. */
    private static final Pattern LITERALS = Pattern.compile("\"[^\"]*\"|\\[[^]]*]|[\\\\_*].");
    /** The ids of the built-in date formats in ECMA-376, including the East Asian ones. */
    private static final Pattern DATE_FORMAT_ID = Pattern.compile("1[4-7]|22|2[7-9]|3[0-6]|5[0-8]");

    private record Merge(CellAddress first, CellAddress last) {}

    /**
     * @param merges the merged ranges of all sheets
     * @param isCalculated false if a program without a formula engine wrote the file; its results are placeholders
     */
    private record Contents(List<Merge> merges, boolean isCalculated) {}

    private XlsxFile() {}

    static Optional<Table> read(Path file, Consumer<String> notes) throws IOException {
        var tables = new LinkedHashMap<String, Table>();
        Contents contents = inspect(file);
        try (var workbook = new ReadableWorkbook(file.toFile(), new ReadingOptions(true, true))) {
            for (Sheet sheet : workbook.getSheets().toList()) {
                Optional<Table> table = sheet.getVisibility() == SheetVisibility.VISIBLE
                        ? table(rows(sheet, contents.isCalculated()), contents.merges())
                        : Optional.empty();
                table.ifPresentOrElse(
                        it -> tables.put(sheet.getName(), it),
                        () -> notes.accept("Ignored sheet: \"%s\".".formatted(sheet.getName())));
            }
        } catch (RuntimeException e) {
            // The library reports a malformed workbook with exceptions of many types.
            throw damaged(e);
        }
        if (tables.size() > 1) {
            throw new IOException(
                    "the sheets %s all contain prices. Hide or delete all but one of them.".formatted(tables.keySet()));
        }
        return tables.values().stream().findFirst();
    }

    /** Limits the unpacked size, and finds what the library does not report. */
    private static Contents inspect(Path file) throws IOException {
        var merges = new ArrayList<Merge>();
        boolean isCalculated = true;
        int left = MAX_UNPACKED_BYTES;
        try (var zip = new ZipFile(file.toFile())) {
            if (zip.getEntry("[Content_Types].xml") == null) {
                throw new IOException("it is another kind of ZIP archive");
            }
            for (ZipEntry entry : Collections.list(zip.entries())) {
                byte[] bytes = zip.getInputStream(entry).readNBytes(left + 1);
                left -= bytes.length;
                if (left < 0) {
                    break;
                }
                String xml = new String(bytes, StandardCharsets.ISO_8859_1);
                isCalculated &= !xml.contains("fullCalcOnLoad=\"1\"");
                MERGED.matcher(xml)
                        .results()
                        .forEach(it ->
                                merges.add(new Merge(new CellAddress(it.group(1)), new CellAddress(it.group(2)))));
            }
        } catch (IOException e) {
            throw damaged(e);
        }
        if (left < 0) {
            throw new IOException("the workbook is larger than 50 MB when unpacked. Split it into several files.");
        }
        return new Contents(merges, isCalculated);
    }

    private static IOException damaged(Exception cause) {
        return new IOException(
                "the file is not a readable .xlsx workbook (%s). Save it again as .xlsx or CSV."
                        .formatted(cause.getMessage()),
                cause);
    }

    /** Returns the rows that are not empty, by their number. */
    private static NavigableMap<Integer, Row> rows(Sheet sheet, boolean isCalculated) throws IOException {
        var rows = new TreeMap<Integer, Row>();
        long cells = 0;
        try (var stream = sheet.openStream()) {
            for (var iterator = stream.iterator(); iterator.hasNext(); ) {
                var source = iterator.next();
                cells += source.getCellCount();
                if (cells > MAX_CELLS) {
                    throw new IOException("the sheet \"%s\" has more than %s cells. Delete unused rows and columns."
                            .formatted(sheet.getName(), MAX_CELLS));
                }
                var row = new Row(source.getRowNum(), new HashMap<>());
                source.stream()
                        .filter(Objects::nonNull)
                        .forEach(it -> row.cells().put(it.getColumnIndex(), cell(it, isCalculated)));
                row.cells().values().removeIf(it -> it.text().isEmpty());
                if (!row.cells().isEmpty()) {
                    rows.put(source.getRowNum(), row);
                }
            }
        }
        return rows;
    }

    private static Optional<Table> table(NavigableMap<Integer, Row> rows, List<Merge> merges) {
        for (var candidate : rows.headMap(Table.HEADER_LINES, true).entrySet()) {
            Row header = candidate.getValue();
            List<String> headings = IntStream.rangeClosed(
                            0, Collections.max(header.cells().keySet()))
                    .mapToObj(it -> header.cell(it).plain())
                    .toList();
            if (Heading.isHeader(headings)) {
                var below = rows.tailMap(candidate.getKey(), false);
                merges.forEach(it -> markCoveredCells(it, below));
                return Optional.of(
                        new Table(headings, List.copyOf(below.values()), rows.lowerKey(candidate.getKey()) != null));
            }
        }
        return Optional.empty();
    }

    /** A date that is merged across several rows is stored in the first only. The others must not read as "no date". */
    private static void markCoveredCells(Merge merge, NavigableMap<Integer, Row> rows) {
        int top = merge.first().getRow() + 1;
        int bottom = Math.max(top, merge.last().getRow() + 1);
        int left = merge.first().getColumn();
        int right = merge.last().getColumn();
        var covered = rows.subMap(top, true, bottom, true).values();
        long filled = covered.stream()
                .flatMap(it -> it.cells().keySet().stream())
                .filter(it -> it >= left && it <= right)
                .count();
        Row first = rows.get(top);
        // With any other content, the range belongs to another sheet.
        if (filled == 1 && first != null && first.cells().containsKey(left)) {
            covered.forEach(row -> IntStream.rangeClosed(left, right)
                    .forEach(it -> row.cells().putIfAbsent(it, new Cell(Type.ERROR, "a merged cell"))));
        }
    }

    private static Cell cell(org.dhatim.fastexcel.reader.Cell source, boolean isCalculated) {
        if (source.getType() == CellType.FORMULA && (!isCalculated || source.getRawValue() == null)) {
            return new Cell(Type.ERROR, "a formula without a saved result");
        }
        if (source.getValue() instanceof BigDecimal) {
            return number(source);
        }
        if (source.getType() == CellType.ERROR
                || (source.getType() == CellType.FORMULA && source.getText().matches("#[A-Z/0]+[!?]?"))) {
            return new Cell(Type.ERROR, "the error " + source.getRawValue());
        }
        return Cell.text(source.getText());
    }

    private static Cell number(org.dhatim.fastexcel.reader.Cell source) {
        String format = LITERALS.matcher(Objects.toString(source.getDataFormatString(), ""))
                .replaceAll("");
        if (DATE_FORMAT_ID.matcher(String.valueOf(source.getDataFormatId())).matches()
                || format.matches("(?i)[^0#]*(d|y|mmm).*")) {
            LocalDateTime time = source.asDate().plus(500, ChronoUnit.MILLIS).truncatedTo(ChronoUnit.SECONDS);
            return new Cell(Type.DATE, time.toString().replaceFirst("T00:00$", ""));
        }
        BigDecimal value = new BigDecimal(Double.parseDouble(source.getRawValue()), SHOWN_DIGITS).stripTrailingZeros();
        if (format.contains("%")) {
            return Cell.text(value.movePointRight(2).toPlainString() + "%");
        }
        String digits = value.toPlainString();
        // A format such as 00000 shows the leading zeros of an article number.
        int zeros = format.matches("0+") && digits.matches("\\d+") ? format.length() - digits.length() : 0;
        return new Cell(Type.NUMBER, "0".repeat(Math.max(0, zeros)) + digits);
    }
}
