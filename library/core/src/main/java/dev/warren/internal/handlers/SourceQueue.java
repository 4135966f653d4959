package dev.warren.internal.handlers;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.internal.amqp.Bindings;
import dev.warren.internal.amqp.DeclareResult;
import dev.warren.internal.amqp.QueueReader;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.consume.Deliveries;
import dev.warren.internal.events.PlainMessages;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Routes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A queue with plain JSON from other publishers. Thread-safe. */
final class SourceQueue implements QueueReader.Upkeep {
    private static final Logger log = LoggerFactory.getLogger(SourceQueue.class);

    private final String name;
    private final ReconnectingConnection link;
    private final Bindings topology;
    private final Deliveries deliveries;
    /** Empty for a queue that is not Warren's own. */
    private final List<Participant.Binding> bindings;

    private final Routes.@Nullable Temporary temporary;
    private final TrialDeclaration trial;
    private final List<Channel> channels = new CopyOnWriteArrayList<>();
    private volatile boolean wasConsumed;

    SourceQueue(String name, ReconnectingConnection link, Bindings topology, Deliveries deliveries) {
        this.name = name;
        this.link = link;
        this.topology = topology;
        this.deliveries = deliveries;
        Routes routes = deliveries.context().service().routes();
        trial = new TrialDeclaration(link, name);
        bindings = routes.bindings(name);
        var reserved = routes.reserved().get(name);
        temporary = reserved == null ? null : reserved.temporary();
    }

    /** @param queue the service's queue, or that of the handler for which this one is reserved */
    QueueReader newReader(int prefetch, String queue) {
        return new QueueReader(
                link, name, prefetch, this, it -> deliveries.receive(queue, PlainMessages.from(name, it)));
    }

    @Override
    public void verify(Connection connection) throws IOException {
        if (temporary != null) {
            declare(connection, temporary);
        } else if (isMissing(connection)) {
            if (bindings.isEmpty()) {
                throw new IOException(missing("queue", name));
            }
            topology.verify(connection);
        }
        topology.startsConsuming(name);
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
        topology.requireSameQueue(name);
        for (var binding : bindings) {
            channel.queueBind(name, binding.exchange(), binding.routingKey());
        }
    }

    /** A pause leaves its channel open. Closing it during a call would repeat that call for a message without an id. */
    @Override
    public void consuming(Channel channel, String queue) {
        wasConsumed = true;
        for (Channel earlier : channels) {
            if (!earlier.isOpen() || deliveries.gate().unacknowledged(earlier) == 0) {
                channels.remove(earlier);
                ReconnectingConnection.abort(earlier);
            }
        }
        channels.add(channel);
    }

    @Override
    public Duration interval() {
        return topology.interval();
    }
}
