package dev.warren.payments.domain;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.messaging.Decision;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.domain.PaymentInput.DecisionMade;
import dev.warren.payments.domain.PaymentInput.RefundAsked;
import dev.warren.payments.domain.PaymentInput.RepaymentRecorded;
import dev.warren.payments.domain.PaymentInput.RetryAsked;
import dev.warren.payments.domain.PaymentInput.StaffCommand;
import dev.warren.payments.provider.Refund;
import java.util.Optional;
import java.util.UUID;

/** Recognizes a command by its idempotency key. Each kind of command has its own keys. */
public final class Repeats {

    private Repeats() {}

    /** Returns the decision on a command whose key the payment knows, and empty for a new command. */
    static Optional<Decision<Payment, ProviderCall>> recognize(Captured payment, StaffCommand command) {
        if (command instanceof RefundAsked refund) {
            return payment.returns().refund(refund.refundKey(payment.bill())).map(it -> repeated(payment, refund, it));
        }
        String key = command.sender().idempotencyKey();
        if (key == null) {
            return Optional.empty();
        }
        String name = name(payment, command, key);
        if (payment.requests().containsKey(name)) {
            return Optional.of(Decision.ignore());
        }
        return command instanceof DecisionMade
                        && payment.requests().keySet().stream().anyMatch(it -> it.startsWith(decision(key)))
                ? Optional.of(Decision.reject(
                        "the idempotency key was already used for another decision; use a new key for a new decision"))
                : Optional.empty();
    }

    private static Decision<Payment, ProviderCall> repeated(Captured payment, RefundAsked again, Refund first) {
        boolean wasPartial = payment.requests().get(first.key()) instanceof RefundRequest it && it.partial();
        return (again.amount() == null ? !wasPartial : again.amount().equals(first.amount()))
                ? Decision.ignore()
                : Decision.reject(
                        "the idempotency key was already used for a refund of %s; use a new key for a new refund"
                                .formatted(first.amount()));
    }

    /** Stores the key of a command that has led from one state to the other. */
    static Captured remember(Captured before, Captured after, StaffCommand command) {
        String key = command.sender().idempotencyKey();
        if (key == null) {
            return after;
        }
        boolean isPartial = command instanceof RefundAsked it
                && it.amount() != null
                && it.amount().isLessThan(before.left());
        return after.with(
                name(after, command, key), new RefundRequest(command.sender().requestId(), key, isPartial));
    }

    /** Returns whether an earlier request did the work, given the payment after this one was accepted. */
    public static boolean isRepeat(StaffCommand command, Payment after) {
        String key = command.sender().idempotencyKey();
        Captured payment = after.captured();
        if (key == null || payment == null) {
            return false;
        }
        RefundRequest first = payment.requests().get(name(payment, command, key));
        // Early releases stored no requests for their refunds.
        return first == null
                ? command instanceof RefundAsked
                : !first.id().equals(command.sender().requestId());
    }

    private static String name(Captured payment, StaffCommand command, String key) {
        return switch (command) {
            case RefundAsked it -> it.refundKey(payment.bill());
            case RetryAsked _ -> "retry:" + hash(key);
            case RepaymentRecorded _ -> "repaid:" + hash(key);
            case DecisionMade it -> decision(key) + it.owed() + ":" + it.refund();
        };
    }

    private static String decision(String key) {
        return "decision:" + hash(key) + ":";
    }

    public static UUID hash(String idempotencyKey) {
        return UUID.nameUUIDFromBytes(idempotencyKey.getBytes(UTF_8));
    }
}
