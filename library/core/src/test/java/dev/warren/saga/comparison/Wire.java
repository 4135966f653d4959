package dev.warren.saga.comparison;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.Headers;
import dev.warren.messaging.consume.IncomingEvent;
import dev.warren.messaging.consume.SagaEvent;
import dev.warren.messaging.consume.SagaOrigin;
import dev.warren.messaging.events.CommandKeys;
import dev.warren.messaging.events.Heard;
import dev.warren.messaging.events.Message;
import dev.warren.saga.comparison.Facts.Fact;
import dev.warren.saga.store.Programs;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** An event with the headers that the release under test gives it. */
record Wire(Fact event, Message message, Instant at) {

    private static final String CAUSE = "cloudEvents:causationid";

    private static final boolean RETURNS_KEYS =
            Wire.class.getResource("/dev/warren/messaging/events/CommandKeys.class") != null;

    static Wire of(Fact event, Instant at) {
        UUID id = UUID.randomUUID();
        var properties = new BasicProperties.Builder().messageId(id.toString()).headers(Map.of());
        return new Wire(event, new Message(id, "", "", properties.build(), new byte[0]), at);
    }

    /** Names the cause as another client does, or as {@code reply} does. */
    Wire naming(Wire cause) {
        return with(message.withHeaders(Map.of(CAUSE, cause.id())));
    }

    /** Names the cause as a handler or a saga does. */
    Wire causedBy(Wire cause) {
        Message named = naming(cause).message;
        return with(RETURNS_KEYS ? CommandKeys.inherit(named, cause.delivery()) : named);
    }

    Wire with(Message changed) {
        return new Wire(event, changed, at);
    }

    String id() {
        return message.properties().getMessageId();
    }

    @Nullable
    String cause() {
        return Headers.text(message.properties(), CAUSE);
    }

    @Nullable
    String answers() {
        return Headers.text(message.properties(), SagaOrigin.ANSWERS);
    }

    SagaEvent to(String saga) {
        UUID id = UUID.fromString(id());
        var incoming = new IncomingEvent(null, delivery(), new Heard(id, "", event, 1, at), id, null, null);
        return new SagaEvent(Programs.handlerName(saga), event, cause(), null, SagaOrigin.of(incoming));
    }

    private Delivery delivery() {
        return new Delivery(null, null, message.properties(), message.body());
    }
}
