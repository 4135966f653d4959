package dev.warren.system.load;

import dev.warren.system.load.Edge.Answer;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/**
 * A closed-loop load: a number of clients, each of which places its next order when its last was accepted.
 *
 * <p>Every order carries an idempotency key, and an answer that was lost or unavailable is asked for again with the same key, as a careful client does.
 */
public final class Load {

    private static final int USERS = 50;

    /** Half of the shortest Retry-After, which keeps tests short; two minutes in all, longer than any restart takes. */
    private final Retry retry = Retry.of(
            "order",
            RetryConfig.<Answer>custom()
                    .maxAttempts(240)
                    .waitDuration(Duration.ofMillis(500))
                    .retryExceptions(IOException.class)
                    .retryOnResult(answer -> answer.status() > 500)
                    .build());

    private final Edge orders;
    private final Edge users;

    public Load(Edge orders, Edge users) {
        this.orders = orders;
        this.users = users;
    }

    /** @param ids the accepted orders, in no order */
    public record Placed(List<String> ids) {}

    /** Registers the users that orders are placed for. */
    public List<String> registerUsers() throws IOException {
        return Customers.register(users, USERS, 0);
    }

    /** Places orders; blocks until the last is accepted. */
    public Placed place(int count, int clients, List<String> userIds, IntConsumer progress)
            throws InterruptedException, ExecutionException {
        var next = new AtomicInteger();
        var accepted = Collections.synchronizedList(new ArrayList<String>());
        Callable<Void> client = () -> {
            for (int n = next.getAndIncrement(); n < count; n = next.getAndIncrement()) {
                accepted.add(place(n, userIds));
                progress.accept(accepted.size());
            }
            return null;
        };
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var done : threads.invokeAll(Collections.nCopies(clients, client))) {
                done.get();
            }
        }
        return new Placed(List.copyOf(accepted));
    }

    /** The same in the background. */
    public CompletableFuture<Placed> begin(int count, int clients, List<String> userIds, IntConsumer progress) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return place(count, clients, userIds, progress);
                    } catch (InterruptedException | ExecutionException e) {
                        throw new CompletionException(e);
                    }
                },
                Thread::startVirtualThread);
    }

    /**
     * Places the n-th order, and blocks until it is accepted.
     *
     * @return its id
     */
    public String place(int n, List<String> userIds) throws Exception {
        var body = Orders.order(userIds.get(n % userIds.size()), "sku-" + n % 97, 1 + n % 3, "9.99", "pm_card_visa");
        var key = Map.of("Idempotency-Key", UUID.randomUUID().toString());
        return retry.executeCallable(() -> orders.post("/orders", body, key))
                .expect(202)
                .get("id")
                .asText();
    }
}
