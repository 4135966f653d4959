package dev.warren.payments.domain;

import dev.warren.payments.domain.Claims.OperatorDecision;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import java.util.List;
import org.joda.money.Money;
import org.joda.money.MoneyUtils;

/**
 * Compares the failed refunds that count as replaced with what has taken their place. It works with sums, because one
 * retry replaces several refunds.
 *
 * @param paid what replacements have paid back, or still owe after a failure of their own
 * @param missing what nothing has replaced, because too little remained or the replacement was cancelled at the provider
 */
record Replacements(Money paid, Money missing) {

    static Replacements of(Captured payment) {
        Bill bill = payment.bill();
        List<Refund> refunds = payment.returns().refunds();
        Money open = bill.zero();
        Money paid = bill.zero();
        Money atProvider = bill.zero();
        Money paidAtProvider = bill.zero();
        for (int i = 0; i < refunds.size(); i++) {
            Refund refund = refunds.get(i);
            Money live = refund.counts() || refund.status() == RefundStatus.FAILED ? refund.amount() : bill.zero();
            if (isUndecided(payment, refund)) {
                open = open.plus(refund.amount());
            } else if (refund.status() == RefundStatus.REPLACED || bill.isRetry(refund)) {
                open = open.plus(decided(payment, refund));
            }
            if (bill.isRetry(refund)) {
                // A retry that was withdrawn or cancelled is owed under its own key.
                open = open.minus(refund.amount());
                paid = paid.plus(live);
            } else if (refund.status() != RefundStatus.CANCELLED
                    && bill.isReplacement(refund, undecided(payment, refunds.subList(0, i)))) {
                atProvider = atProvider.plus(refund.amount());
                paidAtProvider = paidAtProvider.plus(live);
            }
        }
        open = MoneyUtils.max(open, bill.zero());
        return new Replacements(
                paid.plus(MoneyUtils.min(open, paidAtProvider)), MoneyUtils.max(open.minus(atProvider), bill.zero()));
    }

    /** Returns those of the refunds that were replaced without an operator's decision. */
    static List<Refund> undecided(Captured payment, List<Refund> refunds) {
        return refunds.stream().filter(it -> isUndecided(payment, it)).toList();
    }

    /** Returns how much of a refund something else has to replace, which is less if an operator decided so. */
    static List<Money> replacedPart(Captured payment, Refund refund) {
        if (refund.status() != RefundStatus.REPLACED) {
            return List.of();
        }
        return isUndecided(payment, refund) ? List.of(refund.amount()) : decided(payment, refund);
    }

    private static boolean isUndecided(Captured payment, Refund refund) {
        return refund.status() == RefundStatus.REPLACED && !payment.claims().isDecided(refund);
    }

    /** Returns the amount of the retry that an operator chose in place of the refund. */
    private static List<Money> decided(Captured payment, Refund refund) {
        return payment.claims().decisions().stream()
                .filter(it -> it.owed().equals(refund.key()))
                .map(OperatorDecision::refund)
                .toList();
    }
}
