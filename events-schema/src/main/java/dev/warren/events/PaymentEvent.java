package dev.warren.events;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Optional;
import java.util.UUID;
import org.apiguardian.api.API;
import org.joda.money.Money;

/** What payment-service says. */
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

    /** The provider took the order's total, under the reference that a refund needs. */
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

    /** Nothing was or will be captured for the order. */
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

    /** What had been captured was given back in full. */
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
