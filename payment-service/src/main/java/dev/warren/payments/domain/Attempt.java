package dev.warren.payments.domain;

import dev.warren.payments.provider.CaptureAnswer.Stage;
import dev.warren.payments.provider.DeclineReason;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One method's try at paying a bill.
 *
 * @param number from 1
 * @param until when the wait for customer or bank ends; null before there is one
 * @param declineReason why the method failed; null if it has not
 */
public record Attempt(
        int number,
        String method,
        Stage stage,
        @Nullable Instant until,
        @Nullable DeclineReason declineReason) {
    /** Whoever needs more is trying out cards. */
    static final int MOST = 5;

    public static Attempt first(Bill bill) {
        return new Attempt(1, bill.method(), Stage.PROVIDER, null, null);
    }

    /**
     * Returns the method that paid, or null for the first attempt, whose method the order already has.
     *
     * @param reported the provider's answer, which counts because an earlier attempt can still be authenticated
     */
    @Nullable
    String paidWith(@Nullable String reported) {
        String paid = Objects.requireNonNullElse(reported, method);
        // An ID that the event cannot carry must not keep the capture from being recorded.
        return number > 1 && paid.matches("\\w{1,64}") ? paid : null;
    }

    boolean isAbandoned(Instant now) {
        return stage.action() != null && until != null && !now.isBefore(until);
    }
}
