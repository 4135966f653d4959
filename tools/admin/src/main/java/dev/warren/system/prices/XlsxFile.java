package dev.warren.system.prices;

import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Row;
import dev.warren.system.prices.Table.Type;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.dhatim.fastexcel.reader.CellRangeAddress;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;
import org.jspecify.annotations.Nullable;

/** Finds the table of prices in an Excel workbook. Formulas are not evaluated; their saved results are read. */
final class XlsxFile {
    private static final int MAX_UNPACKED_BYTES = 50_000_000;
    private static final int MAX_CELLS = 5_000_000;
    private static final Cell MERGED = new Cell(Type.MERGED, "a merged cell");

    private XlsxFile() {}

    /** @param chosen the name of a sheet, or null for the only visible one with prices */
    static Table read(Path file, @Nullable String chosen, NamedColumns named, Consumer<String> notes)
            throws IOException {
        var tables = new LinkedHashMap<String, Table>();
        var otherSheets = new HashSet<String>();
        var seen = new ArrayList<String>();
        var capacity = new Capacity();
        XlsxParts parts = inspect(file);
        try (var workbook = open(file, parts)) {
            List<String> names = workbook.getSheets().map(Sheet::getName).toList();
            if (chosen != null && !names.contains(chosen)) {
                throw new IOException("there is no sheet \"%s\". The sheets are %s.".formatted(chosen, names));
            }
            for (Sheet sheet : workbook.getSheets().toList()) {
                String name = sheet.getName();
                boolean isVisible = sheet.getVisibility() == SheetVisibility.VISIBLE;
                NavigableMap<Integer, Row> rows =
                        isVisible || name.equals(chosen) ? rows(sheet, parts, capacity) : new TreeMap<>();
                Optional<Table> table = Optional.empty();
                if (chosen == null ? isVisible : name.equals(chosen)) {
                    for (Row row : rows.headMap(Table.HEADER_LINES, true).values()) {
                        seen.add("sheet \"%s\", line %s: \"%.200s\"".formatted(name, row.number(), row.text()));
                    }
                    table = table(rows, parts.sheet(name).merges(), named, name, capacity);
                }
                if (table.isEmpty()) {
                    rows.values().forEach(row -> row.cells().values().forEach(it -> otherSheets.add(it.text())));
                }
                table.ifPresentOrElse(
                        it -> tables.put(name, it), () -> notes.accept("Ignored sheet: \"%s\".".formatted(name)));
            }
        } catch (RuntimeException e) {
            // The library reports a malformed workbook with exceptions of many types.
            throw damaged(e);
        }
        for (var sheet : List.copyOf(tables.entrySet())) {
            if (tables.size() > 1 && sheet.getValue().rows().isEmpty()) {
                notes.accept("Ignored sheet: \"%s\".".formatted(sheet.getKey()));
                tables.remove(sheet.getKey());
            }
        }
        if (tables.size() > 1) {
            throw new IOException(
                    "the sheets %s all contain prices. Choose one with --sheet.".formatted(tables.keySet()));
        }
        Table only = tables.values().stream().findFirst().orElseThrow(() -> named.headerNotFound(seen));
        return new Table(only.headings(), only.rows(), only.above(), only.sheet(), otherSheets);
    }

    private static ReadableWorkbook open(Path file, XlsxParts parts) throws IOException {
        var options = new ReadingOptions(true, true);
        return parts.isStrict()
                ? new ReadableWorkbook(
                        new ByteArrayInputStream(StrictWorkbook.convert(file, parts.countsFrom1904())), options)
                : new ReadableWorkbook(file.toFile(), options);
    }

    private static XlsxParts inspect(Path file) throws IOException {
        try (var zip = new ZipFile(file.toFile())) {
            if (zip.getEntry("[Content_Types].xml") == null) {
                throw new IOException("it is another kind of ZIP archive");
            }
            if (isWithinLimit(zip)) {
                return XlsxParts.of(zip);
            }
        } catch (IOException | RuntimeException e) {
            throw damaged(e);
        }
        throw new IOException("the workbook is larger than 50 MB when unpacked. Split it into several files.");
    }

    /** The sizes that an archive states may be false. */
    private static boolean isWithinLimit(ZipFile zip) throws IOException {
        long left = MAX_UNPACKED_BYTES;
        for (ZipEntry entry : Collections.list(zip.entries())) {
            try (var bytes = zip.getInputStream(entry)) {
                left -= bytes.skip(left + 1);
            }
            if (left < 0) {
                return false;
            }
        }
        return true;
    }

    private static IOException damaged(Exception cause) {
        return new IOException(
                "the file is not a readable .xlsx workbook (%s). Save it again as .xlsx or CSV."
                        .formatted(cause.getMessage()),
                cause);
    }

    /** Returns the rows that are not empty, by their number. */
    private static NavigableMap<Integer, Row> rows(Sheet sheet, XlsxParts parts, Capacity capacity) throws IOException {
        var formats = new CellFormats(parts, parts.sheet(sheet.getName()));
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
                var filled = new TreeMap<Integer, Cell>();
                source.stream()
                        .filter(Objects::nonNull)
                        .forEach(it -> filled.put(it.getColumnIndex(), formats.shown(it)));
                filled.values().removeIf(it -> it.text().isEmpty());
                if (!filled.isEmpty()) {
                    rows.put(source.getRowNum(), capacity.add(source.getRowNum(), filled));
                }
            }
        }
        return rows;
    }

    private static Optional<Table> table(
            NavigableMap<Integer, Row> rows,
            List<CellRangeAddress> merges,
            NamedColumns named,
            String sheet,
            Capacity capacity)
            throws IOException {
        for (var candidate : rows.headMap(Table.HEADER_LINES, true).entrySet()) {
            Row header = candidate.getValue();
            List<String> headings = IntStream.range(0, header.width())
                    .mapToObj(it -> header.cell(it).plain())
                    .toList();
            if (named.isHeader(headings)) {
                var below = rows.tailMap(candidate.getKey(), false);
                for (var merge : merges) {
                    if (merge.getFirstRow() >= candidate.getKey()) {
                        fill(merge, below, headings.size(), capacity);
                    }
                }
                var above = List.copyOf(rows.headMap(candidate.getKey()).values());
                return Optional.of(new Table(headings, List.copyOf(below.values()), above, sheet, Set.of()));
            }
        }
        return Optional.empty();
    }

    /** A merged value is stored in its first cell, and applies to each of its rows. Content that it covers is not shown. */
    private static void fill(CellRangeAddress merge, NavigableMap<Integer, Row> rows, int columns, Capacity capacity)
            throws IOException {
        Row first = rows.get(merge.getFirstRow() + 1);
        int left = merge.getFirstColumn();
        Cell value = first == null ? Cell.EMPTY : first.cell(left);
        for (var row : rows.subMap(
                        merge.getFirstRow() + 1, true, Math.max(merge.getFirstRow(), merge.getLastRow()) + 1, true)
                .entrySet()) {
            var cells = row.getValue().cells();
            cells.keySet().removeIf(merge::containsColumn);
            if (!value.equals(Cell.EMPTY)) {
                cells.put(left, value);
                IntStream.rangeClosed(left + 1, Math.min(merge.getLastColumn(), columns - 1))
                        .forEach(it -> cells.put(it, MERGED));
            }
            row.setValue(capacity.replace(row.getValue(), cells));
        }
    }
}
