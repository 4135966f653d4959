package dev.warren.system.reconcile;

import java.time.Duration;
import java.time.Instant;

/** A restore, which lost what the shop did between {@code restoredTo} and {@code restoredAt}. */
public record Restore(Instant restoredTo, Instant restoredAt) {

    /** Stripe's times are whole seconds, and come from another clock. */
    private static final Duration TOLERANCE = Duration.ofSeconds(10);

    public boolean lost(Difference difference) {
        Instant created = difference.created();
        return created != null && !created.isBefore(restoredTo.minus(TOLERANCE)) && !created.isAfter(restoredAt);
    }
}
