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

    /** Returns the refunds to ask for. If too little remains of the payment, the earlier return is paid first. */
    static List<Refund> due(Captured payment) {
        var due = new ArrayList<Refund>();
        Money left = payment.left();
        for (var claim : new TreeMap<>(payment.claims()).entrySet()) {
            int number = claim.getKey();
            Money amount = MoneyUtils.min(claim.getValue().minus(sent(payment, number)), left);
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
