package dev.warren.internal.health;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.support.Waits;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the queues that have messages but no consumer, among those that the service has ever consumed or that the
 * application declares. {@link ProgressMonitor} covers the queues of this instance. Thread-safe.
 */
public final class UnconsumedQueues implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(UnconsumedQueues.class);

    /** The checks in half a threshold. It takes that long to learn of a queue, and as long again to report it. */
    private static final int CHECKS = 4;

    private static final String REMEDY = "Start an instance that consumes it, or move its messages and delete it";

    private record Waiting(long messages, int checks) {}

    private final KnownQueues known;
    private final UnaryOperator<String> retries;
    private final ReconnectingConnection link;
    private final Duration interval;
    private final Set<String> ofApplication = ConcurrentHashMap.newKeySet();
    private final Map<String, Waiting> waiting = new ConcurrentSkipListMap<>();
    private final CompletableFuture<Void> closing = new CompletableFuture<>();
    /** Not checked until the next refresh, because the broker logs each refusal. */
    private final Set<String> refused = new HashSet<>();

    private List<String> recorded = List.of();
    private boolean hasDiscovered;

    /**
     * @param threshold the time within which a queue is reported
     * @param retries returns a sentence about the retries that wait for a queue
     */
    public UnconsumedQueues(
            KnownQueues known, ReconnectingConnection link, Duration threshold, UnaryOperator<String> retries) {
        this.retries = retries;
        this.known = known;
        this.link = link;
        interval = threshold.dividedBy(2 * CHECKS);
    }

    public void add(Collection<String> queues) {
        ofApplication.addAll(queues);
    }

    /** To be called once the tables exist. */
    public void start() {
        Waits.thread("unconsumed-queues", closing::isDone, this::run).start();
    }

    private void run() throws InterruptedException {
        long round = 0;
        do {
            if (round++ % CHECKS == 0) {
                refresh();
            }
            var queues = new HashSet<>(recorded);
            queues.addAll(ofApplication);
            queues.add(known.service().queue());
            queues.removeAll(known.consumed());
            queues.removeAll(refused);
            waiting.keySet().retainAll(queues);
            link.current().ifPresentOrElse(it -> queues.forEach(queue -> check(it, queue)), waiting::clear);
        } while (!Waits.happens(closing, interval));
    }

    private void refresh() throws InterruptedException {
        refused.clear();
        try {
            recorded = known.exchange();
            if (!hasDiscovered) {
                known.discover();
                hasDiscovered = true;
            }
        } catch (IOException | SQLException | RuntimeException e) {
            // Health reports an unavailable database or management API under their own keys.
            log.debug("Could not read the service's queues, which is retried: {}", e.toString());
        }
    }

    private void check(Connection connection, String queue) {
        try {
            Channel channel = ReconnectingConnection.channel(connection);
            try {
                var state = channel.queueDeclarePassive(queue);
                observe(queue, state.getConsumerCount() == 0 ? state.getMessageCount() : 0);
            } catch (IOException e) {
                refused.add(queue);
                waiting.remove(queue);
                // A queue whose node is down is not found either, but with another text.
                if (!recorded.contains(queue) || !BrokerFailures.reply(e).contains("no queue")) {
                    throw e;
                }
                known.forget(queue);
            } finally {
                ReconnectingConnection.abort(channel);
            }
        } catch (IOException | SQLException | ShutdownSignalException e) {
            log.debug("Could not check whether queue {} has a consumer: {}", queue, e.toString());
        }
    }

    private void observe(String queue, long messages) {
        if (messages == 0) {
            waiting.remove(queue);
            return;
        }
        var now = waiting.merge(queue, new Waiting(messages, 0), (it, first) -> new Waiting(messages, it.checks() + 1));
        // Without reminders, because a parking queue is meant to have no consumer.
        if (now.checks() == CHECKS) {
            log.warn("Queue {} has {} messages and no consumer. {}{}", queue, messages, REMEDY, retries.apply(queue));
        }
    }

    /** Adds the key {@code unconsumed} if there is something to report. Never blocks. */
    public void describe(Map<String, Object> health) {
        String queues = waiting.entrySet().stream()
                .filter(it -> it.getValue().checks() >= CHECKS)
                .map(it -> "queue " + it.getKey() + " has " + it.getValue().messages() + " messages and no consumer")
                .collect(Collectors.joining("; "));
        if (!queues.isEmpty()) {
            health.put("unconsumed", queues + ". " + REMEDY);
        }
    }

    @Override
    public void close() {
        closing.complete(null);
    }
}
