package dev.warren.system.prices;

import dev.warren.local.LocalException;
import dev.warren.orders.prices.Price;
import dev.warren.system.prices.Amounts.Written;
import dev.warren.system.prices.Heading.Field;
import dev.warren.system.prices.Table.Row;
import java.io.Flushable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * Reads prices from a CSV or .xlsx file, and writes them as CSV. A file with an ambiguous value is refused.
 *
 * @param zone the time zone of the file's days; the day {@code until} is the last on which a price applies
 * @param ignoredColumns the headings of columns to ignore, even if they look like dates or prices
 * @param sheet the name of the sheet to read, or null for the only one with prices
 * @param notes receives a sentence about each part of a file that is ignored or read under another name
 */
public record PriceFile(
        ZoneId zone, List<String> ignoredColumns, @Nullable String sheet, Consumer<String> notes) {
    private static final int MAX_BYTES = 5_000_000;
    private static final int MAX_REPORTED_ERRORS = 20;

    public PriceFile(ZoneId zone) {
        this(zone, List.of(), null, note -> {});
    }

    /** @param passedOver the texts of the rows that were taken for headings and notes */
    public record Contents(List<Price> prices, Set<String> passedOver) {}

    /** @throws LocalException {@code PRICES_UNREADABLE}, with the lines and columns that are wrong */
    public List<Price> read(Path file) {
        return contents(file).prices();
    }

    /** Like {@link #read}. */
    public Contents contents(Path file) {
        try {
            return prices(table(file));
        } catch (IOException | UncheckedIOException e) {
            throw new LocalException(
                    "PRICES_UNREADABLE", "nothing was imported from %s:%n  %s".formatted(file, e.getMessage()), e);
        }
    }

    private Table table(Path file) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
            throw new IOException(
                    "the path must be an existing file of at most 5 MB. Split a longer list into several files.");
        }
        byte[] bytes = Files.readAllBytes(file);
        byte[] signature = Arrays.copyOf(bytes, 8);
        if (ReadableWorkbook.isOLE2Header(signature)) {
            throw new IOException("the file is an .xls workbook or has a password. Save it as .xlsx without one.");
        }
        boolean isWorkbook = ReadableWorkbook.isOOXMLZipHeader(signature);
        if (sheet != null && !isWorkbook) {
            throw new IOException("the file is not an .xlsx workbook, so it has no sheets. Remove --sheet.");
        }
        Optional<Table> table = isWorkbook ? XlsxFile.read(file, sheet, notes) : CsvFile.read(bytes);
        return table.orElseThrow(() -> new IOException(
                "no header with the columns sku, currency and amount was found in the first %s lines. Add such a header."
                        .formatted(Table.HEADER_LINES)));
    }

    private Contents prices(Table table) throws IOException {
        if (table.hasTitle()) {
            notes.accept("Ignored the text above the header.");
        }
        var columns = new Columns(table, ignoredColumns);
        var errors = new ArrayList<>(columns.review(notes));
        var byLayout = table.rows().stream()
                .filter(it -> !it.cells().isEmpty())
                .collect(Collectors.groupingBy(columns::isLayout));
        List<Row> rows = byLayout.getOrDefault(false, List.of());
        Set<String> passedOver = passOver(byLayout.getOrDefault(true, List.of()));
        Function<Row, Written> amount = row -> new Written(columns.cell(row, Field.AMOUNT), columns.currency(row));
        var amounts = new Amounts(rows.stream().map(amount).toList());
        var dates = Dates.of(
                rows.stream()
                        .flatMap(row -> Stream.of(columns.cell(row, Field.FROM), columns.cell(row, Field.UNTIL)))
                        .map(Table.Cell::plain)
                        .toList(),
                zone);
        var prices = new ArrayList<Price>();
        for (Row row : rows) {
            try {
                String sku = columns.read(row, Field.SKU, Skus::read);
                String currency = columns.read(row, Field.CURRENCY, cell -> columns.checkedCurrency(row));
                Money money = columns.read(row, Field.AMOUNT, cell -> amounts.money(new Written(cell, currency)));
                prices.add(new Price(
                        sku,
                        money,
                        columns.<@Nullable Instant>read(row, Field.FROM, cell -> dates.time(cell.plain(), false)),
                        columns.<@Nullable Instant>read(row, Field.UNTIL, cell -> dates.time(cell.plain(), true))));
                Table.Cell cell = columns.cell(row, Field.AMOUNT);
                if (cell.type() == Table.Type.NUMBER
                        && new BigDecimal(cell.stored()).compareTo(money.getAmount()) != 0) {
                    notes.accept("Reading cell %s as %s, as it is shown. It holds %s."
                            .formatted(columns.address(row, Field.AMOUNT), money.getAmount(), cell.stored()));
                }
            } catch (IllegalArgumentException e) {
                errors.add("line " + row.number() + ": " + e.getMessage());
            }
        }
        Price.contradiction(prices).ifPresent(errors::add);
        if (!errors.isEmpty()) {
            throw new IOException(errors.stream().limit(MAX_REPORTED_ERRORS).collect(Collectors.joining("\n  ")));
        }
        if (prices.isEmpty()) {
            throw new IOException("the file contains no prices");
        }
        return new Contents(prices, passedOver);
    }

    private Set<String> passOver(List<Row> rows) {
        var texts = new HashSet<String>();
        for (Row row : rows) {
            String text = new TreeMap<>(row.cells())
                    .values().stream()
                            .filter(it -> it.type() != Table.Type.MERGED)
                            .map(it -> it.plain().replaceAll("[\\s\\p{Cc}]+", " "))
                            .collect(Collectors.joining(" | "));
            texts.add(text);
            notes.accept("Passed over line %s, which has no price: \"%.200s\".".formatted(row.number(), text));
        }
        return texts;
    }

    public void write(List<Price> prices, Appendable to) throws IOException {
        to.append("sku,currency,amount,from,until\r\n");
        for (Price it : Price.sorted(prices)) {
            to.append(String.join(
                            ",",
                            Skus.write(it.sku()),
                            it.price().getCurrencyUnit().getCode(),
                            it.price().getAmount().toPlainString(),
                            Dates.format(it.from(), false, zone),
                            Dates.format(it.until(), true, zone)))
                    .append("\r\n");
        }
        if (to instanceof Flushable buffered) {
            buffered.flush();
        }
    }
}
