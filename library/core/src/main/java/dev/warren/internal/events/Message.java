package dev.warren.internal.events;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * A message ready to be published.
 *
 * @param id the key of its outbox row
 */
public record Message(UUID id, String exchange, String routingKey, BasicProperties properties, byte[] body) {

    public Message with(BasicProperties other) {
        return new Message(id, exchange, routingKey, other, body);
    }

    /** Returns the same message with one more header, or with another value of it. */
    public Message withHeader(String name, Object value) {
        return with(Headers.with(properties, name, value));
    }

    /** Returns the same message with additional headers. */
    public Message withHeaders(Map<String, String> more) {
        if (more.isEmpty()) {
            return this;
        }
        var headers = new HashMap<>(Headers.of(properties));
        headers.putAll(more);
        return with(properties.builder().headers(headers).build());
    }

    /** Returns the same outbox row with another message id, under which consumers detect duplicates. */
    public Message withMessageId(UUID messageId) {
        var headers = new HashMap<>(Headers.of(properties));
        headers.replace(ReceivedEvents.PREFIX + "id", messageId.toString());
        return with(properties
                .builder()
                .messageId(messageId.toString())
                .headers(headers)
                .build());
    }
}
