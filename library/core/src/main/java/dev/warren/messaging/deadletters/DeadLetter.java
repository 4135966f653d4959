package dev.warren.messaging.deadletters;

import com.fasterxml.uuid.Generators;
import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.codec.Encodings;
import dev.warren.internal.consume.FailedMessages;
import dev.warren.internal.jdbc.StorableText;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Objects;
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
     * What a delivery from a dead queue says about itself. Whoever published it may have written anything, or nothing, into its headers: what is
     * not there or makes no sense is replaced, and nothing is refused.
     */
    public static DeadLetter of(Delivery delivery, Instant now) {
        BasicProperties properties = delivery.properties();
        var headers = Headers.of(properties);
        Instant last = time(headers.get(FailedMessages.LAST_FAILED_AT), now);
        return new DeadLetter(
                Generators.timeBasedEpochGenerator().generate(),
                text(properties.getMessageId(), "none"),
                text(properties.getType()),
                MessageSize.shortened(text(
                        headers.get(FailedMessages.REASON),
                        "unknown: the message arrived in the dead-letter queue without a failure reason")),
                MessageSize.shortened(text(headers.get(FailedMessages.HANDLER), "unknown")),
                Math.max(1, FailedMessages.attempts(headers)),
                time(headers.get(FailedMessages.FIRST_FAILED_AT), last),
                last,
                Status.PARKED,
                1,
                properties,
                delivery.body(),
                delivery.body().length);
    }

    /** Returns a copy whose texts the database's encoding can hold. The properties keep the original texts. */
    public DeadLetter storableIn(Connection transaction) throws SQLException {
        return new DeadLetter(
                id,
                StorableText.of(transaction, messageId),
                type == null ? null : StorableText.of(transaction, type),
                StorableText.of(transaction, reason),
                StorableText.of(transaction, handler),
                attempts,
                firstFailedAt,
                lastFailedAt,
                status,
                version,
                properties,
                body,
                bodySize);
    }

    /**
     * Returns the stack trace of the handler's last failure, at most 8,000 characters. It is empty if no handler threw
     * an exception, and in the results of {@link DeadLetters#list}; use {@link DeadLetters#find}.
     */
    public Optional<String> stackTrace() {
        return Optional.ofNullable(Headers.text(properties, FailedMessages.STACK_TRACE));
    }

    /**
     * Returns a copy for display whose body is converted to JSON from another encoding, such as CBOR. The properties,
     * including the content type, are unchanged. Returns this object if the body is already JSON, is truncated or
     * cannot be decoded.
     */
    public DeadLetter readable() {
        if (body.length != bodySize || MessageSize.wholeBody(properties).isPresent()) {
            return this;
        }
        return Encodings.asJson(properties, body)
                .map(json -> new DeadLetter(
                        id,
                        messageId,
                        type,
                        reason,
                        handler,
                        attempts,
                        firstFailedAt,
                        lastFailedAt,
                        status,
                        version,
                        properties,
                        json,
                        json.length))
                .orElse(this);
    }

    private static String text(@Nullable Object value, String otherwise) {
        return Objects.requireNonNullElse(text(value), otherwise);
    }

    /** PostgreSQL's text holds every character but NUL. */
    private static @Nullable String text(@Nullable Object value) {
        return value == null ? null : value.toString().replace('\0', '\uFFFD');
    }

    private static Instant time(@Nullable Object value, Instant otherwise) {
        try {
            return value == null ? otherwise : Instant.parse(value.toString());
        } catch (DateTimeParseException notATime) {
            return otherwise;
        }
    }
}
