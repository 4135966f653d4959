package dev.warren.internal.consume;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.amqp.Subscription;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Repairs queues that no instance consumes after a restore: it appends the recovered events, and then moves the messages
 * that were waiting behind them. A purge would also remove the events that the journal does not keep. A failure can only
 * duplicate a message. For one thread; the caller closes the connection.
 */
public final class QueueRewriter {

    private static final int BATCH = 256;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Decides about one waiting message. */
    @FunctionalInterface
    public interface Filter {
        /** Returns the properties with which the message stays in its queue, or empty to remove it. */
        Optional<BasicProperties> keep(Delivery waiting) throws SQLException;
    }

    /** The broker has not stored a message. The message that it was to replace stays in its queue. */
    public static final class NotConfirmedException extends IOException {
        NotConfirmedException() {
            super("the broker refused a message, probably because a service's queue is full");
        }
    }

    private final Channel channel;
    private final String exchange;
    private final AtomicBoolean isReturned = new AtomicBoolean();
    private int unconfirmed;

    /** @param exchange routes by the name of a queue */
    public QueueRewriter(Connection broker, String exchange) throws IOException {
        this.exchange = exchange;
        channel = ReconnectingConnection.channel(broker);
        channel.confirmSelect();
        channel.addReturnListener(returned -> isReturned.set(true));
    }

    /** Sends a message to the end of a queue. It is safely there once {@link #awaitConfirms} has returned. */
    public void append(String queue, BasicProperties properties, byte[] body)
            throws IOException, InterruptedException, TimeoutException {
        channel.basicPublish(exchange, queue, /* mandatory= */ true, properties, body);
        if (++unconfirmed == BATCH) {
            awaitConfirms();
        }
    }

    public void awaitConfirms() throws NotConfirmedException, InterruptedException, TimeoutException {
        unconfirmed = 0;
        if (!channel.waitForConfirms(TIMEOUT.toMillis()) || isReturned.get()) {
            throw new NotConfirmedException();
        }
    }

    /** Returns the number of messages that are ready in a queue. */
    public long depth(String queue) throws IOException {
        return channel.messageCount(queue);
    }

    /** Takes the first messages of a queue, and appends those that the filter keeps. Returns how many it has removed. */
    public long filter(String queue, long count, Filter filter)
            throws IOException, InterruptedException, TimeoutException, SQLException {
        long removed = 0;
        try (Channel reading = ReconnectingConnection.channel(channel.getConnection())) {
            for (long left = count; left > 0; left -= BATCH) {
                List<Delivery> batch = take(reading, queue, (int) Math.min(left, BATCH));
                for (Delivery waiting : batch) {
                    Optional<BasicProperties> kept = filter.keep(waiting);
                    if (kept.isPresent()) {
                        append(queue, kept.get(), waiting.body());
                    } else {
                        removed++;
                    }
                }
                awaitConfirms();
                reading.basicAck(batch.getLast().tag(), /* multiple= */ true);
            }
        }
        return removed;
    }

    /**
     * A queue with a single active consumer does not support {@code basic.get}. The consumer ends before the
     * acknowledgement, because further messages would return to the queue in any order.
     */
    private static List<Delivery> take(Channel reading, String queue, int count)
            throws IOException, InterruptedException, TimeoutException {
        var arrived = new LinkedBlockingQueue<Delivery>();
        var subscription = new Subscription(reading, queue, count, Map.of(), arrived::add);
        var batch = new ArrayList<Delivery>();
        while (batch.size() < count) {
            Delivery next = arrived.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            if (next == null) {
                throw new TimeoutException("the queue %s has stopped delivering".formatted(queue));
            }
            batch.add(next);
        }
        subscription.cancel();
        return batch;
    }
}
