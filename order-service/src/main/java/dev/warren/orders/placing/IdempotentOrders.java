package dev.warren.orders.placing;

import dev.warren.edge.idempotency.InFlightRequests;
import dev.warren.events.UserId;
import dev.warren.messaging.Commands;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderInput.PlaceOrder;
import dev.warren.orders.saga.Purchase;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletableFuture;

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
     * @return completes once the order is committed with its first event, and fails as {@link Commands#submit} does. A
     *     replay can be of a different request, so the caller must compare the two
     */
    public CompletableFuture<Placed> place(PlaceOrder command) {
        Purchase purchase = command.purchase();
        String key = purchase.idempotencyKey();
        if (key == null) {
            return commands.submit(command).thenApply(order -> new Placed(order, false));
        }
        return underWay.share(new Key(purchase.userId(), key), () -> commands.submit(command))
                .thenApply(order -> new Placed(order, !order.id().equals(purchase.id())));
    }

    /**
     * An order that was accepted.
     *
     * @param isReplay whether it had been placed before, under the same idempotency key
     */
    public record Placed(Order order, boolean isReplay) {}
}
