package dev.warren.internal.handlers;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.internal.amqp.DeclareResult;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.QueueReader;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.events.PlainMessages;
import dev.warren.internal.support.Routes;
import dev.warren.messaging.Participant;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A queue with plain JSON from other publishers. Thread-safe. */
final class SourceQueue implements QueueReader.Upkeep {
    private static final Logger log = LoggerFactory.getLogger(SourceQueue.class);

    private final String name;
    private final HandlerQueues.Broker broker;
    /** Empty for a queue that is not Warren's own. */
    private final List<Participant.Binding> bindings;

    private final Routes.@Nullable Temporary temporary;
    private final TrialDeclaration trial;
    private final List<Channel> channels = new CopyOnWriteArrayList<>();
    private volatile boolean wasConsumed;

    SourceQueue(String name, Routes routes, HandlerQueues.Broker broker) {
        this.name = name;
        this.broker = broker;
        trial = new TrialDeclaration(broker.link(), name);
        bindings = routes.bindings(name);
        var reserved = routes.reserved().get(name);
        temporary = reserved == null ? null : reserved.temporary();
    }

    QueueReader newListener(int prefetch, Consumer<Delivery> receiver) {
        return new QueueReader(
                broker.link(), name, prefetch, this, it -> receiver.accept(PlainMessages.from(name, it)));
    }

    @Override
    public void verify(Connection connection) throws IOException {
        if (temporary != null) {
            declare(connection, temporary);
        } else if (isMissing(connection)) {
            if (bindings.isEmpty()) {
                throw new IOException(missing("queue", name));
            }
            broker.bindings().verify(connection);
        }
        broker.bindings().startsConsuming(name);
        for (var binding : bindings) {
            if (DeclareResult.ofExchange(connection, binding.exchange()).outcome() == DeclareResult.Outcome.MISSING) {
                throw new IOException(missing("exchange", binding.exchange()));
            }
        }
    }

    private void declare(Connection connection, Routes.Temporary declaration) throws IOException {
        if (wasConsumed && isMissing(connection)) {
            wasConsumed = false;
            log.warn(
                    "The temporary queue {} was deleted with its consumer, and is declared again. The messages of that"
                            + " period are lost. Use a durable queue if the listener needs all of them",
                    name);
        }
        trial.requireAccepted(connection, declaration);
        Channel channel = ReconnectingConnection.channel(connection);
        try {
            declaration.declare(channel);
            declaration.bind(channel);
        } finally {
            ReconnectingConnection.abort(channel);
        }
    }

    private boolean isMissing(Connection connection) throws IOException {
        return DeclareResult.ofQueue(connection, name).outcome() == DeclareResult.Outcome.MISSING;
    }

    private static String missing(String kind, String name) {
        return "%s %s does not exist. Warren does not declare it; create it, or correct the name in consumes(…) or queues"
                .formatted(kind, name);
    }

    @Override
    public void restore(Channel channel) throws IOException {
        broker.bindings().requireSameQueue(name);
        for (var binding : bindings) {
            channel.queueBind(name, binding.exchange(), binding.routingKey());
        }
    }

    /** A pause leaves its channel open. Closing it during a call would repeat that call for a message without an id. */
    @Override
    public void hears(Channel channel, String queue) {
        wasConsumed = true;
        for (Channel earlier : channels) {
            if (!earlier.isOpen() || broker.gate().unacknowledged(earlier) == 0) {
                channels.remove(earlier);
                ReconnectingConnection.abort(earlier);
            }
        }
        channels.add(channel);
    }

    @Override
    public Duration interval() {
        return broker.bindings().interval();
    }
}
