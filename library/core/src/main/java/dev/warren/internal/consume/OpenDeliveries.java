package dev.warren.internal.consume;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MetricsCollector;
import com.rabbitmq.client.NoOpMetricsCollector;
import dev.warren.internal.amqp.Subscription;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts the messages that this instance has received and not yet acknowledged, which AMQP cannot ask the broker for.
 * It observes every consumer through the client's metrics hook, and passes each call on to the application's
 * collector. Thread-safe.
 */
public final class OpenDeliveries implements MetricsCollector {

    private static final Pattern MARKER_QUEUE = Pattern.compile("registry\\..+\\.marker");

    /**
     * How far a channel is with the deliveries of its queue.
     *
     * @param lastTag that of its latest delivery, or 0
     * @param firstOpenTag {@link Long#MAX_VALUE} if all are acknowledged
     */
    public record Position(Channel channel, boolean isConsuming, long lastTag, long firstOpenTag, int open) {}

    /** @param active those of the acknowledging consumers that are not cancelled */
    private record Consumers(
            String queue, Set<String> acknowledging, Set<String> active, NavigableSet<Long> tags, AtomicLong lastTag) {

        Consumers(String queue) {
            this(
                    queue,
                    ConcurrentHashMap.newKeySet(),
                    ConcurrentHashMap.newKeySet(),
                    new ConcurrentSkipListSet<>(),
                    new AtomicLong());
        }

        Position position(Channel channel) {
            // The last tag is read first and written last, so it covers no delivery that is not open yet.
            long last = lastTag.get();
            long firstOpen = Objects.requireNonNullElse(tags.ceiling(0L), Long.MAX_VALUE);
            return new Position(channel, !active.isEmpty(), last, firstOpen, tags.size());
        }
    }

    private final MetricsCollector next;
    private final Map<Channel, Consumers> channels = new ConcurrentHashMap<>();
    private final Map<String, LongAdder> acknowledged = new ConcurrentHashMap<>();
    private final LongAdder received = new LongAdder();

    private volatile int waiters;

    public OpenDeliveries(ConnectionFactory broker) {
        next = Objects.requireNonNullElseGet(broker.getMetricsCollector(), NoOpMetricsCollector::new);
    }

    /** Returns a copy whose connections are observed, because other services may use the same factory. */
    public ConnectionFactory observe(ConnectionFactory broker) {
        var copy = broker.clone();
        copy.setMetricsCollector(this);
        return copy;
    }

    public int count() {
        channels.keySet().removeIf(channel -> !channel.isOpen());
        return channels.values().stream().mapToInt(it -> it.tags().size()).sum();
    }

    public int count(String queue) {
        return channelsOf(queue).mapToInt(it -> it.getValue().tags().size()).sum();
    }

    /** Identifies the first open delivery on each of a queue's channels. */
    public Set<Object> oldest(String queue) {
        return channelsOf(queue)
                .flatMap(it ->
                        Stream.ofNullable(it.getValue().tags().ceiling(0L)).map(tag -> List.of(it.getKey(), tag)))
                .collect(Collectors.toSet());
    }

    /** Returns the position of each open channel that has consumed a queue. */
    public List<Position> positions(String queue) {
        return channelsOf(queue).map(it -> it.getValue().position(it.getKey())).toList();
    }

    private Stream<Map.Entry<Channel, Consumers>> channelsOf(String queue) {
        return channels.entrySet().stream()
                .filter(it -> it.getKey().isOpen() && it.getValue().queue().equals(queue));
    }

    /** Returns how many acknowledgements have been sent for a queue so far. One may cover several messages. */
    public long acknowledged(String queue) {
        return acknowledgements(queue).sum();
    }

    private LongAdder acknowledgements(String queue) {
        return acknowledged.computeIfAbsent(queue, it -> new LongAdder());
    }

    /** Blocks until no delivery is open, or the timeout expires. */
    public synchronized void awaitNone(Duration timeout) throws InterruptedException {
        long began = System.nanoTime();
        waiters++;
        try {
            for (long left = timeout.toNanos();
                    left > 0 && count() > 0;
                    left = timeout.toNanos() - (System.nanoTime() - began)) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } finally {
            waiters--;
        }
    }

    private void notifyWaiters() {
        if (waiters > 0) {
            synchronized (this) {
                notifyAll();
            }
        }
    }

