package dev.warren.payments.domain;

import dev.warren.payments.provider.CaptureAnswer.Stage;
import dev.warren.payments.provider.DeclineReason;
import java.time.Instant;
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

    boolean isAbandoned(Instant now) {
        return stage.action() != null && until != null && !now.isBefore(until);
    }
}
