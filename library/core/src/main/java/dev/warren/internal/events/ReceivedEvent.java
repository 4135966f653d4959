package dev.warren.internal.events;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An event that was read from a delivery.
 *
 * @param sequence the version of the aggregate that said it
 * @param at when it happened, as its sender says; null if it does not
 */
public record ReceivedEvent(
        UUID id,
        String type,
        Object event,
        long sequence,
        @Nullable Instant at) {}
