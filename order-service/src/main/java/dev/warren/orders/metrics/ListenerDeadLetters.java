package dev.warren.orders.metrics;

import dev.warren.edge.beans.BrokerAccess;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.context.annotation.Context;
import io.micronaut.scheduling.annotation.Scheduled;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the dead letters of other teams' listeners. The service has no permission on their queues, but the management
 * API shows it the number of messages in each.
 */
@Context
final class ListenerDeadLetters {

    private static final String SUFFIX = ".listener.dead";
    private static final Logger log = LoggerFactory.getLogger(ListenerDeadLetters.class);

    private final BrokerAccess broker;
    private final MeterRegistry meters;
    private final Set<String> registered = ConcurrentHashMap.newKeySet();
    private volatile boolean isFailing;
    private volatile Map<String, Long> counts = Map.of();

    ListenerDeadLetters(BrokerAccess broker, MeterRegistry meters) {
        this.broker = broker;
        this.meters = meters;
    }

    /** Keeps the last numbers while the broker does not answer, so that an alert does not end without a redrive. */
    @Scheduled(initialDelay = "10s", fixedDelay = "10s")
    void count() throws InterruptedException {
        try {
            counts = broker.queueLengths(SUFFIX);
            for (String listener : counts.keySet()) {
                if (registered.add(listener)) {
                    register(listener);
                }
            }
            isFailing = false;
        } catch (IOException e) {
            if (!isFailing) {
                log.warn("Cannot count the dead letters of listeners, and will retry: {}", e.getMessage());
            }
            isFailing = true;
        }
    }

    /** A removed listener's gauge stays at 0. */
    private void register(String listener) {
        Gauge.builder("warren.listener.dead.letters", () -> counts.getOrDefault(listener, 0L))
                .description("Number of messages in the dead-letter queue of a listener")
                .tag("listener", listener)
                .register(meters);
    }
}
