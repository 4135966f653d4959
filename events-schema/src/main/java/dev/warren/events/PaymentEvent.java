package dev.warren.events;

import java.util.Optional;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The events that payment-service publishes.
 *
 * @since 0.1.0
 */
public sealed interface PaymentEvent extends Event
        permits PaymentEvent.PaymentCaptured,
                PaymentEvent.PaymentDeclined,
                PaymentEvent.PaymentRefunded,
                PaymentEvent.PaymentChargedBack,
                PaymentStep {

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

    /**
     * The payment provider captured the order's total. A refund needs the {@code providerReference}.
     *
     * @param paymentMethod the provider's token for the method that paid; null if the first attempt paid
     */
    record PaymentCaptured(
            PaymentId paymentId,
            OrderId orderId,
            UserId userId,
            Money amount,
            String providerReference,
            @Nullable String paymentMethod)
            implements PaymentEvent {
        public PaymentCaptured {
            Checks.present("paymentId", paymentId);
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Checks.positive("amount", amount);
            Checks.text("providerReference", providerReference, 200);
            Checks.token("paymentMethod", paymentMethod);
        }

        public PaymentCaptured(
                PaymentId paymentId, OrderId orderId, UserId userId, Money amount, String providerReference) {
            this(paymentId, orderId, userId, amount, providerReference, null);
        }
    }

    /**
     * The payment was declined. No money was captured for the order, and none will be.
     *
     * @param abandoned true if the customer did not complete a step such as 3-D Secure in time; otherwise null
     */
    record PaymentDeclined(
            PaymentId paymentId,
            OrderId orderId,
            UserId userId,
            Money amount,
            PaymentRefusal reason,
            @Nullable Boolean abandoned)
            implements PaymentEvent {
        public PaymentDeclined {
            Checks.present("paymentId", paymentId);
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Checks.positive("amount", amount);
            Checks.present("reason", reason);
        }

        public PaymentDeclined(
                PaymentId paymentId, OrderId orderId, UserId userId, Money amount, PaymentRefusal reason) {
            this(paymentId, orderId, userId, amount, reason, null);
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

    /**
     * Nothing remains of a cancelled order's payment, of which lost disputes have taken {@code amount}. It is published
     * instead of {@link PaymentRefunded}. The rest of the payment, if any, has been refunded.
     */
    record PaymentChargedBack(
            PaymentId paymentId, OrderId orderId, UserId userId, Money amount, String providerReference)
            implements PaymentEvent {
        public PaymentChargedBack {
            Checks.present("paymentId", paymentId);
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Checks.positive("amount", amount);
            Checks.text("providerReference", providerReference, 200);
        }
    }
}
