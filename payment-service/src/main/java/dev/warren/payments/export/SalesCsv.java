package dev.warren.payments.export;

import dev.warren.payments.ledger.Entry;
import dev.warren.payments.ledger.Part;
import java.io.IOException;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import org.apache.commons.csv.CSVFormat;
import org.joda.money.Money;

/** Writes the lines of the export as RFC 4180 describes them. A change here changes the files of closed periods. */
final class SalesCsv {

    static final String HEADER = "type,time,order_id,reference,country,payment_id,provider_reference,status,"
            + "currency,tax_rate,net,tax,gross\r\n";

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssXXX", Locale.ROOT);

    private SalesCsv() {}

    /** Writes one line for each tax rate of the entry. */
    static void print(Appendable out, Entry entry, ZoneId zone) throws IOException {
        for (Part part : entry.parts()) {
            CSVFormat.RFC4180.printRecord(
                    out,
                    entry.isReversal() ? "reversal" : entry.type().name().toLowerCase(Locale.ROOT),
                    TIME.format(Objects.requireNonNull(entry.time()).atZone(zone)),
                    entry.account().orderId(),
                    Cells.text(entry.orderReference()),
                    entry.country(),
                    entry.account().paymentId(),
                    Cells.text(entry.providerReference()),
                    entry.status(),
                    part.gross().getCurrencyUnit().getCode(),
                    part.rate(),
                    part.isTaxKnown() ? signed(entry, part.gross().minus(part.tax())) : null,
                    part.isTaxKnown() ? signed(entry, part.tax()) : null,
                    signed(entry, part.gross()));
        }
    }

    private static String signed(Entry entry, Money amount) {
        return (entry.isIncoming() ? amount : amount.negated()).getAmount().toPlainString();
    }
}
