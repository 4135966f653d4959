package dev.warren.internal.journal;

import com.fasterxml.uuid.Generators;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.MessageProperties;
import dev.warren.internal.amqp.BrokerConnections;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.amqp.QueueReader;
import dev.warren.internal.amqp.QueueReader.Upkeep;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.events.Replays;
import dev.warren.internal.support.Backoff;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a new service handle the events that were published before it existed. Its queue is bound first, and then a
 * bookmark is put into the journal. The entries before the bookmark are handled from the journal, marked as replayed,
 * and newer events wait in the queue. The inbox skips an event that comes both ways, so a catch-up that was
 * interrupted, or that another instance runs too, simply starts over.
 */
public final class CatchUp {

    private static final Logger log = LoggerFactory.getLogger(CatchUp.class);

    private static final String BOOKMARK = "journal.bookmark";
    private static final long CONFIRM_MILLIS = 10_000;

    /** A bookmark that is not met though nothing more comes was lost with a broker that had just started. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Who handles what is read. Both methods return at once, and the broker delivers on as deliveries are acknowledged. */
    public interface Handler {
        void receive(Delivery delivery);

        /** @param acknowledged called once this delivery and all before it are handled and acknowledged */
        void skip(Delivery delivery, Runnable acknowledged);

        /** Returns whether it needs the journal even if another instance has caught up. */
        default boolean isBehind() {
            return false;
        }

        /** Called in the transaction that records the end of the catch-up. */
        default void caughtUp(java.sql.Connection transaction) throws SQLException {}
    }

    /** @param prefetch deliveries that may be unacknowledged at a time */
    public record Infrastructure(
            BrokerConnections links, Upkeep upkeep, DataSource database, int prefetch, Clock clock) {}

    private final ProblemLog problems = new ProblemLog(log);
    private final Participant participant;
    private final Infrastructure infrastructure;
    private final Handler handler;

    /** The id of the run, and of the message that marks where it began. That is no event, so consumers ignore it. */
    private final String bookmark =
            Generators.timeBasedEpochGenerator().generate().toString();

    private final CompletableFuture<String> stopping = new CompletableFuture<>();
    private final CompletableFuture<Delivery> reached = new CompletableFuture<>();
    private final AtomicLong offset = new AtomicLong(-1);
    private volatile @Nullable Channel met;
    private volatile @Nullable String problem = "not caught up with the journal yet";

    public CatchUp(Participant participant, Infrastructure infrastructure, Handler handler) {
        this.participant = participant;
        this.infrastructure = infrastructure;
        this.handler = handler;
    }

    /** Returns why the service has not handled all past events yet, or null if it has. */
    public @Nullable String problem() {
        return problem;
    }

