package dev.warren.orders.saga;

import dev.warren.events.OrderEvent;
import dev.warren.messaging.Decision;
import dev.warren.orders.saga.Order.Confirmed;
import dev.warren.orders.saga.OrderInput.Amendment;
import dev.warren.orders.saga.OrderInput.ChangeAddress;
import dev.warren.orders.saga.OrderInput.CorrectShipment;
import dev.warren.orders.saga.OrderInput.ReturnItems;
import dev.warren.orders.saga.OrderInput.Ship;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides on the commands that add to an order's {@link History}. It is pure, so a controller can use it for a dry run.
 * A rejection reads {@code CODE: sentence}, with the code of the HTTP problem. If a field is at fault, the sentence
 * begins with its name.
 */
public final class Amendments {

    private static final int MOST_ENTRIES = 300;

    private Amendments() {}

    public static Decision<Order, Void> decide(Order order, Amendment command, Instant now) {
        try {
            return switch (command) {
                case ChangeAddress it -> changeAddress(order, it.addressId(), now);
                case Ship it -> Shipments.ship(order, it, now);
                case CorrectShipment it -> Shipments.correct(order, it, now);
                case ReturnItems it -> Returns.take(order, it, now);
            };
        } catch (Rejection rejection) {
            return Decision.reject(Objects.requireNonNull(rejection.getMessage()));
        }
    }

    private static Decision<Order, Void> changeAddress(Order order, UUID addressId, Instant now) {
        if (order instanceof Order.Cancelled) {
            throw addressIsFinal(order, "is cancelled");
        }
        if (addressId.equals(order.addressId())) {
            return Decision.ignore();
        }
        if (order.hasShipped()) {
            throw addressIsFinal(order, "has been shipped");
        }
        return append(order, order.history().withAddress(addressId), now, Events::addressChanged);
    }

    private static Rejection addressIsFinal(Order order, String because) {
        return Rejection.conflict(
                "order %s %s, so its address can no longer be changed".formatted(order.id(), because));
    }

    /**
     * @param expectedVersion null for any version
     * @throws Rejection if the order is not confirmed, or has another version
     */
    static void requireConfirmed(Order order, @Nullable Long expectedVersion, String action) {
        if (!(order instanceof Confirmed)) {
            throw Rejection.conflict(
                    "order %s is %s, and only a CONFIRMED order can %s".formatted(order.id(), order.status(), action));
        }
        long version = order.progress().sequence();
        if (expectedVersion != null && expectedVersion != version) {
            throw new Rejection(
                    "ORDER_CHANGED",
                    "order %s has version %s, not %s. Read it again, and check that the request is still needed"
                            .formatted(order.id(), version, expectedVersion));
        }
    }

    /**
     * Bounds the size of an order. Entries that take all remaining units of their lines are exempt, so that every order
     * can be shipped and returned completely. A line can have only three of those after the limit.
     *
     * @throws Rejection if a request that leaves some units would exceed the limit
     */
    static void requireRoom(Order order, int entries, boolean takesAllUnits) {
        History history = order.history();
        int total = entries
                + history.shipments().stream().mapToInt(it -> it.items().size()).sum()
                + history.returns().stream().mapToInt(it -> it.items().size()).sum();
        if (total > MOST_ENTRIES && !takesAllUnits) {
            throw Rejection.conflict(("the shipments and returns of order %s would have %s entries in items, but the"
                            + " limit is %s. Send all remaining units of each line that the request names")
                    .formatted(order.id(), total, MOST_ENTRIES));
        }
    }

    /** Returns the sequence of the event that {@link #append} publishes first. */
    static long nextSequence(Order order) {
        return order.progress().sequence() + 1;
    }

    /**
     * Stores the history and publishes its event. If no unit remains open, it also fulfills the order.
     *
     * @param event builds the event from the state after the whole decision
     */
    static Decision<Order, Void> append(Order order, History history, Instant now, Function<Order, OrderEvent> event) {
        Progress progress = order.progress().next(now).with(history);
        Order changed = order.with(progress);
        if (changed instanceof Confirmed it
                && it.fulfilledAt() == null
                && SelectedUnits.open(it).isEmpty()) {
            Confirmed fulfilled = it.fulfilled(now);
            return Decision.<Order, Void>become(fulfilled)
                    .publish(event.apply(fulfilled), progress.sequence(), now)
                    .publish(Events.fulfilled(fulfilled), fulfilled.progress().sequence(), now);
        }
        return Decision.<Order, Void>become(changed).publish(event.apply(changed), progress.sequence(), now);
    }
}
