package dev.warren.system.heartbeats;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.ExclusiveQueue;
import dev.warren.internal.amqp.QueueReader;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.UnreadableMessageException;
import dev.warren.internal.requests.RegistryContract;
import dev.warren.internal.requests.RegistryEvent;
import dev.warren.internal.support.Participant;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;

/** Consumes the registry's messages from a temporary queue, and reconnects after an outage. It publishes nothing. */
public final class HeartbeatTap implements AutoCloseable {

    private static final String NAME = "warren-watch";

    /** A terminal that is suspended must not fill the broker. */
    private static final int LONGEST_QUEUE = 1_000;

    private final EventMessages<RegistryEvent> messages =
            new EventMessages<>(new Participant(NAME, "registry", RegistryEvent.types()), new RegistryContract());
    private final ExclusiveQueue queue = new ExclusiveQueue(
            "Watching heartbeats", Definitions.REGISTRY, name -> "", Map.of("x-max-length", LONGEST_QUEUE));
    private final HeartbeatLines lines;
    private final ReconnectingConnection connection;
    private final QueueReader reader;

    /** @param broker called for each connection, because a restarted broker can have another port */
    public HeartbeatTap(Supplier<ConnectionFactory> broker, HeartbeatLines lines) {
        this.lines = lines;
        this.connection = new ReconnectingConnection(NAME, name -> {
            ConnectionFactory factory = broker.get().clone();
            factory.setAutomaticRecoveryEnabled(false);
            return factory.newConnection(name);
        });
        this.reader =
                new QueueReader(connection, Definitions.REGISTRY + "." + NAME, 0, new Subscription(), this::receive);
    }

    /** Connects in the background. Failures are logged and retried. */
    public void start() {
        connection.start();
        reader.start();
    }

    private void receive(Delivery delivery) {
        try {
            Object event = messages.read(delivery.properties(), delivery.body()).event();
            lines.received((RegistryEvent) event, Instant.now());
        } catch (UnreadableMessageException e) {
            lines.unreadable(String.valueOf(e.getMessage()), Instant.now());
        }
    }

    private final class Subscription implements QueueReader.Upkeep {

        @Override
        public String queue(String name, Channel channel) throws IOException {
            return queue.declare(name, channel);
        }

        @Override
        public Duration interval() {
            return HeartbeatLines.CHECK_INTERVAL;
        }

        @Override
        public void restore(Channel channel) {
            lines.check(Instant.now());
        }
    }

    @Override
    public void close() {
        reader.stop();
        queue.close();
        connection.close();
    }
}
