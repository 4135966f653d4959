package dev.warren.internal.events;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import io.opentelemetry.api.trace.SpanContext;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * A message ready to be published.
 *
 * @param id the key of its outbox row
 */
public record Message(UUID id, String exchange, String routingKey, BasicProperties properties, byte[] body) {

    /** The same as said because of something that a run tells again. */
    public Message replayed(String run) {
        return new Message(id, exchange, routingKey, Replays.marked(properties, run), body);
    }

    /** Returns the same message with additional headers. */
    public Message withHeaders(Map<String, String> more) {
        if (more.isEmpty()) {
            return this;
        }
        var headers = new HashMap<>(Headers.of(properties));
        headers.putAll(more);
        return new Message(
                id, exchange, routingKey, properties.builder().headers(headers).build(), body);
    }

    /** Returns the same outbox row with another message id, under which consumers detect duplicates. */
    public Message withMessageId(UUID messageId) {
        var headers = new HashMap<>(Headers.of(properties));
        headers.replace(ReceivedEvents.PREFIX + "id", messageId.toString());
        var changed = properties.builder().messageId(messageId.toString()).headers(headers);
        return new Message(id, exchange, routingKey, changed.build(), body);
    }

    /** The same as sent by a step of a trace. */
    public Message sentBy(SpanContext step) {
        var traced = Headers.with(properties, Traces.HEADER, Traces.header(step));
        return new Message(id, exchange, routingKey, traced, body);
    }
}
