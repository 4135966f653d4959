package dev.warren.internal.consume;

import dev.warren.messaging.MessageMetadata;
import org.jspecify.annotations.Nullable;

/**
 * What the decider of all sagas converts to an input.
 *
 * @param handler the handler name of the saga that consumed the event
 * @param intercepted the event's message, if the application's interceptors may be run for it
 */
public record SagaEvent(
        String handler,
        Object event,
        @Nullable String causationId,
        @Nullable MessageMetadata intercepted,
        @Nullable SagaOrigin origin) {}
