package dev.warren.internal.consume;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.events.PlainMessages;
import dev.warren.internal.events.Replays;
import dev.warren.internal.events.VersionsHeader;
import dev.warren.internal.health.Declared;
import dev.warren.internal.health.Declared.Kind;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.health.Peers;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Versions;
import dev.warren.messaging.database.Sql;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Knows which versions of an event a handler consumes, and which it consumed in earlier releases. Of an event that is
 * sent in several versions, a handler takes the oldest that it consumes. Releases with different versions choose
 * different copies, and must not each skip the copy that the other relies on. Never blocks. Thread-safe.
 */
final class HandlerVersions {

    private static final String SELECT = """
            select handler, type, since, seen_at, coalesce(returned_at, to_timestamp(0)) as returned_at
            from /*warren.*/warren_subscriptions where service = ?""";

    /** An instance binds its queues, and the other instances learn of it, within this time after its start. */
    private static final Duration START = Duration.ofMinutes(1);

    /** An instance may have run for this long after it last renewed its subscriptions. */
    private static final Duration STOP = Duration.ofMinutes(10);

    /**
     * @param handler empty for the unnamed one
     * @param returnedAt when it last came back, or the epoch; an absence of under an hour leaves {@code since} as it is
     */
    record Subscription(String handler, String type, Instant since, Instant seenAt, Instant returnedAt) {}

    private final Participant service;
    private final RouteTable table;
    private volatile Peers peers = Peers.NONE;
    private volatile List<Subscription> subscriptions = List.of();

    HandlerVersions(Participant service, RouteTable table) {
        this.service = service;
        this.table = table;
    }

    void shareWith(InstanceDeclarations instances) {
        instances.observe((transaction, current) -> update(
                current,
                Sql.select(
                        transaction,
                        SELECT,
                        row -> new Subscription(
                                row.text("handler"),
                                row.text("type"),
                                row.time("since"),
                                row.time("seen_at"),
                                row.time("returned_at")),
                        service.name())));
    }

    void update(Peers current, List<Subscription> stored) {
        subscriptions = stored;
        peers = current;
    }

    private boolean consumes(Recipient handler, String type) {
        return service.consumes().contains(type)
                && table.named(handler.name(), type).isPresent();
    }

    /**
     * Returns the other versions that the recipient of a delivery consumes, here or in another instance. Returns none
     * if it consumes this version, or if the service's queue has the message only to pass it on to other handlers.
     */
    List<String> consumedInstead(String queue, Delivery delivery, String type) {
        Recipient handler = table.recipient(queue, delivery);
        if (consumes(handler, type)
                || Replays.run(delivery.properties()).isPresent()
                || PlainMessages.sourceQueue(delivery.properties()) != null
                || !(table.isAddressed(queue, delivery) || UnknownTypes.wasRoutedByBinding(delivery, type))) {
            return List.of();
        }
        Stream<String> ofPeers = peers.otherHandlers(Kind.HANDLER)
                .filter(it -> it.name().equals(storedName(handler)))
                .map(Declared::type);
        return Stream.concat(service.consumes().stream().filter(it -> consumes(handler, it)), ofPeers)
                .filter(it -> !it.equals(type) && Versions.areSameEvent(it, type))
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Returns whether a handler gets the event in one of these versions too. An ordered event is postponed first, until
     * the other instances are known. One that has just begun to consume the type would wait for it.
     */
    boolean isSentAs(Collection<String> consumed, Recipient handler, Delivery delivery) {
        var properties = delivery.properties();
        return VersionsHeader.read(properties).stream()
                        .anyMatch(it -> consumed.contains(it) && getsAs(handler, it, properties))
                && !Headers.of(properties).containsKey(FailedMessages.REDRIVEN)
                && (table.isCopy(delivery) || !Predecessors.areNamed(properties));
    }

    /** Returns whether a handler gets the event through the upcast of an older version too. */
    boolean isSecondCopy(Recipient handler, Delivery delivery) {
        var properties = delivery.properties();
        return VersionsHeader.isPaired(properties)
                && VersionsHeader.older(properties).stream()
                        .anyMatch(older -> consumes(handler, older)
                                && table.afterUpcasts(older).equals(table.afterUpcasts(properties.getType()))
                                && getsAs(handler, older, properties));
    }

    /**
     * Returns whether a handler certainly gets the event of a message in another version, which it then handles or parks.
     *
     * @param kept one of the versions in which the event was sent
     */
    boolean getsAs(Recipient handler, String kept, BasicProperties message) {
        if (VersionsHeader.isUnpaired(message)) {
            return false;
        }
        boolean isFromJournal =
                Replays.run(message).isPresent() || Headers.of(message).containsKey(SagaOrigin.RECOVERED);
        if (isFromJournal && peers.own().contains(new Declared(Kind.UNJOURNALLED, kept))) {
            return false;
        }
        Instant sentAt = message.getTimestamp() == null
                ? Instant.EPOCH
                : message.getTimestamp().toInstant();
        boolean wasDeliveredBefore = Headers.of(message).containsKey(FailedMessages.EXCHANGE);
        List<String> sent = VersionsHeader.read(message);
        List<Subscription> history = subscriptions.stream()
                .filter(it -> it.handler().equals(storedName(handler)) && Versions.areSameEvent(it.type(), kept))
                .toList();
        Optional<Subscription> current =
                history.stream().filter(it -> it.type().equals(kept)).findAny();
        for (Subscription other : history) {
            // A release that consumed the older version has skipped the kept one.
            boolean wasPreferred = sent.contains(other.type())
                    && Versions.isOlder(other.type(), kept)
                    && sentAt.isBefore(other.seenAt().plus(STOP));
            if (wasPreferred
                    || current.isEmpty()
                    || mayHaveRunWithout(other, current.get(), sentAt, wasDeliveredBefore)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the handler may have had only the other version, before the kept one was added or came back. */
    private static boolean mayHaveRunWithout(
            Subscription other, Subscription kept, Instant at, boolean wasDeliveredBefore) {
        boolean wasAddedLater =
                other.since().isBefore(kept.since()) && at.isBefore(kept.since().plus(START));
        // Versions that return together overwrite the record of a rollback, which a retry or a dead letter can outlast.
        boolean mayHaveReturnedAlone = other.returnedAt().isBefore(kept.returnedAt())
                || (wasDeliveredBefore && !other.type().equals(kept.type()));
        boolean hasReturned = mayHaveReturnedAlone
                && at.isBefore(kept.returnedAt().plus(START))
                && at.isBefore(other.seenAt().plus(STOP));
        boolean isReturning = other.seenAt().isAfter(kept.seenAt().plus(STOP));
        return wasAddedLater || hasReturned || isReturning;
    }

    private static String storedName(Recipient handler) {
        return Objects.requireNonNullElse(handler.name(), "");
    }
}
