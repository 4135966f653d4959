package dev.warren.payments.domain;

import dev.warren.payments.domain.Payment.Active;
import dev.warren.payments.domain.Payment.Billed;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.domain.Payment.Capturing;
import dev.warren.payments.domain.Payment.Unresolved;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Counts the changes of a payment that a caller can see or act on. Polling the provider is none. */
final class Versions {

    private Versions() {}

    static long after(Billed before, Billed after) {
        return before.version() + (visible(before).equals(visible(after)) ? 0 : 1);
    }

    /** It must include all that the trigger {@code count_version} compares, or that would count a change again. */
    private static List<@Nullable Object> visible(Billed payment) {
        Payment known = payment instanceof Unresolved it ? it.was() : payment;
        Captured captured = payment.captured();
        return Arrays.<@Nullable Object>asList(
                PaymentStatus.of(payment),
                payment.since(),
                payment instanceof Unresolved it ? it.hold() : null,
                known instanceof Active it && it.isCancelled(),
                known instanceof Capturing it ? it.attempt() : null,
                captured == null ? null : captured.returns().readAt(null),
                captured == null ? null : captured.claims());
    }
}