    /**
     * Returns true once everything before the bookmark is handled, or at once if that was so before; false if the service stops. Waits
     * for broker and database as long as that takes.
     */
    public boolean run() throws InterruptedException {
        var backoff = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(5));
        while (!stopping.isDone()) {
            try {
                if ((!handler.isBehind() && isRecorded()) || read()) {
                    problem = null;
                    problems.ended("replay", "Replay at startup has finished");
                    return true;
                }
            } catch (IOException | TimeoutException | SQLException | RuntimeException e) {
                String reason = "cannot catch up with the journal: " + e.getMessage();
                problems.occurred("replay", "Replay at startup failed and will be retried: " + reason);
                problem = reason;
                Waits.happens(stopping, backoff.next());
            }
        }
        return false;
    }

    /** One row, once and for all instances of the service. */
    private boolean isRecorded() throws SQLException {
        return !Sql.select(infrastructure.database(), "select from /*warren.*/caught_up", row -> true)
                .isEmpty();
    }

    private void record() throws SQLException {
        Sql.transact(infrastructure.database(), transaction -> {
            handler.caughtUp(transaction);
            return Sql.update(
                    transaction,
                    "insert into /*warren.*/caught_up (at) values (?) on conflict do nothing",
                    infrastructure.clock().instant());
        });
    }

    private boolean read() throws IOException, TimeoutException, SQLException, InterruptedException {
        bindQueue();
        place();
        log.info("{} is catching up on earlier events from the journal (replay run {})", participant.name(), bookmark);
        var over = CompletableFuture.anyOf(reached, stopping);
        var fromThere = new Upkeep() {
            /** Deliveries are acknowledged in their order, so no more than the prefetch and a chunk of those that came can be unhandled. */
            @Override
            public Map<String, Object> arguments() {
                long sure = offset.get() - infrastructure.prefetch() - JournalScan.LARGEST_CHUNK;
                return Map.of(JournalScan.OFFSET, sure < 0 ? "first" : sure);
            }
        };
        try (var journal = new QueueReader(
                infrastructure.links().consuming(),
                Definitions.JOURNAL,
                infrastructure.prefetch(),
                fromThere,
                this::receive)) {
            journal.start();
            long before = offset.get();
            while (!Waits.happens(over, PATIENCE)) {
                if (offset.get() == before) {
                    place();
                }
                before = offset.get();
                problem = "catching up with the journal, at offset " + before;
            }
        }
        if (!reached.isDone()) {
            return false;
        }
        record();
        reached.join().channel().abort();
        log.info("{} has caught up with the journal at offset {}", participant.name(), offset);
        return true;
    }

    /** Every event that is published from now on reaches the queue. */
    private void bindQueue() throws IOException, InterruptedException {
        Connection connection = infrastructure.links().consuming().await();
        if (connection != null) {
            infrastructure.upkeep().verify(connection);
            Channel channel = ReconnectingConnection.channel(connection);
            try {
                infrastructure.upkeep().restore(channel);
            } finally {
                channel.abort();
            }
        }
    }

    /** Puts the bookmark into the journal, because a stream does not report its end, and a silent one may be slow. */
    private void place() throws IOException, TimeoutException, InterruptedException {
        Connection connection = infrastructure.links().publishing().await();
        if (connection == null) {
            return;
        }
        Channel channel = ReconnectingConnection.channel(connection);
        try {
            var returned = new AtomicBoolean();
            channel.confirmSelect();
            channel.addReturnListener(back -> returned.set(true));
            var properties = MessageProperties.MINIMAL_PERSISTENT_BASIC
                    .builder()
                    .messageId(bookmark)
                    .type(BOOKMARK)
                    .build();
            channel.basicPublish(participant.ownExchange(), Definitions.JOURNAL, true, properties, new byte[0]);
            channel.waitForConfirmsOrDie(CONFIRM_MILLIS);
            if (returned.get()) {
                throw new IOException(("the journal is not bound to exchange '%s';"
                                + " import the service's definitions into the broker")
                        .formatted(participant.ownExchange()));
            }
        } finally {
            channel.abort();
        }
    }

    private void receive(Delivery delivery) {
        if (delivery.channel() == met) {
            // It is in the queue as well, and no history.
            return;
        }
        var properties = delivery.properties();
        if (Headers.of(properties).get(JournalScan.OFFSET) instanceof Long at) {
            offset.accumulateAndGet(at, Math::max);
        }
        if (BOOKMARK.equals(properties.getType()) && bookmark.equals(properties.getMessageId())) {
            met = delivery.channel();
            handler.skip(delivery, () -> reached.complete(delivery));
        } else if (participant.consumes().contains(delivery.envelope().getRoutingKey())) {
            // Selected by routing key, as in its queue, because not every publisher sets the type property.
            var marked = Replays.marked(properties, bookmark);
            handler.receive(new Delivery(delivery.channel(), delivery.envelope(), marked, delivery.body()));
        } else {
            handler.skip(delivery, () -> {});
        }
    }

    public void stop() {
        stopping.complete("the service stops");
    }
}
