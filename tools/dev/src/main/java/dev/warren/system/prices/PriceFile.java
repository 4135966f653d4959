package dev.warren.system.prices;

import dev.warren.local.LocalException;
import dev.warren.orders.prices.Price;
import dev.warren.system.prices.Amounts.Written;
import dev.warren.system.prices.Heading.Field;
import dev.warren.system.prices.Table.Row;
import java.io.Flushable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;

/**
 * Reads prices from a CSV or .xlsx file, and writes them as CSV. A file with an ambiguous value is refused.
 *
 * @param zone the time zone of the file's days; the day {@code until} is the last on which a price applies
 * @param ignoredColumns the headings of columns to ignore, even if they look like dates or prices
 * @param notes receives a sentence about each part of a file that is ignored or read under another name
 */
public record PriceFile(ZoneId zone, List<String> ignoredColumns, Consumer<String> notes) {
    private static final int MAX_BYTES = 5_000_000;
    private static final int MAX_REPORTED_ERRORS = 20;

    public PriceFile(ZoneId zone) {
        this(zone, List.of(), note -> {});
    }

    /** @throws LocalException {@code PRICES_UNREADABLE}, with the lines and columns that are wrong */
    public List<Price> read(Path file) {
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
        Optional<Table> table =
                ReadableWorkbook.isOOXMLZipHeader(signature) ? XlsxFile.read(file, notes) : CsvFile.read(bytes);
        return table.orElseThrow(() -> new IOException(
                "no header with the columns sku, currency and amount was found in the first %s lines. Add such a header."
                        .formatted(Table.HEADER_LINES)));
    }

    private List<Price> prices(Table table) throws IOException {
        if (table.hasTitle()) {
            notes.accept("Ignored the text above the header.");
        }
        var columns = new Columns(table, ignoredColumns);
        var errors = new ArrayList<>(columns.review(notes));
        Function<Row, Written> amount = row -> new Written(columns.cell(row, Field.AMOUNT), columns.currency(row));
        var amounts = new Amounts(table.rows().stream().map(amount).toList());
        var dates = Dates.of(
                table.rows().stream()
                        .flatMap(row -> Stream.of(columns.cell(row, Field.FROM), columns.cell(row, Field.UNTIL)))
                        .map(Table.Cell::plain)
                        .toList(),
                zone);
        var prices = new ArrayList<Price>();
        for (Row row : table.rows()) {
            try {
                columns.check(row);
                prices.add(new Price(
                        Skus.read(columns.cell(row, Field.SKU)),
                        amounts.money(amount.apply(row)),
                        dates.time(columns.cell(row, Field.FROM).plain(), false),
                        dates.time(columns.cell(row, Field.UNTIL).plain(), true)));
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
        return prices;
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
