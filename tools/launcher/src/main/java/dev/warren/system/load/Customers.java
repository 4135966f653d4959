package dev.warren.system.load;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.Await;
import dev.warren.system.check.Call;
import dev.warren.system.check.ClientHistory;
import dev.warren.system.http.Edge;
import dev.warren.system.http.Edge.Answer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * Generates orders at a constant rate that failures do not slow down, and records every call. Each customer places one
 * order with an idempotency key, and then cancels or reads it. A request with an unknown outcome is retried with the
 * same key. Thread-safe.
 */
public final class Customers {

    private static final Duration AGAIN = Duration.ofMillis(500);

    private final Edge orders;
    private final ClientHistory history;
    private final List<String> users;
    private final IntFunction<Wish> wishes;
    private final Duration timeout;
    private final Map<Integer, UUID> placed = new ConcurrentHashMap<>();
    /** The requests whose outcome is still unknown, by the number of the customer. */
    private final Map<Integer, Asked> unanswered = new ConcurrentHashMap<>();

    private final Queue<String> refused = new ConcurrentLinkedQueue<>();

    private record Asked(String path, Object body, Map<String, String> headers, Call.Request request) {}

    private interface Exchange {
        Answer ask() throws IOException;
    }

    /**
     * What one customer does.
     *
     * @param user the index of the user
     * @param cancelAfterMillis when the order is cancelled, counted from its acceptance; negative if it is not
     */
    public record Wish(int user, Cart cart, String paymentMethod, long cancelAfterMillis) {

        private static final int LATEST_CANCELLATION_MILLIS = 3_000;

        /** Returns a mix of all cases, as a pure function of the seed and the customer's number. */
        public static Wish of(long seed, int n, int users) {
            var random = new Random(seed * 1_000_003 + n);
            int user = random.nextInt(users);
            int quantity = random.nextInt(1, 4);
            String method = method(random.nextInt(100));
            long cancel = random.nextInt(100) < 10 ? random.nextInt(LATEST_CANCELLATION_MILLIS) : -1;
            Cart cart = random.nextBoolean() ? Cart.mixed(n, random) : Cart.plain(n, quantity);
            return new Wish(user, cart, method, cancel);
        }

        private static String method(int percent) {
            if (percent < 82) {
                return "pm_card_visa";
            }
            if (percent < 87) {
                return "pm_card_declined";
            }
            if (percent < 92) {
                return "pm_card_flaky";
            }
            return percent < 96 ? "pm_card_lost_reply" : "pm_card_slow";
        }
    }

    /** @param timeout for how long each asks again at once; zero for those who leave that to {@link #retryUnknown} */
    public Customers(
            Edge orders, ClientHistory history, List<String> users, IntFunction<Wish> wishes, Duration timeout) {
        this.orders = orders;
        this.history = history;
        this.users = users;
        this.wishes = wishes;
        this.timeout = timeout;
    }

    /** Registers users with ample credit, then users whose credit soon runs out, and returns their ids. */
    public static List<String> register(Edge users, int rich, int poor) throws IOException {
        var ids = new ArrayList<String>();
        for (int i = 0; i < rich + poor; i++) {
            var body =
                    Orders.user("Customer " + i, "customer" + i + "@example.com", i < rich ? "100000000.00" : "100.00");
            ids.add(users.post("/users", body).expect(201).get("id").asText());
        }
        return ids;
    }

    /** How many orders were accepted so far. */
    public int accepted() {
        return placed.size();
    }

    /** Returns a description of each refused request. */
    public List<String> refused() {
        return List.copyOf(refused);
    }

    /**
     * Starts one customer in each interval, and blocks until the last has finished.
     *
     * @param inside the limit of concurrent customers; one who would exceed it is skipped
     */
    public void shop(int from, IntPredicate comes, Duration interval, int inside) {
        var places = new Semaphore(inside);
        long start = System.nanoTime();
        // Closing waits for all customers.
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int n = from; comes.test(n); n++) {
                int customer = n;
                if (places.tryAcquire()) {
                    Wish wish = wishes.apply(n);
                    threads.execute(() -> {
                        try {
                            visit(customer, wish);
                        } finally {
                            places.release();
                        }
                    });
                }
                LockSupport.parkNanos(start + interval.toNanos() * (n + 1 - from) - System.nanoTime());
            }
        }
    }

    private void visit(int n, Wish wish) {
        String user = users.get(wish.user());
        insist(
                n,
                new Asked(
                        "/orders",
                        wish.cart().order(user, wish.paymentMethod()),
                        Map.of("Idempotency-Key", client(n)),
                        new Call.Place(
                                UUID.fromString(user), client(n), wish.cart().total())));
        UUID order = placed.get(n);
        if (order != null && wish.cancelAfterMillis() >= 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(wish.cancelAfterMillis()));
            insist(n, new Asked("/orders/" + order + "/cancel", Map.of(), Map.of(), new Call.Cancel(order)));
        } else if (order != null) {
            look(n, order);
        }
    }

    private void insist(int n, Asked asked) {
        unanswered.put(n, asked);
        Await.until(timeout, AGAIN, () -> ask(n, asked));
    }

    /**
     * Retries every request with an unknown outcome until it has a response. The checker reports those that get none.
     */
    public void retryUnknown(Duration atMost) {
        Await.until(atMost, () -> {
            unanswered.forEach(this::ask);
            return unanswered.isEmpty();
        });
    }

    /** Reads every customer's order once more. */
    public void readAgain() {
        try (var threads = Executors.newFixedThreadPool(8)) {
            placed.forEach((n, order) -> threads.execute(() -> look(n, order)));
        }
    }

    private void look(int n, UUID order) {
        answer(n, new Call.Look(order), () -> orders.get("/orders/" + order));
    }

    /** Returns whether the outcome is now known. */
    private boolean ask(int n, Asked asked) {
        var answer = answer(n, asked.request(), () -> orders.post(asked.path(), asked.body(), asked.headers()));
        answer.ifPresent(it -> {
            if (it.status() != 202) {
                refused.add("%s, %s: response %s %s".formatted(client(n), asked.path(), it.status(), it.body()));
            } else if (asked.request() instanceof Call.Place) {
                placed.put(n, UUID.fromString(it.body().get("id").asText()));
            }
            unanswered.remove(n);
        });
        return answer.isPresent();
    }

    /** Sends one request and records it. Returns empty if its outcome is unknown. */
    private Optional<Answer> answer(int n, Call.Request request, Exchange asking) {
        long call = history.invoke(client(n), request);
        try {
            Answer answer = asking.ask();
            if (answer.status() >= 500) {
                history.unknown(call, "HTTP status " + answer.status());
                return Optional.empty();
            }
            if (answer.status() >= 300) {
                history.fail(call, answer.status());
            } else {
                JsonNode order = answer.body();
                history.ok(
                        call,
                        UUID.fromString(order.get("id").asText()),
                        order.get("status").asText(),
                        order.get("settled").asBoolean());
            }
            return Optional.of(answer);
        } catch (IOException e) {
            history.unknown(call, e.toString());
            return Optional.empty();
        }
    }

    private static String client(int n) {
        return "customer-" + n;
    }
}
