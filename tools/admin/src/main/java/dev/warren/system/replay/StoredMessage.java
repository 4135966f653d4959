package dev.warren.system.replay;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.codec.Encodings;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;

/** A message from the journal or from a file. */
public record StoredMessage(BasicProperties properties, byte[] body) {

    /** Returns the event's type, which some publishers put only into an attribute; empty if it has none. */
    public String type() {
        return Optional.ofNullable(properties.getType())
                .or(() -> attribute("type"))
                .orElse("");
    }

    /** Returns when the event was published; empty if the message has no readable time. */
    public Optional<Instant> at() {
        try {
            return attribute("time").map(Instant::parse);
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Returns a CloudEvents attribute. */
    public Optional<String> attribute(String name) {
        return properties.getHeaders() == null
                ? Optional.empty()
                : Optional.ofNullable(properties.getHeaders().get("cloudEvents:" + name))
                        .map(Object::toString);
    }

    /** Returns whether the event belongs to the order. An inherited correlation id is only in the attribute. */
    public boolean isOfOrder(String order) {
        return order.equals(attribute("correlationid").orElse(properties.getCorrelationId()));
    }

    /** Converts the message to JSON if it has another encoding that can be read. */
    public StoredMessage inJson() {
        return Encodings.asJson(properties, body)
                .map(json -> new StoredMessage(
                        properties.builder().contentType(Encodings.JSON).build(), json))
                .orElse(this);
    }
}
