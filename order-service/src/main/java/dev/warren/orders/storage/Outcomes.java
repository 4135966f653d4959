package dev.warren.orders.storage;

import dev.warren.edge.discovery.LiveInstances;
import dev.warren.events.OrderId;
import dev.warren.orders.saga.Order;
import io.micronaut.runtime.graceful.GracefulShutdownCapable;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets requests wait for the outcomes of orders. An outcome that this instance commits ends the wait at once. For those
 * of other instances, one thread polls the database while any request waits. Thread-safe.
 */
@Singleton
public final class Outcomes implements GracefulShutdownCapable {

    private static final Logger log = LoggerFactory.getLogger(Outcomes.class);
    private static final int MOST_WAITERS = 2_000;

    /** Each waiter holds its order in the heap, and a poll can read them all again. */
    private static final int MOST_LINES = 10_000;

    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(10);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(250);

    /** A pause is this many times as long as the last poll, so that many waiters cannot load the database. */
    private static final int PAUSE_FACTOR = 5;

    private static final class Waiter {
        /** Completes with the outcome, or with null if the wait ends without one. */
        final CompletableFuture<@Nullable Order> end = new CompletableFuture<>();

        final int lines;
        volatile Order latest;

        Waiter(Order order) {
            lines = order.purchase().lines().size();
            latest = order;
        }

        void advance(Order order) {
            latest = order;
            if (hasOutcome(order)) {
                end.complete(order);
            }
        }
    }

    private final Orders orders;
    private final LiveInstances instances;
    private final Map<OrderId, List<Waiter>> waiters = new HashMap<>();
    private int count;
    private int lines;
    private boolean isPolling;
    private boolean isStopping;

    public Outcomes(Orders orders, LiveInstances instances) {
        this.orders = orders;
        this.instances = instances;
    }

    /**
     * Waits without blocking until the order is confirmed, is cancelled, or waits for its customer or bank. The wait
     * ends at once if there are too many waiters or their orders have too many lines, and at shutdown.
     *
     * @return completes with the last known state, and never fails
     */
    public CompletableFuture<Order> await(Order order, Duration timeout) {
        var waiter = new Waiter(order);
        if (!timeout.isPositive() || hasOutcome(order) || !add(waiter)) {
            return CompletableFuture.completedFuture(order);
        }
        return waiter.end
                .completeOnTimeout(null, timeout.toNanos(), TimeUnit.NANOSECONDS)
                .thenApply(outcome -> {
                    remove(waiter);
                    return outcome == null ? waiter.latest : outcome;
                });
    }

    /** Passes a state that is committed to the requests that wait for its order. Never blocks. */
    public void committed(Order order) {
        waitersOf(order.id()).forEach(it -> it.advance(order));
    }

    private synchronized List<Waiter> waitersOf(OrderId order) {
        return List.copyOf(waiters.getOrDefault(order, List.of()));
    }

    private List<Waiter> all() {
        return waiters.values().stream().flatMap(List::stream).toList();
    }

    private static boolean hasOutcome(Order order) {
        return !order.status().isOpen() || (order instanceof Order.AwaitingPayment it && it.delay() != null);
    }

    private synchronized boolean add(Waiter waiter) {
        if (isStopping || count >= MOST_WAITERS || lines + waiter.lines > MOST_LINES) {
            return false;
        }
        waiters.computeIfAbsent(waiter.latest.id(), id -> new ArrayList<>()).add(waiter);
        count++;
        lines += waiter.lines;
        if (!isPolling) {
            isPolling = true;
            Thread.ofVirtual().name("order-outcomes").start(this::pollWhileAwaited);
        }
        return true;
    }

    private synchronized void remove(Waiter waiter) {
        waiters.computeIfPresent(waiter.latest.id(), (id, same) -> same.remove(waiter) && same.isEmpty() ? null : same);
        count--;
        lines -= waiter.lines;
    }

    /** An empty result ends the polling thread. */
    private synchronized List<Waiter> nextPoll() {
        isPolling = !waiters.isEmpty();
        return all();
    }

    private void pollWhileAwaited() {
        long pause = 0;
        while (true) {
            // A single instance still polls, because it learns of a new one late.
            Duration shortest = instances.of("order-service").size() > 1 ? SHORTEST_PAUSE : LONGEST_PAUSE;
            LockSupport.parkNanos(Math.clamp(pause, shortest.toNanos(), LONGEST_PAUSE.toNanos()));
            List<Waiter> waiting = nextPoll();
            if (waiting.isEmpty()) {
                return;
            }
            long began = System.nanoTime();
            try {
                poll(waiting);
                pause = PAUSE_FACTOR * (System.nanoTime() - began);
            } catch (SQLException | RuntimeException e) {
                // The health check reports an outage. The orders are stored, so their requests must not fail.
                log.debug("Could not read the awaited orders: {}", e.toString());
                pause = LONGEST_PAUSE.toNanos();
            }
        }
    }

    private void poll(List<Waiter> waiting) throws SQLException {
        Map<UUID, Long> sequences = new HashMap<>();
        waiting.forEach(it ->
                sequences.merge(it.latest.id().value(), it.latest.progress().sequence(), Math::min));
        orders.advanced(sequences).forEach(this::committed);
    }

    @Override
    public CompletionStage<?> shutdownGracefully() {
        close();
        return CompletableFuture.completedFuture(null);
    }

    @PreDestroy
    void close() {
        List<Waiter> waiting;
        synchronized (this) {
            isStopping = true;
            waiting = all();
        }
        waiting.forEach(it -> it.end.complete(null));
    }
}
