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
    DISPUTED,
    REFUND_FAILED;

    /** Returns empty if the shop keeps a part, and owes nothing. */
    static Optional<Reversal> of(Money captured, Returns returns) {
        if (returns.has(Refund.RefundStatus.FAILED)) {
            return Optional.of(REFUND_FAILED);
        }
        if (returns.left(captured).isPositive()) {
            return returns.hasOpenDispute() ? Optional.of(DISPUTED) : Optional.empty();
        }
        boolean isLost = returns.disputes().stream().anyMatch(it -> it.outcome() == PaymentStep.Outcome.LOST);
        return Optional.of(isLost ? CHARGED_BACK : REFUNDED);
    }
}
