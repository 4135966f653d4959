package dev.warren.system.check.collect;

import dev.warren.system.check.Invariant;
import dev.warren.system.check.Violation;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * An order that waits within its deadline for someone outside the system.
 *
 * @param party {@code customer}, {@code bank} or {@code approvers}
 */
public record WaitingOrder(UUID id, String party, Instant deadline) {

    static final String CONDITION = "deadline > now() and (delayed_by is not null or awaiting is not null)";

    private static final String CANCELLED = "select order_id from payments where is_cancelled and status in (%s)";

    public static List<WaitingOrder> in(LiveSystem system) {
        String query = "select id, coalesce(delayed_by, 'approvers'), deadline from orders where %s order by id";
        return system.rows("order-service", WaitingOrder.class, query.formatted(CONDITION));
    }

    /** Returns the cancelled orders that cannot be settled until a bank has decided on a debit, a refund or a dispute. */
    public static List<UUID> cancelledAndWaitingForBank(LiveSystem system) {
        return system.rows(
                "payment-service", UUID.class, CANCELLED.formatted("'SETTLING', 'REFUND_PENDING', 'DISPUTED'"));
    }

    static List<UUID> cancelledAndDisputed(LiveSystem system) {
        return system.rows("payment-service", UUID.class, CANCELLED.formatted("'DISPUTED'"));
    }

    /** Returns whether a violation states only that the refund of an order has not ended. */
    public static boolean pendingRefundExplains(Violation violation) {
        return violation.invariant() == Invariant.I3 && violation.actual().equals("waiting for REFUND");
    }

    /** Returns whether a violation states only that an order or its waiting payment has not ended. */
    public static boolean explains(Violation violation) {
        return (violation.invariant() == Invariant.I3
                        && violation.what().equals("order")
                        && violation.expected().equals("CONFIRMED or CANCELLED"))
                || (violation.invariant() == Invariant.I6
                        && violation.what().matches("ledger of the (AWAITING_CUSTOMER|SETTLING) payment for order"));
    }
}
