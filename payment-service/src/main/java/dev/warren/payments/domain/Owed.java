package dev.warren.payments.domain;

import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.domain.Payment.Unresolved;
import io.micronaut.core.annotation.Introspected;
import java.util.List;
import org.joda.money.Money;

/**
 * Money that the shop owes the customer, and that is not on its way.
 *
 * @param id {@code return-NUMBER}, {@code cancellation}, or the key of a refund
 * @param amount what is owed, as far as the shop still has the payment's money
 * @param actions what an operator can do about it now; empty while it waits for something else
 */
@Introspected
public record Owed(String id, Money amount, OwedCause cause, List<OwedAction> actions) {

    /**
     * Why money is not paid. REFUND_FAILED: its refund failed. REFUND_UNKNOWN: the payment is UNRESOLVED.
     * BALANCE_TOO_LOW: the provider waits for funds. DISPUTE: it waits for a dispute. EARLIER_REFUND: it waits for a
     * refund that failed or is unknown. UNASSIGNED_MONEY: money without units went back after its return was entered.
     * REFUND_WITHDRAWN: a dispute or another refund overtook its refund. REFUND_CANCELLED: its refund was cancelled at
     * the provider. EARLIER_RELEASE: an earlier release of Warren held it back, so it may have been paid by hand.
     * CLOSED_EARLIER: an operator closed it without paying, and the order was cancelled afterwards.
     */
    public enum OwedCause {
        REFUND_FAILED,
        REFUND_UNKNOWN,
        BALANCE_TOO_LOW,
        DISPUTE,
        EARLIER_REFUND,
        UNASSIGNED_MONEY,
        REFUND_WITHDRAWN,
        REFUND_CANCELLED,
        EARLIER_RELEASE,
        CLOSED_EARLIER
    }

    /** A request to the payment: POST to {@code retry}, {@code repaid}, {@code refunds} or {@code decisions}. */
    public enum OwedAction {
        RETRY,
        REPAID,
        REFUND,
        DECIDE
    }

    public static List<Owed> of(Payment payment) {
        Captured captured = payment.captured();
        return captured == null ? List.of() : new Debts(captured, payment instanceof Unresolved).owed();
    }

    /** Returns whether the payment is listed under {@code needsSomebody}. */
    public static boolean needsOperator(Payment payment) {
        PaymentStatus status = PaymentStatus.of(payment);
        return status == PaymentStatus.UNRESOLVED
                || status == PaymentStatus.REFUND_FAILED
                || status == PaymentStatus.DISPUTED
                || !of(payment).isEmpty();
    }
}
