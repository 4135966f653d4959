package dev.warren.system.check;

import dev.warren.system.check.Ledger.Entry;
import dev.warren.system.check.Ledger.Payment;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The ledger entries that a payment claims. They replace those of a provider whose records cannot be read, so that the
 * rules about money still compare the payment with its order.
 */
public final class AssumedLedger {

    private static final String KEY = "assumed-";

    private AssumedLedger() {}

    public static List<Entry> of(Payment payment) {
        long amount = Amount.orZero(payment.amount());
        Long returned = payment.returned();
        if (returned != null) {
            return returned == 0 ? List.of(capture(payment)) : List.of(capture(payment), refund(payment, returned));
        }
        return switch (payment.status()) {
            case "CAPTURED", "REFUND_FAILED" -> List.of(capture(payment));
            case "REFUNDED" -> List.of(capture(payment), refund(payment, amount));
            case "DECLINED" ->
                Money.isDeclinedAtProvider(payment) ? List.of(entry(payment, "DECLINE", null, 0)) : List.of();
            default -> List.of();
        };
    }

    static boolean isAssumed(Entry entry) {
        return entry.key().startsWith(KEY);
    }

    private static Entry capture(Payment payment) {
        return entry(payment, "CAPTURE", payment.captureReference(), Amount.orZero(payment.amount()));
    }

    private static Entry refund(Payment payment, long minor) {
        return entry(payment, "REFUND", payment.refundReference(), -minor);
    }

    private static Entry entry(Payment payment, String kind, @Nullable String reference, long minor) {
        return new Entry(
                KEY + payment.orderId(),
                kind,
                payment.orderId(),
                reference,
                new Amount(minor, Objects.requireNonNull(payment.amount()).currency()),
                kind.equals("REFUND") ? payment.captureReference() : null,
                Instant.EPOCH);
    }
}
