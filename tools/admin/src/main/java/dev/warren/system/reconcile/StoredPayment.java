package dev.warren.system.reconcile;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.warren.events.ContractModule;
import dev.warren.messaging.database.Row;
import dev.warren.payments.provider.Hold;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import java.sql.SQLException;
import java.util.Set;
import java.util.UUID;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code payments}. It uses only columns that a database of an earlier release has too.
 *
 * @param amount null for a tombstone
 * @param isHeld whether the charge waits for an operator, because money went back before the shop recorded it
 * @param keptMinor what rightly stays at Stripe after a cancellation
 */
record StoredPayment(
        UUID order,
        @Nullable String reference,
        String status,
        @Nullable Money amount,
        boolean isCancelled,
        boolean isHeld,
        Returns returns,
        long keptMinor) {

    static final String SELECT = """
            select order_id, capture_reference, status, reason, amount_minor, currency, is_cancelled, refund_reference,
                details::json ->> 'returns' as returns, (details::json ->> 'keptMinor')::bigint as kept_minor
            from payments
            """;

    private static final JsonMapper JSON = JsonMapper.builder()
            .addModule(ContractModule.forEvents())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    static StoredPayment read(Row row) throws SQLException {
        String currency = row.text("currency");
        Money amount = currency == null ? null : Money.ofMinor(CurrencyUnit.of(currency), row.number("amount_minor"));
        return new StoredPayment(
                row.id("order_id"),
                row.text("capture_reference"),
                row.text("status"),
                amount,
                row.flag("is_cancelled"),
                Hold.EARLIER_PAYMENT_RETURNED.name().equals(row.text("reason")),
                amount == null ? Returns.NONE : returns(row, amount),
                row.number("kept_minor"));
    }

    /** Without details, the status implies the one refund of a cancellation. */
    private static Returns returns(Row row, Money amount) throws SQLException {
        String details = row.text("returns");
        if (details != null) {
            try {
                return JSON.readValue(details, Returns.class);
            } catch (JsonProcessingException e) {
                throw new SQLException(
                        "the details of the payment of order %s are invalid".formatted(row.id("order_id")), e);
            }
        }
        RefundStatus status = switch (row.text("status")) {
            case "REFUNDING", "UNRESOLVED" -> RefundStatus.ASKED;
            case "REFUNDED" -> RefundStatus.SUCCEEDED;
            case "REFUND_FAILED" -> RefundStatus.FAILED;
            default -> null;
        };
        return status == null
                ? Returns.NONE
                : Returns.of(new Refund("refund-" + row.id("order_id"), amount, status, row.text("refund_reference")));
    }

    /** Whether payment-service still asks Stripe for the outcome of the charge. */
    boolean isCapturing() {
        return Set.of("CAPTURING", "AWAITING_CUSTOMER", "SETTLING").contains(status);
    }

    String describe() {
        return "a %s payment%s".formatted(status, reference == null ? "" : " " + reference);
    }
}
