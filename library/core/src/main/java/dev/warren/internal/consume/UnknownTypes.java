package dev.warren.internal.consume;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.FailedMessages.Failure;
import dev.warren.internal.events.PlainMessages;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Versions;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a message that this instance cannot handle is left for another one. During a rolling release, old and
 * new instances share the queues, and the new release binds them to types that the old one does not know.
 */
public final class UnknownTypes {

    /** About a minute, which is enough for a new instance's heartbeat to arrive. */
    private static final int POSTPONEMENTS_WITHOUT_PEER = 15;

    private UnknownTypes() {}

    /** The type that a message states, or null. */
    public static @Nullable String typeOf(Delivery delivery) {
        String type = delivery.properties().getType();
        return type != null ? type : Headers.text(delivery.properties(), "cloudEvents:type");
    }

    /** Returns the reason to postpone a message that has no consumer here, or empty if it is to be a dead letter. */
    static Optional<Failure> postponement(Delivery delivery) {
        String type = typeOf(delivery);
        if (type == null) {
            return Optional.empty();
        }
        var headers = Headers.of(delivery.properties());
        boolean mayHaveConsumer = wasRoutedByBinding(delivery, type)
                && !headers.containsKey(FailedMessages.REDRIVEN)
                && FailedMessages.postponements(headers) < POSTPONEMENTS_WITHOUT_PEER;
        return mayHaveConsumer
                ? Optional.of(Failure.postponed("this instance has no handler for the message type;"
                        + " the message is postponed so that a newer release can handle it"))
                : Optional.empty();
    }

    /** Returns how to stop further messages of this type, or empty if no binding has brought this one. */
    public static Optional<String> howToUnbind(Delivery delivery, String queue) {
        return Optional.ofNullable(typeOf(delivery))
                .filter(type -> wasRoutedByBinding(delivery, type))
                .map(type ->
                        ("If its handler was removed, unbind the queue %s from the exchange %s with the routing key"
                                        + " %s and with %s, on the queue's page in RabbitMQ's management UI")
                                .formatted(queue, Participant.exchangeOf(type), type, Versions.wildcard(type)));
    }

    /**
     * Returns whether only the wildcard for the versions of a consumed type has brought a message that is no version of
     * it, such as one with the routing key {@code order.placed.eu}.
     */
    static boolean isStray(Participant service, Delivery delivery) {
        String key = delivery.envelope().getRoutingKey();
        int dot = key.lastIndexOf('.');
        if (dot < 1 || Versions.isVersioned(key) || PlainMessages.sourceQueue(delivery.properties()) != null) {
            return false;
        }
        String wildcard = key.substring(0, dot) + ".*";
        return service.bindings().stream()
                .anyMatch(it -> it.exchange().equals(delivery.envelope().getExchange())
                        && Versions.wildcard(it.routingKey()).equals(wildcard));
    }

    static boolean wasRoutedByBinding(Delivery delivery, String type) {
        var headers = Headers.of(delivery.properties());
        Object exchange = headers.getOrDefault(
                FailedMessages.EXCHANGE, delivery.envelope().getExchange());
        Object key = headers.getOrDefault(
                FailedMessages.ROUTING_KEY, delivery.envelope().getRoutingKey());
        return type.indexOf('.') > 0
                && type.equals(Headers.text(key))
                && Participant.exchangeOf(type).equals(Headers.text(exchange));
    }
}
