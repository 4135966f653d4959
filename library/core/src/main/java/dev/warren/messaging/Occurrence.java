package dev.warren.messaging;

import static org.apiguardian.api.API.Status.STABLE;

import java.time.Instant;
import java.util.UUID;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * That an aggregate received or said an event: one line of its history. A message that is delivered again is no further occurrence.
 *
 * @param sequence the version of the aggregate that said it, which for a received event is another one's
 * @param happenedAt when it happened, as its speaker says; null if a foreign one does not
 * @param handledAt when it was handled, or said, here: the time of the batch
 * @param traceId 32 hexadecimal digits
 */
@API(status = STABLE)
public record Occurrence<K>(
        K key,
        Direction direction,
        UUID eventId,
        String type,
        long sequence,
        @Nullable Instant happenedAt,
        Instant handledAt,
        String traceId) {

    public enum Direction {
        RECEIVED,
        SAID
    }
}
