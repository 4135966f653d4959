package dev.warren.messaging.broker;

import static org.apiguardian.api.API.Status.INTERNAL;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes a queue for as long as the service lives, again after every lost connection, with a bounded number of unacknowledged deliveries.
 * Before it consumes, and regularly while it does, it looks after its {@link Upkeep}; what is missing is reported and waited for.
 */
@API(status = INTERNAL)
public final class Listener implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Listener.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration STOP = Duration.ofSeconds(2);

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
         * The queue to consume. Whoever wants one that lives as long as its connection declares it here, under a new name each time: the broker may
         * hold that of a lost connection for a while.
         */
        default String queue(String name, Channel channel) throws IOException {
            return name;
        }

        /** Of the consumer, asked for at every registration. */
        default Map<String, Object> arguments() {
            return Map.of();
        }

        default void hears(Channel channel, String queue) {}

        default void isDeaf(String why) {}
    }

    private final Link link;
    private final String name;
    private final int prefetch;
    private final Upkeep upkeep;
    private final Consumer<Delivery> receiver;
    private final Thread thread;
    private final CompletableFuture<String> stopped = new CompletableFuture<>();
    private volatile @Nullable String trouble = "not consuming yet";

    /**
     * @param name of the queue, or how that of its own begins
     * @param prefetch deliveries that may be unacknowledged at a time; 0 if none is acknowledged
     * @param receiver takes each delivery, in order, on the connection's thread; must not block
     */
    public Listener(Link link, String name, int prefetch, Upkeep upkeep, Consumer<Delivery> receiver) {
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

    /** Why nothing is consumed now, or null if the queue is. */
    public @Nullable String trouble() {
        return trouble;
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
                why = BrokerTrouble.inWords(e);
                if (connection.isOpen() && !stopped.isDone() && !why.equals(trouble)) {
                    log.warn("Cannot consume from queue {} and will retry: {}", name, why);
                }
                trouble = why;
            }
            upkeep.isDeaf(why);
            // A lost connection is told by its link, which waits as well.
            if (connection.isOpen()) {
                Waits.happens(stopped, PAUSE);
            }
        }
    }

    /** Returns when the service stops, throws when the channel is gone. */
    private void consumeOn(Connection connection) throws IOException, InterruptedException {
        upkeep.verify(connection);
        Channel channel = Link.channel(connection);
        try {
            upkeep.restore(channel);
            String queue = upkeep.queue(name, channel);
            var subscription = new Subscription(channel, queue, prefetch, upkeep.arguments(), receiver);
            trouble = null;
            log.info("Consuming from queue {}", name);
            upkeep.hears(channel, queue);
            link.listenersChanged();
            var over = CompletableFuture.anyOf(stopped, subscription.gone());
            while (!Waits.happens(over, upkeep.interval())) {
                upkeep.restore(channel);
            }
            subscription.requireAlive();
            Waits.happens(subscription.cancel(), STOP);
        } finally {
            if (!stopped.isDone()) {
                channel.abort();
            }
        }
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
        if (thread.isAlive() && link.trouble() == null) {
            thread.join(STOP);
        }
    }
}
