package dev.warren.system.prices;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.internal.connections.Failures;
import dev.warren.local.errors.LocalException;
import dev.warren.orders.prices.Price;
import java.io.Flushable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.joda.money.CurrencyUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads prices from a CSV or .xlsx file, and writes them as CSV. A file with an ambiguous value is refused.
 *
 * @param zone the time zone of the file's days; the day {@code until} is the last on which a price applies
 * @param ignoredColumns the headings of columns to ignore, even if they look like dates, prices or tax rates
 * @param namedColumns the headings that the user has named
 * @param sheet the name of the sheet to read, or null for the only one with prices
 * @param currency the code of the currency for amounts that have none or an ambiguous sign, or null
 * @param encoding of a CSV file without a byte order mark
 * @param notes receives a sentence about each price of zero, and each part that is ignored or read under another name
 */
public record PriceFile(
        ZoneId zone,
        List<String> ignoredColumns,
        NamedColumns namedColumns,
        @Nullable String sheet,
        @Nullable String currency,
        Charset encoding,
        Consumer<String> notes) {
    private static final int MAX_BYTES = 5_000_000;

    /** The header of an export without names and tax rates. */
    static final List<String> HEADINGS = List.of("sku", "currency", "amount", "from", "until");

    static final List<String> ALL_HEADINGS = List.of("sku", "currency", "amount", "from", "until", "name", "tax_rate");

    /** @param passedOver the texts in headings, notes, totals and other visible sheets, which may be SKUs */
    public record Contents(List<Price> prices, Set<String> passedOver) {}

    /** @throws LocalException {@code PRICES_UNREADABLE}, with the lines and columns that are wrong */
    public Contents read(Path file) {
        try {
            return new PriceRows(table(file), this, chosenCurrency()).read();
        } catch (IOException | UncheckedIOException e) {
            String errors = Failures.describe(e);
            throw new LocalException(
                    "PRICES_UNREADABLE",
                    "nothing was imported from %s:%n  %s%s".formatted(file, errors, encodingAdvice(errors)),
                    e);
        }
    }

    /** An encoding such as ISO-8859-1 accepts any bytes, so a wrong one shows only in the values that errors quote. */
    private String encodingAdvice(String errors) {
        return encoding.equals(UTF_8) || US_ASCII.newEncoder().canEncode(errors)
                ? ""
                : ("%n  If a character above is wrong, %s is not the file's encoding. Name another with --encoding,"
                                + " such as windows-1252 for Excel in Western languages.")
                        .formatted(encoding);
    }

    private @Nullable CurrencyUnit chosenCurrency() throws IOException {
        return currency == null
                ? null
                : CurrencySigns.ofCode(CurrencySigns.normal(currency))
                        .orElseThrow(() -> new IOException(
                                "--currency must be a code such as USD but was \"%s\"".formatted(currency)));
    }

    private Table table(Path file) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
            throw new IOException(
                    "the path must be an existing file of at most 5 MB. Split a longer list into several files.");
        }
        byte[] signature = Arrays.copyOf(Files.readAllBytes(file), 8);
        if (ReadableWorkbook.isOLE2Header(signature)) {
            throw new IOException("the file is an .xls workbook or has a password. Save it as .xlsx without one.");
        }
        boolean isWorkbook = ReadableWorkbook.isOOXMLZipHeader(signature);
        if (sheet != null && !isWorkbook) {
            throw new IOException("the file is not an .xlsx workbook, so it has no sheets. Remove --sheet.");
        }
        return isWorkbook
                ? XlsxFile.read(file, sheet, namedColumns, notes)
                : CsvFile.read(file, encoding, namedColumns);
    }

    public static void write(List<Price> prices, ZoneId zone, Appendable to) throws IOException {
        List<String> headings =
                prices.stream().allMatch(it -> it.name() == null && it.taxRate() == null) ? HEADINGS : ALL_HEADINGS;
        to.append(String.join(",", headings)).append("\r\n");
        for (Price it : Price.sorted(prices)) {
            List<String> cells = List.of(
                    Skus.write(it.sku()),
                    it.price().getCurrencyUnit().getCode(),
                    it.price().getAmount().toPlainString(),
                    Dates.format(it.from(), false, zone),
                    Dates.format(it.until(), true, zone),
                    it.name() == null ? "" : Skus.write(it.name()),
                    it.taxRate() == null ? "" : Rates.write(it.taxRate()));
            to.append(String.join(",", cells.subList(0, headings.size()))).append("\r\n");
        }
        if (to instanceof Flushable buffered) {
            buffered.flush();
        }
    }
}
