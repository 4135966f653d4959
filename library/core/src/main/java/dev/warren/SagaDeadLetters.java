package dev.warren;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.consume.FailedMessages;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.declarations.EventDefinition;
import dev.warren.internal.publish.Outbox;
import dev.warren.internal.saga.FailedEvent;
import dev.warren.internal.saga.Programs;
import dev.warren.internal.support.Participant;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Sends the event in a new message to the dead-letter queue, because the id of the original one is in the inbox. */
record SagaDeadLetters(Description service, Participant participant, Clock clock) implements FailedEvent.Store {

    @Override
    public void park(Connection transaction, FailedEvent failed) throws SQLException {
        EventDefinition event = service.events().definition(failed.event().getClass());
        String id = UUID.randomUUID().toString();
        var properties = new BasicProperties.Builder()
                .messageId(id)
                .type(event.name())
                .contentType("application/json")
                .headers(Map.of(
                        "cloudEvents:specversion",
                        "1.0",
                        "cloudEvents:id",
                        id,
                        "cloudEvents:source",
                        "urn:saga:" + failed.saga(),
                        "cloudEvents:type",
                        event.name(),
                        "cloudEvents:subjectid",
                        event.subjectId(failed.event()).toString(),
                        "cloudEvents:time",
                        failed.publishedAt().toString(),
                        "cloudEvents:sequence",
                        "1"))
                .build();
        var saga = new Recipient(participant, Programs.handlerName(failed.saga()));
        try {
            var copy = FailedMessages.copy(
                    saga,
                    saga.queue(event.name()),
                    Delivery.stored(properties, service.codec.write(failed.event())),
                    FailedMessages.Failure.permanent(failed.reason()),
                    clock.instant());
            new Outbox().insert(transaction, List.of(copy.message()), clock.instant());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
