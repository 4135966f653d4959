package dev.warren.orders.placing;

import dev.warren.edge.idempotency.IdempotencyKeys;
import dev.warren.edge.idempotency.InFlightRequests;
import dev.warren.edge.problem.ProblemException;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.messaging.Commands;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderInput.PlaceOrder;
import dev.warren.orders.saga.Purchase;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Submits new orders to {@link dev.warren.orders.saga.OrderSaga}, at most one for each user and idempotency key. */
@Singleton
public final class IdempotentOrders {

    private record Key(UserId user, String key) {}

    private final Commands<OrderInput, Order> commands;
    private final InFlightRequests<Key, Order> underWay = new InFlightRequests<>();

    public IdempotentOrders(Commands<OrderInput, Order> commands) {
        this.commands = commands;
    }

    /**
     * Places an order, or finds the one that its user has placed under the same key. Never blocks. Thread-safe.
     *
     * @param purchaseWithId builds the same purchase for another id, so that a repeated request can be compared with the first
     * @return completes once the order is committed with its first event. Fails as {@link Commands#submit} does, and
     *     with a {@link ProblemException} when the key was used for another order
     */
    public CompletableFuture<Placed> place(Purchase purchase, Function<OrderId, Purchase> purchaseWithId) {
        var command = new PlaceOrder(purchase);
        String key = purchase.idempotencyKey();
        if (key == null) {
            return commands.submit(command).thenApply(order -> new Placed(order, false));
        }
        return underWay.share(new Key(purchase.userId(), key), () -> commands.submit(command))
                .thenApply(order -> order.id().equals(purchase.id())
                        ? new Placed(order, false)
                        : replay(order, key, purchaseWithId));
    }

    /** @throws ProblemException 422 if the order that has the key is not the one that the request describes */
    static Placed replay(Order earlier, String key, Function<OrderId, Purchase> purchaseWithId) {
        if (!purchaseWithId.apply(earlier.id()).equals(earlier.purchase())) {
            throw IdempotencyKeys.reused(key, "order " + earlier.id());
        }
        return new Placed(earlier, true);
    }

    /**
     * An order that was accepted.
     *
     * @param isReplay whether it had been placed before, under the same idempotency key
     */
    public record Placed(Order order, boolean isReplay) {}
}
