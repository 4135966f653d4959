package dev.warren.payments.domain;

import dev.warren.events.OrderId;
import dev.warren.payments.provider.Charge;
import dev.warren.payments.provider.Hold;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.RefundBasis;
import java.time.Instant;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** What the provider is to do. Asking again is an equal call, which the provider does once. */
public sealed interface ProviderCall {

    OrderId orderId();

    /** When the provider may have forgotten the key; from then on the call must not be made. */
    default Instant validUntil() {
        return Instant.MAX;
    }

    /** @param reviewed the hold that an operator has just reviewed and retried; otherwise null */
    record Capture(
            Charge charge, Instant validUntil, @Nullable Hold reviewed) implements ProviderCall {

        public Capture(Charge charge, Instant validUntil) {
            this(charge, validUntil, null);
        }

        @Override
        public OrderId orderId() {
            return charge.orderId();
        }
    }

    /** @param reviewed as for {@link Capture}, because the payment may turn out to be paid */
    record Cancel(
            OrderId orderId,
            String reference,
            int attempt,
            @Nullable Hold reviewed) implements ProviderCall {

        public Cancel(OrderId orderId, String reference, int attempt) {
            this(orderId, reference, attempt, null);
        }
    }

    /** @param basis null for the refund of a cancellation if it takes all that remains at the provider */
    record GiveBack(
            OrderId orderId,
            String key,
            String captureReference,
            Money amount,
            Instant validUntil,
            @Nullable RefundBasis basis)
            implements ProviderCall {

        public Refund sendTo(PaymentProvider provider) {
            return basis == null
                    ? provider.refund(key, captureReference, amount)
                    : provider.refund(key, captureReference, amount, basis);
        }
    }

    /** @param after when the news came: a look that is under way since before may miss them */
    record Look(OrderId orderId, String captureReference, Instant after) implements ProviderCall {}
}
