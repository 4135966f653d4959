package dev.warren.internal.consume;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.MessageMetadata;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * What the decider of all sagas converts to an input.
 *
 * @param handler the handler name of the saga that consumed the event
 * @param intercepted the event's message, if the application's interceptors may be run for it
 */
@API(status = INTERNAL)
public record SagaEvent(
        String handler,
        Object event,
        @Nullable String causationId,
        @Nullable MessageMetadata intercepted) {}
