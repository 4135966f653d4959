package dev.warren.internal.handlers;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.QueueReader;
import dev.warren.internal.support.Routes;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Consumes the source queues that are not reserved for one handler, as if they were the service's queue. Thread-safe. */
final class SourceQueues {

    private final List<QueueReader> listeners;
    private final QueueReader.Gate gate;
    private boolean closed;

    SourceQueues(Routes routes, HandlerQueues.Broker broker, Consumer<Delivery> receiver) {
        gate = broker.gate();
        listeners = routes.queues().stream()
                .filter(queue -> !routes.reserved().containsKey(queue))
                .map(queue -> new SourceQueue(queue, routes, broker).newListener(broker.prefetch(), receiver))
                .toList();
    }

    synchronized void start() {
        if (!closed) {
            listeners.forEach(it -> it.start(gate));
        }
    }

    @Nullable
    String problem() {
        return listeners.stream()
                .map(QueueReader::trouble)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Cancels the consumers without waiting. Their channels stay open for acknowledgements. */
    synchronized void close() {
        closed = true;
        listeners.forEach(QueueReader::stop);
    }
}
