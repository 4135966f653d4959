package dev.warren.internal.recovery;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.MessageProperties;
import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.amqp.DeclareResult;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.amqp.Subscription;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Exclusive access to the queue that holds a service's {@link Marker}. The queue has a single active consumer, so the
 * broker serializes all instances, whichever database they use. Closing it leaves the marker in the queue unless it was
 * replaced. For one thread.
 */
public final class MarkerQueue implements AutoCloseable {

    private static final String MARKER = "warren.marker";
    private static final String PROBE = "warren.probe";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PEEK = Duration.ofSeconds(2);
    private static final Duration NEXT_PROBE = Duration.ofMillis(250);
    private static final Map<String, Object> ARGUMENTS = Map.of(
            "x-queue-type",
            "quorum",
            "x-single-active-consumer",
            true,
            "x-overflow",
            "reject-publish",
            "x-delivery-limit",
            1_000_000_000);

    private final Channel channel;
    private final String name;
    private final List<Delivery> markers = new ArrayList<>();

    private MarkerQueue(Channel channel, String name) {
        this.channel = channel;
        this.name = name;
    }

    /** Returns the name of the queue and of its exchange. The permissions of every release cover this prefix. */
    public static String name(String service) {
        return Definitions.REGISTRY + "." + service + ".marker";
    }

    public static boolean exists(Connection broker, String service) throws IOException {
        return isPresent(DeclareResult.ofQueue(broker, name(service)));
    }

    static boolean isPresent(DeclareResult sight) throws IOException {
        if (sight.why() != null && !sight.why().contains("NOT_FOUND")) {
            throw new IOException(sight.why());
        }
        return sight.why() == null;
    }

    /** Returns whether the exchange is new. It survives when an operator purges or deletes all queues. */
    static boolean declare(Connection broker, String service) throws IOException {
        String name = name(service);
        boolean isNew = DeclareResult.ofExchange(broker, name).outcome() == DeclareResult.Outcome.MISSING;
        Channel channel = ReconnectingConnection.channel(broker);
        try {
            channel.exchangeDeclare(name, "fanout", true);
            channel.queueDeclare(name, true, false, false, ARGUMENTS);
            channel.queueBind(name, name, "");
            return isNew;
        } finally {
            ReconnectingConnection.abort(channel);
        }
    }

    /** Returns the first marker without publishing a message, or null if the queue is missing or unused. */
    static @Nullable Marker peek(Connection broker, String service) throws IOException, InterruptedException {
        String name = name(service);
        Channel channel = ReconnectingConnection.channel(broker);
        try {
            var state = channel.queueDeclarePassive(name);
            if (state.getMessageCount() + state.getConsumerCount() == 0) {
                return null;
            }
            var arrived = new LinkedBlockingQueue<Delivery>();
            var unused = new Subscription(channel, name, 1_000, Map.of(), arrived::add);
            while (arrived.poll(PEEK.toMillis(), TimeUnit.MILLISECONDS) instanceof Delivery next) {
                if (MARKER.equals(next.properties().getType())) {
                    return Marker.of(next);
                }
            }
            throw new IOException("queue %s has no marker, or another consumer holds it".formatted(name));
        } catch (IOException e) {
            // A queue whose node is down is not found either, but with another text.
            if (BrokerFailures.describe(e).contains("no queue")) {
                return null;
            }
            throw e;
        } finally {
            ReconnectingConnection.abort(channel);
        }
    }

    /** Blocks until no other consumer has the queue, and reads it. */
    public static MarkerQueue open(Connection broker, String service) throws IOException, InterruptedException {
        var queue = new MarkerQueue(ReconnectingConnection.channel(broker), name(service));
        try {
            queue.read();
            return queue;
        } catch (IOException | InterruptedException | RuntimeException e) {
            queue.close();
            throw e;
        }
    }

    /**
     * Only a message that comes back proves the end, because a queue without a leader reports that it is empty. It must
     * be sent after the first delivery: until then, the consumer before this one may still add a marker.
     */
    private void read() throws IOException, InterruptedException {
        var arrived = new LinkedBlockingQueue<Delivery>();
        channel.confirmSelect();
        var subscription = new Subscription(channel, name, 1_000, Map.of(), arrived::add);
        UUID end = null;
        long began = System.nanoTime();
        while (System.nanoTime() - began < TIMEOUT.toNanos()) {
            Delivery next = arrived.poll(NEXT_PROBE.toMillis(), TimeUnit.MILLISECONDS);
            if (next == null) {
                subscription.requireAlive();
                if (end == null) {
                    // The queue may be empty.
                    publish(properties(PROBE, UUID.randomUUID()), new byte[0]);
                }
                continue;
            }
            if (end == null) {
                end = UUID.randomUUID();
                publish(properties(PROBE, end), new byte[0]);
            }
            if (MARKER.equals(next.properties().getType())) {
                markers.add(next);
            } else {
                next.acknowledge();
                if (end.toString().equals(next.properties().getMessageId())) {
                    return;
                }
            }
        }
        throw new IOException("queue %s is unavailable, or another consumer holds it".formatted(name));
    }

    /** Returns the newest marker, or empty if the queue has none. */
    public Optional<Marker> marker() {
        return markers.isEmpty() ? Optional.empty() : Optional.of(Marker.of(markers.getLast()));
    }

    void replace(Marker marker) throws IOException, InterruptedException {
        var headers = Map.<String, Object>of(
                Marker.JOURNAL_SINCE, marker.journalSince().toEpochMilli());
        publish(
                properties(MARKER, marker.id())
                        .correlationId(marker.broker().toString())
                        .headers(headers),
                marker.body());
        markers.forEach(Delivery::acknowledge);
    }

    private static BasicProperties.Builder properties(String type, UUID id) {
        return MessageProperties.MINIMAL_PERSISTENT_BASIC.builder().type(type).messageId(id.toString());
    }

    private void publish(BasicProperties.Builder properties, byte[] body) throws IOException, InterruptedException {
        channel.basicPublish(name, "", properties.build(), body);
        try {
            if (!channel.waitForConfirms(TIMEOUT.toMillis())) {
                throw new IOException("queue %s has refused a message".formatted(name));
            }
        } catch (TimeoutException e) {
            throw new IOException("queue %s has not confirmed a message".formatted(name), e);
        }
    }

    @Override
    public void close() {
        ReconnectingConnection.abort(channel);
    }
}
