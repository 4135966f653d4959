package dev.warren.events;

import java.time.Instant;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * Payment events that report a pending payment, a manual, failed or cancelled refund, or a dispute.
 *
 * @since 0.1.0
 */
public sealed interface PaymentStep extends PaymentEvent {

    /** What the customer must do to complete the payment. */
    enum Action {
        AUTHENTICATE,
        CHOOSE_ANOTHER_METHOD,
        /** A value that a later release has added. It is read, and never published. */
        UNRECOGNIZED
    }

    /** The outcome of a dispute, from the shop's point of view. */
    enum Outcome {
        WON,
        LOST,
        /** A value that a later release has added. It is read, and never published. */
        UNRECOGNIZED
    }

    /** The payment needs an action by the customer. It is declined if they have not acted by {@code until}. */
    record ActionRequired(
            PaymentId paymentId, OrderId orderId, UserId userId, Money amount, Action action, Instant until)
            implements PaymentStep {
        public ActionRequired {
            check(paymentId, orderId, userId, amount);
            Checks.present("action", action);
            Checks.present("until", until);
        }
    }

    /**
     * The bank is processing the payment. Its decision is expected by {@code until}.
     *
     * @param reference the order's reference, or null
     * @param locale the order's locale, or null
     */
    record PaymentSettling(
            PaymentId paymentId,
            OrderId orderId,
            UserId userId,
            Money amount,
            Instant until,
            @Nullable String reference,
            @Nullable String locale)
            implements PaymentStep {
        public PaymentSettling {
            check(paymentId, orderId, userId, amount);
            Checks.present("until", until);
            Checks.reference(reference);
            Checks.locale(locale);
        }

        public PaymentSettling(PaymentId paymentId, OrderId orderId, UserId userId, Money amount, Instant until) {
            this(paymentId, orderId, userId, amount, until, null, null);
        }
    }

    /**
     * A refund of {@code amount} succeeded. The first refund of a cancelled order is published as
     * {@link PaymentRefunded} instead, unless a lost dispute has taken a part of the payment.
     */
    record RefundSucceeded(PaymentId paymentId, OrderId orderId, UserId userId, Money amount, String providerReference)
            implements PaymentStep {
        public RefundSucceeded {
            check(paymentId, orderId, userId, amount);
            Checks.text("providerReference", providerReference, 200);
        }
    }

    /**
     * A refund of {@code amount} did not reach the customer. It may have been reported as successful earlier.
     *
     * @param providerReference as in {@link RefundSucceeded}; null if the provider created no refund, and in events of
     *     earlier releases
     */
    record RefundFailed(
            PaymentId paymentId,
            OrderId orderId,
            UserId userId,
            Money amount,
            @Nullable String providerReference) implements PaymentStep {
        public RefundFailed {
            check(paymentId, orderId, userId, amount);
            if (providerReference != null) {
                Checks.text("providerReference", providerReference, 200);
            }
        }

        public RefundFailed(PaymentId paymentId, OrderId orderId, UserId userId, Money amount) {
            this(paymentId, orderId, userId, amount, null);
        }
    }

    /** The shop cancelled a refund of {@code amount} at the provider. It may have been reported as successful earlier. */
    record RefundCancelled(PaymentId paymentId, OrderId orderId, UserId userId, Money amount, String providerReference)
            implements PaymentStep {

        public RefundCancelled {
            check(paymentId, orderId, userId, amount);
            Checks.text("providerReference", providerReference, 200);
        }
    }

    /**
     * The customer disputed {@code amount} with their bank. The shop's deadline to respond is {@code until}.
     *
     * <p>The event is published again if the amount or the deadline changes, or if the dispute is reopened. A consumer
     * must therefore not add up the amounts.
     */
    record PaymentDisputed(PaymentId paymentId, OrderId orderId, UserId userId, Money amount, Instant until)
            implements PaymentStep {
        public PaymentDisputed {
            check(paymentId, orderId, userId, amount);
            Checks.present("until", until);
        }
    }

    /** The bank decided the dispute. If the shop lost, the amount was returned to the customer. */
    record DisputeClosed(PaymentId paymentId, OrderId orderId, UserId userId, Money amount, Outcome outcome)
            implements PaymentStep {
        public DisputeClosed {
            check(paymentId, orderId, userId, amount);
            Checks.present("outcome", outcome);
        }
    }

    private static void check(PaymentId paymentId, OrderId orderId, UserId userId, Money amount) {
        Checks.present("paymentId", paymentId);
        Checks.present("orderId", orderId);
        Checks.present("userId", userId);
        Checks.positive("amount", amount);
    }
}
