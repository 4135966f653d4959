package dev.warren.orders.saga;

import dev.warren.events.OrderLine;
import dev.warren.events.ShippedUnits;
import dev.warren.events.Tracking;
import dev.warren.messaging.Decision;
import dev.warren.orders.saga.History.Request;
import dev.warren.orders.saga.History.Shipment;
import dev.warren.orders.saga.OrderInput.CorrectShipment;
import dev.warren.orders.saga.OrderInput.Ship;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Decides on shipments and their corrections. */
final class Shipments {

    static final int MOST_SHIPMENTS = 50;

    private Shipments() {}

    static Decision<Order, Void> ship(Order order, Ship command, Instant now) {
        var request = new Request(command.key(), Fingerprints.of(command));
        if (isRepeated(order, command, request)) {
            return Decision.ignore();
        }
        Amendments.requireConfirmed(order, command.expectedVersion(), "be shipped");
        List<SelectedUnits> selected = select(order, command);
        List<ShippedUnits> items = selected.stream().map(Shipments::shipped).toList();
        int number = order.history().shipments().size() + 1;
        if (number > MOST_SHIPMENTS) {
            throw Rejection.conflict(
                    "order %s has reached the limit of %s shipments. To ship the rest, fulfill it without a body"
                            .formatted(order.id(), MOST_SHIPMENTS));
        }
        Amendments.requireRoom(
                order,
                items.size(),
                selected.stream().allMatch(it -> it.quantity() == it.count().open()));
        var shipment = new Shipment(number, Amendments.nextSequence(order), now, items, command.tracking(), 0, request);
        return Amendments.append(order, order.history().with(shipment), now, it -> Events.shipped(it, shipment));
    }

    static Decision<Order, Void> correct(Order order, CorrectShipment command, Instant now) {
        Shipment before = order.history().shipments().stream()
                .filter(it -> it.number() == command.number())
                .findFirst()
                .orElseThrow(() -> new Rejection(
                        "NOT_FOUND", "order %s has no shipment %s".formatted(order.id(), command.number())));
        if (before.tracking().equals(command.tracking())) {
            return Decision.ignore();
        }
        if (command.tracking().equals(Tracking.NONE)) {
            // The customer would get an email about corrected details that has none.
            throw Rejection.invalid(
                    "carrier",
                    "must be present if there is no tracking number or URL. Send the values that the shipment keeps");
        }
        var after = new Shipment(
                before.number(),
                before.sequence(),
                before.at(),
                before.items(),
                command.tracking(),
                Amendments.nextSequence(order),
                before.request());
        return Amendments.append(order, order.history().with(after), now, it -> Events.corrected(it, after));
    }

    /**
     * A request for all open units needs no key, because it can succeed only once. Without a key, it could also come
     * from a second packer, who must not be told to ship a cancelled order.
     */
    private static boolean isRepeated(Order order, Ship command, Request request) {
        List<Shipment> shipments = order.history().shipments();
        for (Shipment earlier : shipments) {
            if (request.repeats(earlier.request(), "shipment " + earlier.number())) {
                return true;
            }
        }
        return command.items() == null
                && order instanceof Order.Confirmed
                && !shipments.isEmpty()
                && shipments.getLast().request().equals(request);
    }

    private static List<SelectedUnits> select(Order order, Ship command) {
        if (command.items() != null) {
            var selected = SelectedUnits.of(order, command.items(), Set.of(OrderLine.Kind.GOODS));
            selected.forEach(it -> it.requireAtMost(it.count().open(), "shipped"));
            return selected;
        }
        if (order.fulfilledAt() != null) {
            // Accepting the request would drop its tracking number.
            String remedy = order.history().shipments().isEmpty()
                    ? "It was fulfilled without a body, so it has no shipment that could take tracking data"
                    : "To change the tracking data of a shipment, correct that shipment";
            throw Rejection.conflict("order %s is already fulfilled. %s".formatted(order.id(), remedy));
        }
        return SelectedUnits.open(order);
    }

    private static ShippedUnits shipped(SelectedUnits it) {
        return new ShippedUnits(
                it.number(), Objects.requireNonNull(it.line().sku()), it.line().name(), it.quantity());
    }
}
