package dev.warren.payments.export;

import dev.warren.events.OrderTaxes.OfOrder;
import dev.warren.payments.export.TaxSplit.Part;
import java.io.IOException;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.apache.commons.csv.CSVFormat;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Writes the lines of the export as RFC 4180 describes them. */
final class SalesCsv {

    static final String HEADER = "type,time,order_id,reference,country,payment_id,provider_reference,status,"
            + "currency,tax_rate,net,tax,gross\r\n";

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssXXX", Locale.ROOT);

    private SalesCsv() {}

    /** @param order null if order-service does not know the order */
    static void print(Appendable out, Movement movement, Part part, @Nullable OfOrder order, ZoneId zone)
            throws IOException {
        Money tax = part.tax();
        CSVFormat.RFC4180.printRecord(
                out,
                movement.type().name().toLowerCase(Locale.ROOT),
                TIME.format(movement.time().atZone(zone)),
                movement.orderId(),
                order == null ? null : Cells.text(order.reference()),
                order == null ? null : order.deliveryCountry(),
                movement.paymentId(),
                Cells.text(movement.providerReference()),
                movement.status(),
                movement.amount().getCurrencyUnit().getCode(),
                part.rate(),
                tax == null ? null : signed(movement, part.gross().minus(tax)),
                tax == null ? null : signed(movement, tax),
                signed(movement, part.gross()));
    }

    private static String signed(Movement movement, Money amount) {
        return (movement.type() == Movement.Type.SALE ? amount : amount.negated())
                .getAmount()
                .toPlainString();
    }
}
