package dev.warren.internal.runtime;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.amqp.Connections;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.consume.OpenDeliveries;
import dev.warren.internal.consume.Outcome;
import dev.warren.internal.jdbc.FailurePolicy;
import dev.warren.internal.publish.OutboxTable;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Finds the messages of a service that are not handled yet: in its outbox, in its queues and in this instance.
 *
 * @param otherWork describes stored work that is also awaited
 */
public record PendingWork(
        Participant service,
        Dependencies infrastructure,
        OpenDeliveries deliveries,
        Supplier<Optional<Outcome.Failed>> lastFailure,
        Sql.Work<Optional<String>> otherWork) {

    /** A message that the broker is moving between two places is in neither, so one look is not enough. */
    private static final int QUIET_LOOKS = 3;

    private static final int PAUSE_MILLIS = 25;
    private static final int CLOSE_MILLIS = 2000;

    public PendingWork including(Sql.Work<Optional<String>> work) {
        return new PendingWork(service, infrastructure, deliveries, lastFailure, work);
    }

    /** @param began when the timeout began, by {@link System#nanoTime} */
    public void awaitNone(long began, Duration timeout) throws InterruptedException {
        try {
            Connection connection = Connections.open(
                    infrastructure.broker(), null, infrastructure.nodes(), service.name() + " waits until idle");
            try {
                awaitNone(ReconnectingConnection.channel(connection), began, timeout);
            } finally {
                connection.abort(CLOSE_MILLIS);
            }
        } catch (IOException | TimeoutException | ShutdownSignalException e) {
            throw new IllegalStateException(
                    "Cannot count the messages in the queues of %s: %s"
                            .formatted(service.name(), BrokerFailures.describe(e)),
                    e);
        } catch (SQLException e) {
            throw new IllegalStateException(
                    "Cannot count the messages in the outbox of %s: %s".formatted(service.name(), e.getMessage()), e);
        }
    }

    private void awaitNone(Channel channel, long began, Duration timeout)
            throws IOException, SQLException, InterruptedException {
        long received = deliveries.received();
        int quiet = 0;
        while (quiet < QUIET_LOOKS) {
            deliveries.awaitNone(timeout.minusNanos(System.nanoTime() - began));
            // Neither the broker nor the database notifies a client when a queue or the outbox is empty.
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            List<String> pending = find(channel);
            long before = received;
            received = deliveries.received();
            if (pending.isEmpty() && received == before) {
                quiet++;
            } else if (System.nanoTime() - began > timeout.toNanos()) {
                throw notIdle(timeout, pending);
            } else {
                quiet = 0;
            }
        }
    }

    private IllegalStateException notIdle(Duration timeout, List<String> pending) {
        Optional<Outcome.Failed> failure = lastFailure.get();
        return new IllegalStateException(
                "%s was not idle within %s. Pending messages: %s%s"
                        .formatted(
                                service.name(),
                                timeout,
                                pending.isEmpty() ? "new ones keep arriving" : String.join(", ", pending),
                                failure.map(it -> ". The last failure was: " + it.reason())
                                        .orElse("")),
                failure.map(Outcome.Failed::cause).orElse(null));
    }

    /** Looks in the order in which a message travels. */
    private List<String> find(Channel channel) throws IOException, SQLException {
        var pending = new ArrayList<String>();
        try {
            Sql.transact(infrastructure.database(), otherWork).ifPresent(it -> pending.add("those that follow " + it));
            add(pending, unsent(), "in the outbox");
        } catch (SQLException e) {
            // A pool may hand out a connection that the server has closed.
            if (!FailurePolicy.kindOf(e).isConnectionGone()) {
                throw e;
            }
            pending.add("an unknown number in the outbox (%s)".formatted(Failures.reason(e)));
        }
        for (String queue : queues()) {
            add(pending, channel.queueDeclarePassive(queue).getMessageCount(), "in queue " + queue);
        }
        add(pending, deliveries.count(), "being handled");
        return pending;
    }

    private long unsent() throws SQLException {
        return Sql.select(
                        infrastructure.database(),
                        OutboxTable.COUNT_DUE_AND_COPIES,
                        row -> row.number("messages"),
                        infrastructure.clock().instant(),
                        service.ownExchange())
                .getFirst();
    }

    private static void add(List<String> pending, long messages, String where) {
        if (messages > 0) {
            pending.add(messages + " " + where);
        }
    }

    private Set<String> queues() {
        var queues = new TreeSet<>(service.queues().keySet());
        // Another connection cannot look at an exclusive queue.
        service.routes().queues().stream()
                .filter(it -> !service.routes().isTemporary(it))
                .forEach(queues::add);
        queues.add(service.deadQueue());
        return queues;
    }
}
