package dev.warren.system.e2e;

import dev.warren.system.http.Edge;
import dev.warren.system.http.Edge.Answer;
import dev.warren.system.load.Load;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends idempotent requests through one gateway at an even rate, and records each unexpected response.
 */
final class Visitors implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    /** Of so many requests, one places an order. */
    private static final int ORDERS = 10;

    /** For each service, so that no instance is cold when the pace is set. */
    private static final int WARM_UP = 100;

    /**
     * More than a frozen instance holds up. Without a limit, a machine that is too slow for the rate queues requests
     * until they time out, whether or not an instance fails.
     */
    private static final int MAX_IN_FLIGHT = 50;

    private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
    private final Edge edge;
    private final Load load;
    private final Collection<String> services;
    private final List<String> paths = new ArrayList<>();
    private final AtomicLong ordersLeft = new AtomicLong();
    private final AtomicLong asked = new AtomicLong();
    private final Queue<Failure> failures = new ConcurrentLinkedQueue<>();
    private final Queue<String> accepted = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService pace = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** A request whose answer was lost or wrong. */
    record Failure(Instant askedAt, Instant at, String request, String why) {

        boolean wasUnderWay(Instant moment) {
            return !askedAt.isAfter(moment) && !at.isBefore(moment);
        }
    }

    /** @param services those whose resources are read */
    Visitors(Edge edge, Collection<String> services) throws IOException {
        this.services = services;
        this.edge = edge.within(PATIENCE);
        this.load = new Load(this.edge);
    }

    /**
     * Places an order for each user, and asks some hundred times, one after the other; then so many requests a second are
     * made until the visitors are closed.
     */
    void visit(int perSecond) throws Exception {
        for (String user : load.users()) {
            String order = load.place();
            accepted.add(order);
            var pathByService = Map.of(
                    "user-service", "/users/" + user,
                    "order-service", "/orders/" + order,
                    "payment-service", "/payments?orderId=" + order,
                    "notification-service", "/notifications?orderId=" + order);
            services.stream().map(pathByService::get).forEach(paths::add);
        }
        for (int n = 0; n < WARM_UP * services.size(); n++) {
            ask();
        }
        pace.scheduleAtFixedRate(this::askWithinLimit, 0, 1_000_000 / perSecond, TimeUnit.MICROSECONDS);
    }

    /** After this many further orders, the visitors only read. */
    void allowOrders(int orders) {
        ordersLeft.set(orders);
    }

    private void askWithinLimit() {
        if (inFlight.tryAcquire()) {
            threads.execute(() -> {
                try {
                    ask();
                } finally {
                    inFlight.release();
                }
            });
        }
    }

    private void ask() {
        long n = asked.getAndIncrement();
        boolean places = n % ORDERS == 0 && ordersLeft.getAndDecrement() > 0;
        String path = paths.get((int) (n % paths.size()));
        String request = places ? "POST /orders" : "GET " + path;
        Instant askedAt = Instant.now();
        try {
            Answer answer = places ? load.tryToPlace() : edge.get(path);
            if (answer.status() != (places ? 202 : 200)) {
                failures.add(new Failure(askedAt, Instant.now(), request, answer.status() + " " + answer.body()));
            } else if (places) {
                accepted.add(answer.body().get("id").asText());
            }
        } catch (IOException e) {
            failures.add(new Failure(askedAt, Instant.now(), request, e.toString()));
        }
    }

    int serviceCount() {
        return services.size();
    }

    /** How many requests were made so far. */
    long asked() {
        return asked.get();
    }

    List<Failure> failures() {
        return List.copyOf(failures);
    }

    /** The orders that were accepted. */
    List<String> accepted() {
        return List.copyOf(accepted);
    }

    /** Asks nothing more, and blocks until everything is answered. */
    @Override
    public void close() {
        pace.shutdownNow();
        threads.close();
    }
}
