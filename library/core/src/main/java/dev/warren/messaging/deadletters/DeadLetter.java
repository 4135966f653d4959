package dev.warren.messaging.deadletters;

import com.rabbitmq.client.AMQP.BasicProperties;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A message that the service could not handle, as it was stored when it was read from the database.
 *
 * @param id the id of the dead letter, which differs from the message id
 * @param messageId the id that the publisher set, which can be any text
 * @param type the event type that the publisher set, or null
 * @param reason why the last attempt failed
 * @param attempts the number of failed attempts, including those after redrives
 * @param version increases with each change; an {@link Edit} must state the current version
 * @param body at most the first {@value DeadLetters#SHOWN} bytes of the body; empty in {@link DeadLetters#list}
 * @param bodySize the size of the stored body in bytes
 * @since 0.1.0
 */
public record DeadLetter(
        UUID id,
        String messageId,
        @Nullable String type,
        String reason,
        String handler,
        long attempts,
        Instant firstFailedAt,
        Instant lastFailedAt,
        Status status,
        int version,
        BasicProperties properties,
        byte[] body,
        long bodySize) {

    /** The status of a dead letter. */
    public enum Status {
        /** Waiting for an operator to redrive or discard it. */
        PARKED,
        /** Sent back to the service's queue; the result is not known yet. */
        REDRIVEN,
        /** Redriven and then handled successfully. */
        HANDLED,
        /** Discarded by an operator; it will not be handled. */
        DISCARDED
    }

    /**
     * Returns the stack trace of the handler's last failure, at most 8,000 characters. It is empty if no handler threw
     * an exception, and in the results of {@link DeadLetters#list}; use {@link DeadLetters#find}.
     */
    public Optional<String> stackTrace() {
        return Optional.ofNullable(properties.getHeaders())
                .map(headers -> headers.get("warren-stack-trace"))
                .map(Object::toString);
    }
}
