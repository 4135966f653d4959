package dev.warren;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.Message;
import dev.warren.messaging.PublishedEvent;
import io.opentelemetry.api.trace.SpanContext;
import java.time.Instant;

/** Writes and reads the messages of one event type with a publisher's and a consumer's class. */
final class TillMessages {
    static final String TYPE = "till.charged.v1";

    @Event(TYPE)
    record Charged(String order, long amount) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
    static class Method {}

    static class Card extends Method {
        public long fee;
    }

    private TillMessages() {}

    static Message write(WarrenBuilder publisher, Object event, String encoding) {
        publisher.publishes(event.getClass());
        return new EventMessages<>(publisher.participant(), publisher.contract(), encoding)
                .write(new PublishedEvent(event, 1, Instant.EPOCH), null, SpanContext.getInvalid());
    }

    static Message write(Object event) {
        return write(Warren.service("till"), event, "json");
    }

    static Object read(Class<?> type, BasicProperties properties, byte[] body) {
        var consumer = Warren.service("ledger").on(type, (it, transaction) -> {});
        return new EventMessages<>(consumer.participant(), consumer.contract())
                .read(properties, body)
                .event();
    }

    static Object read(Class<?> type, Message message) {
        return read(type, message.properties(), message.body());
    }

    static BasicProperties published() {
        return write(new Charged("A", 1)).properties();
    }

    static byte[] bytes(String json) {
        return json.replace('\'', '"').getBytes(UTF_8);
    }
}
