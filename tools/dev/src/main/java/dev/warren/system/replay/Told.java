package dev.warren.system.replay;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.codec.Encodings;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;

/** A message that was said, and can be said again. */
public record Told(BasicProperties properties, byte[] body) {

    /** The wire name of its event, which not everybody says beside it; empty if it names none. */
    public String type() {
        return Optional.ofNullable(properties.getType())
                .or(() -> attribute("type"))
                .orElse("");
    }

    /** When it was said; empty if that cannot be read, which is so of what is no event. */
    public Optional<Instant> at() {
        try {
            return attribute("time").map(Instant::parse);
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Of the event, by the name that CloudEvents give it; empty if there is none. */
    public Optional<String> attribute(String name) {
        return properties.getHeaders() == null
                ? Optional.empty()
                : Optional.ofNullable(properties.getHeaders().get("cloudEvents:" + name))
                        .map(Object::toString);
    }

    /** Returns whether the event belongs to the order. An inherited correlation id is only in the attribute. */
    boolean isOfOrder(String order) {
        return order.equals(attribute("correlationid").orElse(properties.getCorrelationId()));
    }

    /** The same in JSON, if it is in another encoding and can be read. */
    public Told inJson() {
        return Encodings.asJson(properties, body)
                .map(json -> new Told(
                        properties.builder().contentType(Encodings.JSON).build(), json))
                .orElse(this);
    }
}
