package dev.warren.internal.amqp;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes a queue for as long as the service lives, again after every lost connection, with a bounded number of unacknowledged deliveries.
 * Before it consumes, and regularly while it does, it looks after its {@link Upkeep}; what is missing is reported and waited for.
 */
public final class QueueReader implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(QueueReader.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration TICK_WHILE_SUSPENDED = Duration.ofMillis(250);
    private static final Duration STOP = Duration.ofSeconds(2);
    private static final Duration CHANNEL_CLOSE = Duration.ofSeconds(10);

    /** What a listener looks after besides its deliveries, in the order in which it does. By default nothing. */
    public interface Upkeep {

        /** Called before the queue is consumed. Throws with what is missing and what to do about it. */
        default void verify(Connection connection) throws IOException {}

        /** Called before the queue is consumed and once an interval while it is. */
        default void restore(Channel channel) throws IOException, InterruptedException {}

        default Duration interval() {
            return Duration.ofMinutes(1);
        }

        /**
         * Returns the queue to consume. A queue that lives as long as its connection is declared here, under a new name
         * each time, because the broker may keep that of a lost connection for a while.
         */
        default String queue(String name, Channel channel) throws IOException {
            return name;
        }

        /** Of the consumer, asked for at every registration. */
        default Map<String, Object> arguments() {
            return Map.of();
        }

        default void consuming(Channel channel, String queue) {}

        default void stopped(String why) {}
    }

    /** Suspends a listener while its deliveries cannot be handled. Called on the listener's thread; may block. */
    public interface Gate {
        Gate OPEN = isConsuming -> true;

        /** Called right before a consumer is registered, and at least once a second afterwards. */
        boolean isOpen(boolean isConsuming);

        /** How many deliveries of the channel wait to be handled. */
        default int unacknowledged(Channel channel) {
            return 0;
        }
    }

    private final ProblemLog problems = new ProblemLog(log);
    private final ReconnectingConnection link;
    private final String name;
    private final int prefetch;
    private final Upkeep upkeep;
    private final Consumer<Delivery> receiver;
    private final Thread thread;
    private final CompletableFuture<String> stopped = new CompletableFuture<>();
    private Gate gate = Gate.OPEN;
    private volatile @Nullable String problem = "not consuming yet";

    /**
     * @param name of the queue, or how that of its own begins
     * @param prefetch deliveries that may be unacknowledged at a time; 0 if none is acknowledged
     * @param receiver takes each delivery, in order, on the connection's thread; must not block
     */
    public QueueReader(
            ReconnectingConnection link, String name, int prefetch, Upkeep upkeep, Consumer<Delivery> receiver) {
        this.link = link;
        this.name = name;
        this.prefetch = prefetch;
        this.upkeep = upkeep;
        this.receiver = receiver;
        this.thread = Waits.thread("listener-" + name, this::run);
    }

    public void start() {
        thread.start();
    }

    /** Consumes only while the gate is open. The channel stays open meanwhile, so that no delivery returns to the queue. */
    public void start(Gate suspending) {
        gate = suspending;
        start();
    }

    /** Why nothing is consumed now, or null if the queue is consumed or only the {@link Gate} prevents that. */
    public @Nullable String problem() {
        return problem;
    }

    private void run() throws InterruptedException {
        while (!stopped.isDone()) {
            Connection connection = link.await();
            if (connection == null) {
                return;
            }
            String why = "the service is stopping";
            try {
                consumeOn(connection);
            } catch (IOException | RuntimeException | Error e) {
                // Whatever it was, this is the only thread that gets the queue consumed again.
                why = BrokerFailures.describe(e);
                if (connection.isOpen() && !stopped.isDone()) {
                    problems.occurred(why, "Cannot consume from queue %s and will retry: %s".formatted(name, why));
                }
                problem = why;
            }
            upkeep.stopped(why);
            // The link reports a lost connection, and also waits before it reconnects.
            if (connection.isOpen()) {
                Waits.happens(stopped, PAUSE);
            }
        }
    }

    /** Returns when the service stops, throws when the channel is gone. */
    private void consumeOn(Connection connection) throws IOException, InterruptedException {
        upkeep.verify(connection);
        Channel channel = ReconnectingConnection.channel(connection);
        try {
            upkeep.restore(channel);
            String queue = upkeep.queue(name, channel);
            Subscription subscription = subscribeIfOpen(channel, queue);
            problem = null;
            problems.allEnded("Queue %s can be consumed again".formatted(name));
            upkeep.consuming(channel, queue);
            link.listenersChanged();
            long restoredAt = System.nanoTime();
            var over = endOf(subscription);
            while (!Waits.happens(over, tick(subscription))) {
                if (!connection.isOpen()) {
                    // The client's notification is lost if it runs out of memory.
                    throw connection.getCloseReason();
                }
                if (subscription == null) {
                    subscription = subscribeIfOpen(channel, queue);
                    over = endOf(subscription);
                } else if (!gate.isOpen(true)) {
                    // Otherwise a message that another instance returns would come here, and then go to the next one.
                    cancel(subscription);
                    subscription = null;
                    over = stopped;
                }
                if (System.nanoTime() - restoredAt >= upkeep.interval().toNanos()) {
                    upkeep.restore(channel);
                    restoredAt = System.nanoTime();
                }
            }
            if (subscription != null) {
                if (Subscription.CANCELLED.equals(subscription.gone().getNow(""))) {
                    throw new IOException(Subscription.CANCELLED + causeOfCancellation(connection, queue));
                }
                cancel(subscription);
            }
        } finally {
            if (!stopped.isDone()) {
                // The client waits for the broker's reply, which is lost if its reading thread runs out of memory.
                Thread closing = Waits.thread("channel-close", () -> true, () -> ReconnectingConnection.abort(channel));
                closing.start();
                closing.join(CHANNEL_CLOSE);
            }
        }
    }

    private static String causeOfCancellation(Connection connection, String queue) throws IOException {
        return switch (DeclareResult.ofQueue(connection, queue).outcome()) {
            case MISSING -> " because the queue was deleted or moved";
            case THERE ->
                ", although the queue exists. The usual cause is a delivery that exceeded the broker's"
                        + " consumer timeout. Check for a slow handler, or raise consumer_timeout. The other cause"
                        + " is a queue that is being deleted or replaced";
            case HIDDEN -> "; its log has the cause";
        };
    }

    private Duration tick(@Nullable Subscription subscription) {
        Duration forGate = subscription == null ? TICK_WHILE_SUSPENDED : TICK;
        return gate == Gate.OPEN || upkeep.interval().compareTo(forGate) < 0 ? upkeep.interval() : forGate;
    }

    private @Nullable Subscription subscribeIfOpen(Channel channel, String queue) throws IOException {
        if (!channel.isOpen()) {
            throw channel.getCloseReason();
        }
        // Each new consumer gets a whole prefetch, so repeated outages would fill the heap.
        if (gate.unacknowledged(channel) >= Math.max(1, prefetch) || !gate.isOpen(false) || stopped.isDone()) {
            return null;
        }
        var subscription = new Subscription(channel, queue, prefetch, upkeep.arguments(), receiver);
        log.info("Consuming from queue {}", name);
        return subscription;
    }

    private CompletableFuture<?> endOf(@Nullable Subscription subscription) {
        return subscription == null ? stopped : CompletableFuture.anyOf(stopped, subscription.gone());
    }

    private static void cancel(Subscription subscription) throws IOException, InterruptedException {
        subscription.requireAlive();
        Waits.happens(subscription.cancel(), STOP);
    }

    /** Takes no further delivery soon, and returns at once. */
    public void stop() {
        stopped.complete("the service stops");
        link.listenersChanged();
    }

    /** Stops taking deliveries and returns once no further one will come; what was delivered can still be acknowledged. */
    @Override
    public void close() throws InterruptedException {
        stop();
        // Not started yet, or waiting for a connection: there is nothing to wait for.
        if (thread.isAlive() && link.problem() == null) {
            thread.join(STOP);
        }
    }
}
