package dev.warren.messaging;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Describes the message that carries an event to a handler. Immutable.
 *
 * <p>An event that a handler publishes inherits the CloudEvents {@code correlationid} of this message, up to 255
 * characters, if it has none of its own. The AMQP property {@code correlation_id} is never inherited. Sagas and
 * deciders pass the attribute on too, but not to an event that a timeout or the result of a call causes.
 *
 * @param id the same for every delivery, retry and redrive of the event, so it can serve as an idempotency key
 * @param type the event's name, such as {@code order.placed.v1}
 * @param time when the event was published, or null if the publisher did not state it
 * @param attempt 1 at first, and one more after each failure that counted as an attempt
 * @param causationId the id of the message whose handler published this one, or null
 * @param headers the application's headers as text, without those of Warren, CloudEvents, tracing and the broker
 * @since 0.1.0
 */
public record MessageMetadata(
        UUID id,
        String type,
        @Nullable Instant time,
        long attempt,
        @Nullable String causationId,
        Map<String, String> headers) {

    public MessageMetadata {
        headers = Map.copyOf(headers);
    }
}
