package dev.warren.events;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Optional;
import java.util.UUID;
import org.apiguardian.api.API;
import org.joda.money.Money;

/**
 * The events that payment-service publishes.
 *
 * @since 0.1.0
 */
@API(status = STABLE)
public sealed interface PaymentEvent extends Event
        permits PaymentEvent.PaymentCaptured, PaymentEvent.PaymentDeclined, PaymentEvent.PaymentRefunded, PaymentStep {

    PaymentId paymentId();

    OrderId orderId();

    UserId userId();

    Money amount();

    @Override
    default UUID subject() {
        return paymentId().value();
    }

    @Override
    default Optional<OrderId> order() {
        return Optional.of(orderId());
    }

    /** The payment provider captured the order's total. A refund needs the {@code providerReference}. */
    record PaymentCaptured(PaymentId paymentId, OrderId orderId, UserId userId, Money amount, String providerReference)
            implements PaymentEvent {
        public PaymentCaptured {
            Checks.present("paymentId", paymentId);
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Checks.positive("amount", amount);
            Checks.text("providerReference", providerReference, 200);
        }
    }

    /** The payment was declined. No money was captured for the order, and none will be. */
    record PaymentDeclined(PaymentId paymentId, OrderId orderId, UserId userId, Money amount, PaymentRefusal reason)
            implements PaymentEvent {
        public PaymentDeclined {
            Checks.present("paymentId", paymentId);
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Checks.positive("amount", amount);
            Checks.present("reason", reason);
        }
    }

    /** The captured payment was refunded in full because the order was cancelled. */
    record PaymentRefunded(PaymentId paymentId, OrderId orderId, UserId userId, Money amount, String providerReference)
            implements PaymentEvent {
        public PaymentRefunded {
            Checks.present("paymentId", paymentId);
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Checks.positive("amount", amount);
            Checks.text("providerReference", providerReference, 200);
        }
    }
}
