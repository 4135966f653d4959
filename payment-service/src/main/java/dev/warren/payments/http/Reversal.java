package dev.warren.payments.http;

import dev.warren.events.PaymentStep;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Returns;
import java.util.Optional;
import org.joda.money.Money;

/** Why the shop does not keep the money of a payment, or may lose it. */
enum Reversal {
    REFUNDED,
    CHARGED_BACK,
    DISPUTED;

    /** Returns empty if the shop keeps a part. A failed refund counts, because the shop still owes it. */
    static Optional<Reversal> of(Money captured, Returns returns) {
        Money kept = returns.left(captured)
                .minus(returns.refunds(Refund.RefundStatus.FAILED).stream()
                        .map(Refund::amount)
                        .toList());
        if (kept.isPositive()) {
            return returns.hasOpenDispute() ? Optional.of(DISPUTED) : Optional.empty();
        }
        boolean isLost = returns.disputes().stream().anyMatch(it -> it.outcome() == PaymentStep.Outcome.LOST);
        return Optional.of(isLost ? CHARGED_BACK : REFUNDED);
    }
}
