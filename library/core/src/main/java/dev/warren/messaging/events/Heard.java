package dev.warren.messaging.events;

import static org.apiguardian.api.API.Status.INTERNAL;

import java.time.Instant;
import java.util.UUID;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * An event that was read from a delivery.
 *
 * @param sequence the version of the aggregate that said it
 * @param at when it happened, as its sender says; null if it does not
 */
@API(status = INTERNAL)
public record Heard(
        UUID id,
        String type,
        Object event,
        long sequence,
        @Nullable Instant at) {}
