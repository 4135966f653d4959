package dev.warren.saga;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The instances of a saga that wait in the same step.
 *
 * @param step the step's name; for parallel steps, the names of those that are still open, joined by {@code +}
 * @param count how many wait, counted up to {@link #MOST_COUNTED}
 * @param since when the instance that has waited longest entered the step
 * @param nextDeadline the earliest deadline of the counted instances, or null if none has one
 * @since 0.1.0
 */
public record WaitingSagas(
        String saga,
        SagaStatus status,
        String step,
        long count,
        Instant since,
        @Nullable Instant nextDeadline) {

    /** Counting stops here, so that the list stays fast with any number of instances. */
    public static final int MOST_COUNTED = 10_000;

    /**
     * One of the waiting instances.
     *
     * @param since when it entered the step
     */
    public record Member(
            String key, Instant since, @Nullable Instant deadline) {}
}
