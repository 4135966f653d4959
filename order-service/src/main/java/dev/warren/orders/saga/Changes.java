package dev.warren.orders.saga;

import dev.warren.events.OrderEvent;
import dev.warren.messaging.Decision;
import dev.warren.orders.saga.Order.Confirmed;
import dev.warren.orders.saga.OrderInput.CancelOrder;
import dev.warren.orders.saga.OrderInput.CancelOwnOrder;
import dev.warren.orders.saga.OrderInput.Change;
import dev.warren.orders.saga.OrderInput.ChangeAddress;
import dev.warren.orders.saga.OrderInput.CorrectShipment;
import dev.warren.orders.saga.OrderInput.FulfillOrder;
import dev.warren.orders.saga.OrderInput.ReturnItems;
import dev.warren.orders.saga.OrderInput.Ship;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides on every request to change an order, by one rule: a repeat is recognized first, then the version that the
 * sender saw is compared, and only then is the change considered. It is pure, so a controller can use it for a dry run.
 */
public final class Changes {

    private static final int MOST_ENTRIES = 300;

    /** Bounds the authors that an order stores, because nothing else limits how often it can be corrected. */
    private static final int MOST_CORRECTIONS = 500;

    private Changes() {}

    /** Returns {@code Ignored} for a repeat. A rejection has the form that {@link Rejection} describes. */
    public static Decision<Order, Void> decide(Order order, Change command, Instant now) {
        try {
            if (isRepeat(order, command)) {
                return Decision.ignore();
            }
            Optional<String> stale = command.submission()
                    .version()
                    .mismatch(
                            "ORDER_CHANGED",
                            "order " + order.id(),
                            order.progress().sequence());
            return stale.isPresent() ? Decision.reject(stale.get()) : apply(order, command, now);
        } catch (Rejection rejection) {
            return Decision.reject(rejection.reason());
        }
    }

    /** Only a key makes a repeat of a request that moves goods or money each time. The others set a state. */
    private static boolean isRepeat(Order order, Change command) {
        return switch (command) {
            case CancelOrder _, CancelOwnOrder _ -> order instanceof Order.Cancelled;
            case ChangeAddress it ->
                !(order instanceof Order.Cancelled) && it.addressId().equals(order.addressId());
            case CorrectShipment it -> Shipments.hasTracking(order, it);
            case FulfillOrder it -> Shipments.isRepeat(order, it);
            case Ship it -> Shipments.isRepeat(order, it);
            case ReturnItems it -> Returns.isRepeat(order, it);
        };
    }

    private static Decision<Order, Void> apply(Order order, Change command, Instant now) {
        return switch (command) {
            case CancelOrder it -> Cancellations.byStaff(order, it, now);
            case CancelOwnOrder it -> Cancellations.byCustomer(order, it, now);
            case ChangeAddress it -> changeAddress(order, it, now);
            case CorrectShipment it -> Shipments.correct(order, it, now);
            case FulfillOrder it -> Shipments.fulfill(order, it, now);
            case Ship it -> Shipments.ship(order, it, now);
            case ReturnItems it -> Returns.take(order, it, now);
        };
    }

    private static Decision<Order, Void> changeAddress(Order order, ChangeAddress command, Instant now) {
        if (order instanceof Order.Cancelled) {
            throw addressIsFinal(order, "is cancelled");
        }
        if (order.hasShipped()) {
            throw addressIsFinal(order, "has been shipped");
        }
        requireRoomForCorrection(order);
        return append(order, signed(order, command).withAddress(command.addressId()), now, Events::addressChanged);
    }

    private static Rejection addressIsFinal(Order order, String because) {
        return Rejection.conflict(
                "order %s %s, so its address can no longer be changed".formatted(order.id(), because));
    }

    /** @throws Rejection if the order is not confirmed */
    static Confirmed confirmed(Order order, String action) {
        if (order instanceof Confirmed it) {
            return it;
        }
        throw Rejection.conflict(
                "order %s is %s, and only a CONFIRMED order can %s".formatted(order.id(), order.status(), action));
    }

    /** Returns the order's history with the command's author, for the event that {@link #append} publishes first. */
    static History signed(Order order, Change command) {
        return order.history()
                .withAuthor(nextSequence(order), command.submission().author());
    }

    static void requireRoomForCorrection(Order order) {
        if (order.history().authors().size() >= MOST_CORRECTIONS) {
            throw Rejection.conflict("order %s has reached the limit of %s changes by staff, so it cannot be corrected"
                    .formatted(order.id(), MOST_CORRECTIONS));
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
