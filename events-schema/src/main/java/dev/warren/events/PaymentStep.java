package dev.warren.events;

import static org.apiguardian.api.API.Status.STABLE;

import java.time.Instant;
import org.apiguardian.api.API;
import org.joda.money.Money;

/** What happens to a payment between and after its answers to the order: waits, refunds by operators, disputes. */
@API(status = STABLE)
public sealed interface PaymentStep extends PaymentEvent {

    /** What the customer has to do. */
    enum Action {
        AUTHENTICATE,
        CHOOSE_ANOTHER_METHOD
    }

    /** How a dispute has ended for the shop. */
    enum Outcome {
        WON,
        LOST
    }

    /** The payment waits for the customer, and is declined if they have done nothing {@code until} then. */
    record ActionRequired(
            PaymentId paymentId, OrderId orderId, UserId userId, Money amount, Action action, Instant until)
            implements PaymentStep {
        public ActionRequired {
            check(paymentId, orderId, userId, amount);
            Checks.present("action", action);
            Checks.present("until", until);
        }
    }

    /** The bank has the payment, and is expected to decide {@code until} then. */
    record PaymentSettling(PaymentId paymentId, OrderId orderId, UserId userId, Money amount, Instant until)
            implements PaymentStep {
        public PaymentSettling {
            check(paymentId, orderId, userId, amount);
            Checks.present("until", until);
        }
    }

    /** So much was given back at somebody's wish. The refund of a cancellation is {@link PaymentRefunded}. */
    record RefundSucceeded(PaymentId paymentId, OrderId orderId, UserId userId, Money amount, String providerReference)
            implements PaymentStep {
        public RefundSucceeded {
            check(paymentId, orderId, userId, amount);
            Checks.text("providerReference", providerReference, 200);
        }
    }

    /** So much has not reached the customer, though its refund may have succeeded before. */
    record RefundFailed(PaymentId paymentId, OrderId orderId, UserId userId, Money amount) implements PaymentStep {
        public RefundFailed {
            check(paymentId, orderId, userId, amount);
        }
    }

    /** The customer has asked their bank for so much; the shop may answer {@code until} then. */
    record PaymentDisputed(PaymentId paymentId, OrderId orderId, UserId userId, Money amount, Instant until)
            implements PaymentStep {
        public PaymentDisputed {
            check(paymentId, orderId, userId, amount);
            Checks.present("until", until);
        }
    }

    /** The bank has decided. Of a lost dispute the customer has the amount back. */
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
