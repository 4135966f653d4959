package dev.warren.internal.runtime;

import com.rabbitmq.client.AMQP.BasicProperties;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A message in the outbox, or a held event.
 *
 * @param id of its row
 * @param time when it is due, or since when it is unsent or held
 * @param waitsFor the message id of a held event's predecessor
 * @param why a sentence for the operator
 */
public record WaitingMessage(
        UUID id,
        Kind kind,
        @Nullable String messageId,
        @Nullable String type,
        @Nullable String subject,
        Instant time,
        @Nullable UUID waitsFor,
        String why) {

    public enum Kind {
        DELAYED,
        RECURRING,
        RETRY,
        UNSENT,
        HELD
    }

    /** The message with its headers, and at most the first {@link MessageSize#FIRST_PART} bytes of its body. */
    public record Whole(WaitingMessage summary, BasicProperties properties, byte[] body, long bodySize) {}
}
