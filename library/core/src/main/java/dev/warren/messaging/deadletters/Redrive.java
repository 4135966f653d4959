package dev.warren.messaging.deadletters;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a bulk redrive at one point in time. Immutable.
 *
 * @param byWhom who started the redrive; read it with {@link #actor()}
 * @param matching the number of parked dead letters that matched the filter at the start
 * @param sent the number of messages sent so far
 * @param handled the number of messages that are known to have been handled
 * @param outcome a description of how the redrive ended; while it is running, what it waits for, or null
 * @since 0.1.0
 */
public record Redrive(
        UUID id,
        String byWhom,
        long matching,
        long sent,
        long handled,
        Status status,
        @Nullable String outcome,
        Instant startedAt,
        Instant updatedAt) {

    /** Returns who started the redrive. */
    public String actor() {
        return byWhom;
    }

    /** The status of a bulk redrive. */
    public enum Status {
        RUNNING,
        /** All messages that could be redriven were handled. */
        DONE,
        /**
         * Ended with messages that are still parked, for example because they failed again or would have, because a
         * message was not handled within 60 seconds, or because an operator or a restart stopped it.
         */
        STOPPED
    }
}
