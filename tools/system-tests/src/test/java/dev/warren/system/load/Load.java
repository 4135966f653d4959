package dev.warren.system.load;

import static org.awaitility.Awaitility.await;

import dev.warren.system.http.Edge;
import dev.warren.system.http.Edge.Answer;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * The orders of the tests. Each carries an idempotency key, and an answer that was lost or unavailable is asked for again with the same key, as a
 * careful client does. Thread-safe.
 */
public final class Load {

    private static final int USERS = 10;

    /** Half of the shortest Retry-After, which keeps tests short; two minutes in all, longer than any restart takes. */
    private static final Retry RETRY = Retry.of(
            "order",
            RetryConfig.<Answer>custom()
                    .maxAttempts(240)
                    .waitDuration(Duration.ofMillis(500))
                    .retryExceptions(IOException.class)
                    .retryOnResult(answer -> answer.status() > 500)
                    .build());

    private final Edge edge;
    private final List<String> users;
    private final AtomicInteger next = new AtomicInteger();

    /** Registers the users for whom it orders, there too: any edge answers for the whole system. */
    public Load(Edge edge) throws IOException {
        this(edge, Customers.register(edge, USERS, 0));
    }

    private Load(Edge edge, List<String> users) {
        this.edge = edge;
        this.users = users;
    }

    /** The same users at another edge. */
    public Load through(Edge other) {
        return new Load(other, users);
    }

    public List<String> users() {
        return users;
    }

    /** Places an order, and blocks until it is accepted; returns its id. */
    public String place() throws Exception {
        var key = newKey();
        var body = nextOrder();
        return RETRY.executeCallable(() -> edge.post("/orders", body, key))
                .expect(202)
                .get("id")
                .asText();
    }

    /** The same, asked once, however it is answered. */
    public Answer tryToPlace() throws IOException {
        return edge.post("/orders", nextOrder(), newKey());
    }

    private Map<String, Object> nextOrder() {
        int n = next.getAndIncrement();
        return Orders.order(users.get(n % users.size()), "sku-" + n % 97, 1 + n % 3, "9.99", "pm_card_visa");
    }

    private static Map<String, String> newKey() {
        return Map.of("Idempotency-Key", UUID.randomUUID().toString());
    }

    /** Blocks until the last is accepted; returns their ids. */
    public List<String> place(int count, int clients) throws InterruptedException, ExecutionException {
        return begin(count, clients).all();
    }

    /** The same in the background. */
    public Clients begin(int count, int clients) {
        return new Clients(count, clients, Duration.ZERO);
    }

    /** Orders without an end; each client places one in an interval at most. */
    public Clients stream(int clients, Duration interval) {
        return new Clients(Integer.MAX_VALUE, clients, interval);
    }

    /** Each of them places its next order when its last was accepted. */
    public final class Clients implements AutoCloseable {

        private record Accepted(String id, long nanos) {}

        private final Queue<Accepted> accepted = new ConcurrentLinkedQueue<>();
        private final AtomicInteger left;
        private final List<FutureTask<Void>> clients;

        private Clients(int count, int clients, Duration interval) {
            this.left = new AtomicInteger(count);
            this.clients = IntStream.range(0, clients)
                    .mapToObj(n -> new FutureTask<>(
                            () -> order(interval.multipliedBy(n).dividedBy(clients), interval)))
                    .toList();
            this.clients.forEach(Thread::startVirtualThread);
        }

        private Void order(Duration first, Duration interval) throws Exception {
            LockSupport.parkNanos(first.toNanos());
            while (left.getAndDecrement() > 0) {
                long due = System.nanoTime() + interval.toNanos();
                accepted.add(new Accepted(place(), System.nanoTime()));
                LockSupport.parkNanos(due - System.nanoTime());
            }
            return null;
        }

        /** What was answered 202 a second, on average over the last seconds. */
        public double perSecond(Duration last) {
            long since = System.nanoTime() - last.toNanos();
            return accepted.stream().filter(it -> it.nanos() - since > 0).count() / (last.toMillis() / 1e3);
        }

        /** Blocks until so many are accepted. */
        public Clients awaitAccepted(int orders) {
            await().pollDelay(Duration.ofMillis(10))
                    .pollInterval(Duration.ofMillis(10))
                    .atMost(Eventually.SOON)
                    .until(accepted::size, now -> now >= orders);
            return this;
        }

        /** Blocks until the last is accepted; returns their ids. */
        public List<String> all() throws InterruptedException, ExecutionException {
            for (var client : clients) {
                client.get();
            }
            return accepted.stream().map(Accepted::id).toList();
        }

        /** The same, and no further one is begun. */
        public List<String> stop() throws InterruptedException, ExecutionException {
            left.set(0);
            return all();
        }

        @Override
        public void close() throws InterruptedException, ExecutionException {
            stop();
        }
    }
}
