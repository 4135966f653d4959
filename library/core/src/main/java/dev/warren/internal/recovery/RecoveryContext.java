package dev.warren.internal.recovery;

import com.rabbitmq.client.Channel;
import dev.warren.internal.amqp.BrokerConnections;
import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.amqp.DeclareResult;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.amqp.TopologySettings;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.consume.OpenDeliveries;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.deadletters.DeadLetterRows;
import dev.warren.internal.events.Message;
import dev.warren.internal.health.Declared;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.health.Peers;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * What detection and recovery need from the rest of a service.
 *
 * @param subscribers all handlers, sagas and deciders, with each type that they consume
 * @param unjournalled the consumed types that the journal does not keep
 * @param warnings returns what a subscriber would repeat if it got an event for the second time
 * @param memory how long the inbox, the dead letters and their audit log all keep their rows
 * @param relay takes messages that are committed to the outbox
 */
public record RecoveryContext(
        Participant service,
        Contract<?> contract,
        List<Subscriber> subscribers,
        Set<String> unjournalled,
        Function<Subscriber, List<String>> warnings,
        TopologySettings topology,
        Duration memory,
        RecoverySettings settings,
        DataSource database,
        Clock clock,
        BrokerConnections links,
        InstanceDeclarations instances,
        OpenDeliveries deliveries,
        Consumer<List<Message>> relay) {

    MarkerTable table() {
        return new MarkerTable(service.name());
    }

    /** Returns the subscribers of this instance and of the other running ones. */
    List<Subscriber> running(Peers peers) {
        var others = peers.otherHandlers(Declared.Kind.SUBSCRIBER)
                .filter(peers::isRunning)
                .map(it -> new Subscriber(
                        new Recipient(service, it.name().isEmpty() ? null : it.name()), it.type(), it.queue()));
        return Stream.concat(subscribers.stream(), others).toList();
    }

    /** Returns whether the service has a handler that is neither running nor removed. */
    boolean hasStopped(Peers peers) {
        return !peers.otherHandlers(Declared.Kind.SUBSCRIBER).allMatch(peers::isRunning);
    }

    Set<String> queues() {
        return subscribers.stream().map(Subscriber::queue).collect(Collectors.toSet());
    }

    Optional<MarkerRow> row() throws SQLException {
        return Sql.transact(database, table()::find);
    }

    Instant now(Connection transaction) throws SQLException {
        return Sql.select(transaction, "select now()", row -> row.time("now")).getFirst();
    }

    /** Opens a gap, or widens the one that the locked row has. */
    void open(Connection transaction, MarkerRow row, OpenGap found) throws SQLException {
        table().apply(transaction, row.gap(), new GapRules.Found(found));
        if (found.isReported()) {
            // A redriven message may be among the lost ones, and the journal has neither its edits nor its redrive.
            new DeadLetterRows(service).parkRedriven(transaction, null, Set.of());
        }
    }

    boolean hasJournal() throws IOException {
        return DeclareResult.ofQueue(broker(), Definitions.JOURNAL).outcome() == DeclareResult.Outcome.THERE;
    }

    com.rabbitmq.client.Connection broker() throws IOException {
        return links.consuming().current().orElseThrow(() -> new IOException("there is no connection to the broker"));
    }

    /** Returns whether any of the queues has a consumer. */
    boolean isConsumed(Set<String> queues) throws IOException {
        for (String queue : queues) {
            Channel channel = ReconnectingConnection.channel(broker());
            try {
                if (channel.consumerCount(queue) > 0) {
                    return true;
                }
            } catch (IOException e) {
                if (BrokerFailures.refusal(channel.getCloseReason()) == 0) {
                    throw e;
                }
            } finally {
                ReconnectingConnection.abort(channel);
            }
        }
        return false;
    }

    /** Returns the most messages that can be ready for each running subscriber, including dead letters. */
    Map<String, Long> depths() throws IOException {
        List<String> queues = running(instances.peers()).stream()
                .map(Subscriber::queue)
                .distinct()
                .toList();
        if (queues.isEmpty()) {
            return Map.of();
        }
        Channel channel = ReconnectingConnection.channel(broker());
        try {
            // In the order in which a failed message travels.
            var depths = new HashMap<String, Long>();
            for (String queue : queues) {
                depths.put(queue, channel.messageCount(queue));
            }
            long dead = channel.messageCount(service.deadQueue());
            depths.replaceAll((queue, ready) -> ready + dead);
            return depths;
        } finally {
            ReconnectingConnection.abort(channel);
        }
    }
}
