package dev.warren.orders.saga;

import dev.warren.events.OrderEvent.AddressChanged;
import dev.warren.messaging.Decision;
import dev.warren.orders.saga.OrderInput.Amendment;
import dev.warren.orders.saga.OrderInput.ChangeAddress;
import dev.warren.orders.saga.OrderInput.CorrectShipment;
import dev.warren.orders.saga.OrderInput.ReturnItems;
import dev.warren.orders.saga.OrderInput.Ship;
import java.time.Instant;
import java.util.UUID;

/**
 * Decides on the commands that add to an order's {@link History}. It is pure, so a controller can use it for a dry run.
 * A rejection reads {@code CODE: sentence}, with the code of the HTTP problem.
 */
public final class Amendments {

    private Amendments() {}

    public static Decision<Order, Void> decide(Order order, Amendment command, Instant now) {
        return switch (command) {
            case ChangeAddress it -> changeAddress(order, it.addressId(), now);
            case Ship it -> Decision.reject("CONFLICT: shipments are not supported");
            case CorrectShipment it -> Decision.reject("CONFLICT: shipments are not supported");
            case ReturnItems it -> Decision.reject("CONFLICT: returns are not supported");
        };
    }

    private static Decision<Order, Void> changeAddress(Order order, UUID addressId, Instant now) {
        if (order instanceof Order.Cancelled) {
            return addressIsFinal(order, "is cancelled");
        }
        if (addressId.equals(order.addressId())) {
            return Decision.ignore();
        }
        if (order.fulfilledAt() != null || !order.history().shipments().isEmpty()) {
            return addressIsFinal(order, "has been shipped");
        }
        Progress progress = order.progress().next(now).with(order.history().withAddress(addressId));
        return Decision.<Order, Void>become(order.with(progress))
                .publish(new AddressChanged(order.id(), order.purchase().userId(), addressId), progress.sequence(), now);
    }

    private static Decision<Order, Void> addressIsFinal(Order order, String because) {
        return Decision.reject(
                "CONFLICT: order %s %s, so its address can no longer be changed".formatted(order.id(), because));
    }
}
