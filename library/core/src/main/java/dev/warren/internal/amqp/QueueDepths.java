package dev.warren.internal.amqp;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.support.Waits;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the ready messages of some queues every five seconds, on its own thread and channel, so that a caller never
 * waits. A count that cannot be read is unknown, not zero.
 */
public final class QueueDepths implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(QueueDepths.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final ReconnectingConnection link;
    private final List<String> queues;
    private final Map<String, Double> ready = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> closing = new CompletableFuture<>();
    private @Nullable Channel channel;
    private volatile long respondedAt = System.nanoTime();

    public QueueDepths(ReconnectingConnection link, List<String> queues, MeterRegistry meters) {
        this.link = link;
        this.queues = queues;
        queues.forEach(queue -> gauge(meters, queue, () -> ready.getOrDefault(queue, Double.NaN)));
    }

    public static void gauge(MeterRegistry meters, String queue, Supplier<Number> messages) {
        Gauge.builder("warren.queue.messages", messages)
                .tag("queue", queue)
                .description("Messages ready for delivery in a queue of the service; NaN while the count is unknown")
                .register(meters);
    }

    /** Returns the number of ready messages, or empty if it is unknown. */
    public Optional<Long> ready(String queue) {
        return Optional.ofNullable(ready.get(queue)).map(Double::longValue);
    }

    /** Returns the time since the broker reported a depth, or refused to. */
    public Duration sinceLastResponse() {
        return Duration.ofNanos(System.nanoTime() - respondedAt);
    }

    public void start() {
        Waits.thread("queue-depths", closing::isDone, this::run).start();
    }

    private void run() throws InterruptedException {
        do {
            link.current().ifPresentOrElse(this::read, ready::clear);
        } while (!Waits.happens(closing, INTERVAL));
    }

    /** The broker closes the channel when a queue is not there: the next one is looked at on another. */
    private void read(Connection connection) {
        for (String queue : queues) {
            try {
                if (channel == null || !channel.isOpen()) {
                    channel = ReconnectingConnection.channel(connection);
                }
                ready.put(queue, (double) channel.queueDeclarePassive(queue).getMessageCount());
                respondedAt = System.nanoTime();
            } catch (IOException | ShutdownSignalException e) {
                ready.remove(queue);
                if (channel != null && BrokerFailures.refusal(channel.getCloseReason()) != 0) {
                    respondedAt = System.nanoTime();
                }
                log.debug("Could not read the depth of queue {}: {}", queue, e.toString());
            }
        }
    }

    @Override
    public void close() {
        closing.complete(null);
    }
}
