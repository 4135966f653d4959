package dev.warren.messaging.handlers;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.messaging.Participant;
import dev.warren.messaging.Routes;
import dev.warren.messaging.broker.Bindings;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.Listener;
import dev.warren.messaging.broker.Sight;
import dev.warren.messaging.events.PlainMessages;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Consumes the queues with plain JSON from other publishers, as if they were the service's queue. Thread-safe. */
final class SourceQueues {

    private final List<Listener> listeners;
    private final Listener.Gate gate;
    private boolean closed;

    SourceQueues(Routes routes, HandlerQueues.Broker broker, Consumer<Delivery> receiver) {
        gate = broker.gate();
        listeners = routes.queues().stream()
                .map(queue -> new Listener(
                        broker.link(),
                        queue,
                        broker.prefetch(),
                        new SourceUpkeep(queue, routes.bindings(queue), broker.bindings()),
                        delivery -> receiver.accept(PlainMessages.from(queue, delivery))))
                .toList();
    }

    /** @param bindings empty for a queue that is not Warren's own */
    private record SourceUpkeep(String queue, List<Participant.Binding> bindings, Bindings topology)
            implements Listener.Upkeep {

        @Override
        public void verify(Connection connection) throws IOException {
            if (Sight.ofQueue(connection, queue).outcome() == Sight.Outcome.MISSING) {
                if (bindings.isEmpty()) {
                    throw new IOException(missing("queue", queue));
                }
                topology.verify(connection);
            }
            topology.startsConsuming(queue);
            for (var binding : bindings) {
                if (Sight.ofExchange(connection, binding.exchange()).outcome() == Sight.Outcome.MISSING) {
                    throw new IOException(missing("exchange", binding.exchange()));
                }
            }
        }

        private static String missing(String kind, String name) {
            return "%s %s does not exist. Warren does not declare it; create it, or correct the name in consumes(…)"
                    .formatted(kind, name);
        }

        @Override
        public void restore(Channel channel) throws IOException {
            topology.requireSameQueue(queue);
            for (var binding : bindings) {
                channel.queueBind(queue, binding.exchange(), binding.routingKey());
            }
        }

        @Override
        public Duration interval() {
            return topology.interval();
        }
    }

    synchronized void start() {
        if (!closed) {
            listeners.forEach(it -> it.start(gate));
        }
    }

    @Nullable
    String problem() {
        return listeners.stream()
                .map(Listener::trouble)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Cancels the consumers without waiting. Their channels stay open for acknowledgements. */
    synchronized void close() {
        closed = true;
        listeners.forEach(Listener::stop);
    }
}
