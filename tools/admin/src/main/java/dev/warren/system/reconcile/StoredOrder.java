package dev.warren.system.reconcile;

import dev.warren.messaging.database.Row;
import java.sql.SQLException;
import java.util.UUID;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;

/** @param awaitsRefund whether it is cancelled, and payment-service has not answered the cancellation yet */
record StoredOrder(UUID id, Money total, String status, boolean awaitsRefund) {

    static final String SELECT =
            "select id, total_minor, currency, status, outstanding like '%REFUND' as awaits_refund from orders ";

    static StoredOrder read(Row row) throws SQLException {
        return new StoredOrder(
                row.id("id"),
                Money.ofMinor(CurrencyUnit.of(row.text("currency")), row.number("total_minor")),
                row.text("status"),
                row.flag("awaits_refund"));
    }

    boolean isConfirmed() {
        return status.equals("CONFIRMED");
    }

    boolean isCancelled() {
        return status.equals("CANCELLED");
    }

    boolean isOpen() {
        return !isConfirmed() && !isCancelled();
    }
}
