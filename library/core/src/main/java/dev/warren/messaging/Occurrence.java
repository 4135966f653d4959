package dev.warren.messaging;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One entry in an aggregate's history: an event that it consumed or published. A redelivered message does not create
 * another entry. See {@link States#record}.
 *
 * @param key the key of the aggregate
 * @param sequence the version of the aggregate that published the event; for a consumed event, that is another
 *     aggregate
 * @param happenedAt the time that the publisher gave the event, or null if it gave none
 * @param handledAt when this service handled or published the event
 * @param traceId the trace id, as 32 hexadecimal digits
 * @since 0.1.0
 */
public record Occurrence<K>(
        K key,
        Direction direction,
        UUID eventId,
        String type,
        long sequence,
        @Nullable Instant happenedAt,
        Instant handledAt,
        String traceId) {

    /** Whether the aggregate consumed or published the event. */
    public enum Direction {
        /** The aggregate consumed the event. */
        RECEIVED,
        /** The aggregate published the event. */
        SAID
    }
}
