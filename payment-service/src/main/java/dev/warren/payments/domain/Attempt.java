package dev.warren.payments.domain;

import dev.warren.payments.provider.CaptureAnswer.Stage;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One method's try at paying a bill.
 *
 * @param number from 1
 * @param until when the wait for customer or bank ends; null before there is one
 */
public record Attempt(
        int number, String method, Stage stage, @Nullable Instant until) {
    /** Whoever needs more is trying out cards. */
    static final int MOST = 5;

    public static Attempt first(Bill bill) {
        return new Attempt(1, bill.method(), Stage.PROVIDER, null);
    }

    boolean isAbandoned(Instant now) {
        return stage.action() != null && until != null && !now.isBefore(until);
    }
}
