package dev.warren.messaging.recovery;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The events that were published, or became due, from one time to another. Both times are included.
 *
 * <p>All handlers without a name count as one handler, which has the service's name.
 *
 * @param handler a name as in {@link Gap#missingByHandler}, or null for all handlers, sagas and deciders
 * @since 0.1.0
 */
public record RecoveryPeriod(
        Instant from, Instant to, @Nullable String handler) {

    public RecoveryPeriod {
        if (from.isAfter(to)) {
            throw new IllegalArgumentException("from must not be after to (%s), but was %s".formatted(to, from));
        }
    }

    /** Creates a period for all handlers. */
    public RecoveryPeriod(Instant from, Instant to) {
        this(from, to, null);
    }
}
