package dev.warren.internal.deadletters;

import static dev.warren.internal.consume.FailedMessages.ATTEMPTS;
import static dev.warren.internal.consume.FailedMessages.EXCHANGE;
import static dev.warren.internal.consume.FailedMessages.FIRST_FAILED_AT;
import static dev.warren.internal.consume.FailedMessages.HANDLER;
import static dev.warren.internal.consume.FailedMessages.HISTORY;
import static dev.warren.internal.consume.FailedMessages.LAST_FAILED_AT;
import static dev.warren.internal.consume.FailedMessages.POSTPONED;
import static dev.warren.internal.consume.FailedMessages.REASON;
import static dev.warren.internal.consume.FailedMessages.ROUTING_KEY;
import static dev.warren.internal.consume.FailedMessages.STACK_TRACE;
import static dev.warren.internal.consume.FailedMessages.UNPUBLISHABLE;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.events.Message;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.deadletters.DeadLetter;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Converts between outbox rows that the broker cannot take and dead letters. Such a row is either an event that the
 * service published, or its copy of a message that it consumed. Only the first kind is redriven to an exchange.
 */
record UnpublishedEvents(Participant service) {

    /** Has the form of a handler's label, so that no real handler takes the dead letter for its own. */
    String label() {
        return new Recipient(service, "(outbox)").label();
    }

    Delivery toDeadLetter(Message message, String reason, Instant now) {
        var headers = new HashMap<>(Headers.of(message.properties()));
        if (!message.exchange().equals(service.ownExchange())) {
            headers.put(HANDLER, label());
            headers.put(EXCHANGE, message.exchange());
            headers.put(ROUTING_KEY, message.routingKey());
        }
        String refusal = "the message cannot be published to the broker: " + MessageSize.shortened(reason);
        headers.merge(REASON, refusal, (failure, unused) -> failure + "; " + refusal);
        headers.put(UNPUBLISHABLE, true);
        headers.putIfAbsent(HANDLER, service.name());
        headers.put(LAST_FAILED_AT, now.toString());
        return Delivery.stored(message.properties().builder().headers(headers).build(), message.body());
    }

    /** Returns whether the dead letter is an event of this service that has never reached its exchange. */
    boolean includes(DeadLetter letter) {
        var headers = Headers.of(letter.properties());
        // A consumed message can arrive with any header, but it has one of these when it becomes a dead letter.
        if (!headers.containsKey(UNPUBLISHABLE)
                || Stream.of(ATTEMPTS, POSTPONED, "x-death").anyMatch(headers::containsKey)) {
            return false;
        }
        // Older releases store such an event under the name of the service.
        String type = String.valueOf(letter.type());
        return letter.handler().equals(label())
                || (letter.handler().equals(service.name())
                        && service.publishes(type)
                        && service.exchange(type).equals(Headers.text(letter.properties(), EXCHANGE)));
    }

    /** The outbox row gets the id of the dead letter, which counts as handled once that row is gone. */
    static Message toEvent(DeadLetter letter) {
        BasicProperties properties = withoutFailure(letter.properties());
        return new Message(
                letter.id(),
                Objects.requireNonNullElse(Headers.text(properties, EXCHANGE), ""),
                Objects.requireNonNullElse(Headers.text(properties, ROUTING_KEY), ""),
                without(properties, List.of(HANDLER, EXCHANGE, ROUTING_KEY, FIRST_FAILED_AT, LAST_FAILED_AT)),
                letter.body());
    }

    /** Removes the long descriptions of a failure, if they may be what made the message too large. */
    static BasicProperties withoutFailure(BasicProperties properties) {
        return Headers.of(properties).containsKey(UNPUBLISHABLE)
                ? without(properties, List.of(UNPUBLISHABLE, REASON, HISTORY, STACK_TRACE))
                : properties;
    }

    static BasicProperties without(BasicProperties properties, List<String> names) {
        var headers = new HashMap<>(Headers.of(properties));
        names.forEach(headers::remove);
        return properties.builder().headers(headers).build();
    }
}
