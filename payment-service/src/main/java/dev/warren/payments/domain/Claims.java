package dev.warren.payments.domain;

import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.joda.money.Money;
import org.joda.money.MoneyUtils;

/** Calculates the refunds that the returns of an order are still owed. */
final class Claims {

    private Claims() {}

    /**
     * Returns the refunds to ask for. If too little remains of the payment, the earlier return is paid first. A dispute
     * names no units, so a chargeback counts as paid for the returns: an operator can refund more, but not take it back.
     */
    static List<Refund> due(Captured payment) {
        var due = new ArrayList<Refund>();
        Money left = payment.left();
        Money chargedBack = payment.returns().chargedBack(payment.bill().amount());
        for (var claim : new TreeMap<>(payment.claims()).entrySet()) {
            int number = claim.getKey();
            Money unsent = claim.getValue().minus(sent(payment, number));
            Money offset =
                    unsent.isPositive() ? MoneyUtils.min(unsent, chargedBack) : Money.zero(left.getCurrencyUnit());
            chargedBack = chargedBack.minus(offset);
            Money amount = MoneyUtils.min(unsent.minus(offset), left);
            if (amount.isPositive()) {
                String key = new ReturnKey(number, ReturnKey.lastAttempt(payment.returns(), number) + 1)
                        .format(payment.orderId());
                due.add(new Refund(key, amount, RefundStatus.ASKED, null));
                left = left.minus(amount);
            }
        }
        return due;
    }

    /** A refund that failed or was cancelled at the provider counts, because an operator decides about its amount. */
    private static List<Money> sent(Captured payment, int number) {
        return payment.returns().refunds().stream()
                .filter(it -> it.status() != RefundStatus.WITHDRAWN)
                .filter(it -> ReturnKey.parse(it.key())
                        .filter(key -> key.number() == number)
                        .isPresent())
                .map(Refund::amount)
                .toList();
    }
}
