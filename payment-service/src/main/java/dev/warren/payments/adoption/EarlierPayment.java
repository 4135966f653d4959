package dev.warren.payments.adoption;

import dev.warren.events.PaymentStep;
import dev.warren.payments.provider.PaymentRecords.Progress;
import dev.warren.payments.provider.PaymentRecords.Recorded;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;

/**
 * A payment that the provider already has for an order or its checkout, as it is now.
 *
 * @param isOwn whether it was created for the same order, as opposed to a lost order of the same checkout
 */
record EarlierPayment(Recorded payment, Returns returns, boolean isOwn) {

    String reference() {
        return payment.reference();
    }

    /** Whether it has taken money, or still can without a further call. */
    boolean isCharged() {
        return payment.progress().compareTo(Progress.PENDING) >= 0;
    }

    boolean keepsMoney() {
        return isCharged() && returns.left(payment.amount()).isPositive();
    }

    /** A failed refund counts, because the shop still owes it. */
    static boolean isReturned(Returns returns) {
        return returns.refunds().stream().anyMatch(it -> it.status() != RefundStatus.CANCELLED)
                || returns.disputes().stream().anyMatch(it -> it.outcome() != PaymentStep.Outcome.WON);
    }
}