    /** Returns how many messages that need an acknowledgement have arrived so far. */
    public long received() {
        return received.sum();
    }

    @Override
    public void basicConsume(Channel channel, String consumerTag, boolean autoAck) {
        // Like the heartbeats, the marker is no work of the service.
        if (!autoAck && !MARKER_QUEUE.matcher(Subscription.queueOf(consumerTag)).matches()) {
            channels.keySet().removeIf(it -> !it.isOpen());
            boolean isNew = !channels.containsKey(channel);
            Consumers consumers =
                    channels.computeIfAbsent(channel, it -> new Consumers(Subscription.queueOf(consumerTag)));
            consumers.acknowledging().add(consumerTag);
            consumers.active().add(consumerTag);
            // The client does not call closeChannel, and a reader of the journal ends with open deliveries.
            if (isNew) {
                channel.addShutdownListener(cause -> notifyWaiters());
            }
        }
        next.basicConsume(channel, consumerTag, autoAck);
    }

    @Override
    public void consumedMessage(Channel channel, long deliveryTag, String consumerTag) {
        Consumers consumers = channels.get(channel);
        if (consumers != null && consumers.acknowledging().contains(consumerTag)) {
            consumers.tags().add(deliveryTag);
            consumers.lastTag().set(deliveryTag);
            received.increment();
        }
        next.consumedMessage(channel, deliveryTag, consumerTag);
    }

    @Override
    public void consumedMessage(Channel channel, long deliveryTag, boolean autoAck) {
        next.consumedMessage(channel, deliveryTag, autoAck);
    }

    private void settle(Channel channel, long deliveryTag, boolean multiple) {
        Consumers consumers = channels.get(channel);
        if (consumers != null) {
            consumers
                    .tags()
                    .subSet(multiple ? 0 : deliveryTag, true, deliveryTag, true)
                    .clear();
            notifyWaiters();
        }
    }

    @Override
    public void basicAck(Channel channel, long deliveryTag, boolean multiple) {
        Consumers consumers = channels.get(channel);
        if (consumers != null) {
            acknowledgements(consumers.queue()).increment();
        }
        settle(channel, deliveryTag, multiple);
        next.basicAck(channel, deliveryTag, multiple);
    }

    @Override
    public void basicNack(Channel channel, long deliveryTag) {
        settle(channel, deliveryTag, false);
        next.basicNack(channel, deliveryTag);
    }

    @Override
    public void basicNack(Channel channel, long deliveryTag, boolean requeue) {
        settle(channel, deliveryTag, false);
        next.basicNack(channel, deliveryTag, requeue);
    }

    @Override
    public void basicReject(Channel channel, long deliveryTag) {
        settle(channel, deliveryTag, false);
        next.basicReject(channel, deliveryTag);
    }

    @Override
    public void basicReject(Channel channel, long deliveryTag, boolean requeue) {
        settle(channel, deliveryTag, false);
        next.basicReject(channel, deliveryTag, requeue);
    }

    @Override
    public void closeChannel(Channel channel) {
        channels.remove(channel);
        notifyWaiters();
        next.closeChannel(channel);
    }

    @Override
    public void newConnection(Connection connection) {
        next.newConnection(connection);
    }

    @Override
    public void closeConnection(Connection connection) {
        notifyWaiters();
        next.closeConnection(connection);
    }

    @Override
    public void newChannel(Channel channel) {
        next.newChannel(channel);
    }

    @Override
    public void basicCancel(Channel channel, String consumerTag) {
        Consumers consumers = channels.get(channel);
        if (consumers != null) {
            consumers.active().remove(consumerTag);
        }
        next.basicCancel(channel, consumerTag);
    }

    @Override
    public void basicPublish(Channel channel) {
        next.basicPublish(channel);
    }

    @Override
    public void basicPublishFailure(Channel channel, Throwable cause) {
        next.basicPublishFailure(channel, cause);
    }

    @Override
    public void basicPublishAck(Channel channel, long deliveryTag, boolean multiple) {
        next.basicPublishAck(channel, deliveryTag, multiple);
    }

    @Override
    public void basicPublishNack(Channel channel, long deliveryTag, boolean multiple) {
        next.basicPublishNack(channel, deliveryTag, multiple);
    }

    @Override
    public void basicPublishUnrouted(Channel channel) {
        next.basicPublishUnrouted(channel);
    }
}
