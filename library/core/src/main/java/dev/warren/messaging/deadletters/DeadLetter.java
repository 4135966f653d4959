package dev.warren.messaging.deadletters;

import static org.apiguardian.api.API.Status.STABLE;

import com.fasterxml.uuid.Generators;
import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.Headers;
import dev.warren.messaging.broker.MessageSize;
import dev.warren.messaging.encoding.Encodings;
import dev.warren.messaging.retry.FailedMessages;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A message that the service could not handle, as it stands in its table. Immutable.
 *
 * @param id of the dead letter, not of the message
 * @param messageId as its sender gave it; any text
 * @param type as its sender gave it, or null
 * @param attempts how often handling has failed, over all redrives
 * @param version counts changes; an edit names the one it has seen
 * @param body of a large one the first part, unless it is to be changed or sent back
 * @param bodySize bytes of the body as it is stored
 */
@API(status = STABLE)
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

    /** What is to become of it. */
    public enum Status {
        /** Waits for somebody to decide. */
        PARKED,
        /** Sent back to the service's queue; not known yet what became of it. */
        REDRIVEN,
        /** Sent back and handled. */
        HANDLED,
        /** Somebody decided that it need not be handled. */
        DISCARDED
    }

    /**
     * What a delivery from a dead queue says about itself. Whoever published it may have written anything, or nothing, into its headers: what is
     * not there or makes no sense is replaced, and nothing is refused.
     */
    static DeadLetter of(Delivery delivery, Instant now) {
        BasicProperties properties = delivery.properties();
        var headers = Headers.of(properties);
        Instant last = time(headers.get(FailedMessages.LAST_FAILED_AT), now);
        return new DeadLetter(
                Generators.timeBasedEpochGenerator().generate(),
                text(properties.getMessageId(), "none"),
                text(properties.getType()),
                MessageSize.shortened(text(headers.get(FailedMessages.REASON), "unknown: no service has put it here")),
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

    /**
     * Returns the stack trace of the handler's last failure, at most 8,000 characters. It is empty if no handler threw
     * an exception, and in the results of {@link DeadLetters#list}; use {@link DeadLetters#find}.
     */
    public Optional<String> stackTrace() {
        return Optional.ofNullable(Headers.text(properties, FailedMessages.STACK_TRACE));
    }

    /** For people: with its body as JSON, if all of it is here in another encoding and can be read. The properties stay as they came. */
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
