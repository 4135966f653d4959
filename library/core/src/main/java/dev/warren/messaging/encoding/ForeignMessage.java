package dev.warren.messaging.encoding;

import com.rabbitmq.client.AMQP.BasicProperties;
import org.jetbrains.annotations.ApiStatus;

/** A message from an existing queue or exchange, with the properties that its publisher set. */
@ApiStatus.Internal
@SuppressWarnings("ArrayRecordComponent") // it is only passed on, and never compared
public record ForeignMessage(
        String queue, String routingKey, BasicProperties properties, byte[] body, boolean isFromWarren) {

    /** The {@code read} function of a contract implements this if it needs more of such a message than its body. */
    public interface Reader {
        Object read(String type, ForeignMessage message);
    }
}
