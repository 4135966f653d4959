package dev.warren.payments.domain;

import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import org.joda.money.Money;
import org.joda.money.MoneyUtils;

/** Adds up the money that went back without naming units: by amount, at the provider, or through a lost dispute. */
final class UnassignedMoney {

    private UnassignedMoney() {}

    /**
     * A refund that failed or was withdrawn counts while it is owed, because it will go back. What an operator has
     * closed of it still counts, because it may have been paid by hand.
     */
    static Money of(Captured payment) {
        Bill bill = payment.bill();
        Money sum = payment.returns().chargedBack(bill.amount());
        Money replaced = bill.zero();
        Money withdrawn = bill.zero();
        for (Refund refund : payment.returns().refunds()) {
            if (payment.claims().returnOf(refund).isPresent()) {
                replaced = replaced.plus(Replacements.replacedPart(payment, refund));
            } else if (Debts.isWithdrawn(payment, refund) && !bill.isRetry(refund)) {
                withdrawn = withdrawn.plus(refund.amount());
            } else if ((refund.counts() || refund.status() == RefundStatus.FAILED)
                    && !(payment.isCancelled() && bill.isOfCancellation(refund))) {
                sum = sum.plus(refund.amount());
            } else {
                sum = sum.plus(payment.claims().closedOf(refund));
            }
        }
        // What replaces the failed refund of a return belongs to that return.
        Money assigned = MoneyUtils.min(replaced, Replacements.of(payment).paid());
        return sum.minus(assigned).plus(MoneyUtils.min(withdrawn, payment.remaining()));
    }
}
