package dev.warren;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MetricsCollector;
import com.rabbitmq.client.NoOpMetricsCollector;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the messages that this instance has received and not yet acknowledged, which AMQP cannot ask the broker for.
 * It observes every consumer through the client's metrics hook, and passes each call on to the application's
 * collector. Thread-safe.
 */
final class OpenDeliveries implements MetricsCollector {

    private record Consumers(Set<String> acknowledging, NavigableSet<Long> tags) {}

    private final MetricsCollector next;
    private final Map<Channel, Consumers> channels = new ConcurrentHashMap<>();
    private final LongAdder received = new LongAdder();

    private volatile int waiters;

    private OpenDeliveries(MetricsCollector next) {
        this.next = next;
    }

    /** Observes the connections that the factory opens from now on. It replaces the observer of an earlier start. */
    static OpenDeliveries of(ConnectionFactory broker) {
        MetricsCollector present = broker.getMetricsCollector();
        var deliveries = new OpenDeliveries(
                present instanceof OpenDeliveries earlier
                        ? earlier.next
                        : Objects.requireNonNullElseGet(present, NoOpMetricsCollector::new));
        broker.setMetricsCollector(deliveries);
        return deliveries;
    }

    int count() {
        channels.keySet().removeIf(channel -> !channel.isOpen());
        return channels.values().stream().mapToInt(it -> it.tags().size()).sum();
    }

    /** Blocks until no delivery is open, or the timeout expires. */
    synchronized void awaitNone(Duration timeout) throws InterruptedException {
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
    long received() {
        return received.sum();
    }

    @Override
    public void basicConsume(Channel channel, String consumerTag, boolean autoAck) {
        if (!autoAck) {
            channels.keySet().removeIf(it -> !it.isOpen());
            channels.computeIfAbsent(
                            channel, it -> new Consumers(ConcurrentHashMap.newKeySet(), new ConcurrentSkipListSet<>()))
                    .acknowledging()
                    .add(consumerTag);
        }
        next.basicConsume(channel, consumerTag, autoAck);
    }

    @Override
    public void consumedMessage(Channel channel, long deliveryTag, String consumerTag) {
        Consumers consumers = channels.get(channel);
        if (consumers != null && consumers.acknowledging().contains(consumerTag)) {
            consumers.tags().add(deliveryTag);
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
