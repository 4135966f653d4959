package dev.warren.orders.saga;

import dev.warren.events.OrderLine;
import dev.warren.events.ShippedUnits;
import dev.warren.events.Tracking;
import dev.warren.messaging.Decision;
import dev.warren.orders.saga.History.Fulfillment;
import dev.warren.orders.saga.History.Request;
import dev.warren.orders.saga.History.Shipment;
import dev.warren.orders.saga.OrderInput.CorrectShipment;
import dev.warren.orders.saga.OrderInput.FulfillOrder;
import dev.warren.orders.saga.OrderInput.Ship;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Decides on shipments, their corrections, and the fulfillment without a shipment. */
final class Shipments {

    static final int MOST_SHIPMENTS = 50;

    private Shipments() {}

    /** @throws Rejection if the key belongs to another request */
    static boolean isRepeat(Order order, Ship command) {
        String key = command.submission().key();
        if (key != null && order.history().fulfillment() instanceof Fulfillment it && key.equals(it.key())) {
            throw Rejection.keyReused("the fulfillment");
        }
        Request request = request(command);
        return order.history().shipments().stream()
                .anyMatch(it -> request.repeats(it.request(), "shipment " + it.number()));
    }

    /**
     * A request without a body, a key or a version is no parcel, so it repeats one of its own kind.
     *
     * @throws Rejection if the key belongs to a shipment, whose retry would ship everything if it lost its body
     */
    static boolean isRepeat(Order order, FulfillOrder command) {
        String key = command.submission().key();
        for (Shipment earlier : order.history().shipments()) {
            if (key != null && key.equals(earlier.request().key())) {
                throw Rejection.keyReused("shipment " + earlier.number());
            }
        }
        Fulfillment asked = fulfillment(command);
        Fulfillment earlier = order.history().fulfillment();
        if (earlier == null && wasFulfilledWithoutBody(order)) {
            // An earlier release did not store the request, so this one may be its retry.
            earlier = asked;
        }
        return key == null
                ? asked.equals(earlier) && !asked.hadVersion() && order instanceof Order.Confirmed
                : earlier != null && key.equals(earlier.key());
    }

    private static boolean wasFulfilledWithoutBody(Order order) {
        int recorded = order.history().shipments().stream()
                .flatMap(it -> it.items().stream())
                .mapToInt(ShippedUnits::quantity)
                .sum();
        return LineCount.of(order).stream().mapToInt(LineCount::shipped).sum() > recorded;
    }

    static boolean hasTracking(Order order, CorrectShipment command) {
        return order.history().shipments().stream()
                .anyMatch(it -> it.number() == command.number() && it.tracking().equals(command.tracking()));
    }

    static Decision<Order, Void> fulfill(Order order, FulfillOrder command, Instant now) {
        Order.Confirmed confirmed = Changes.confirmed(order, "be fulfilled");
        if (order.fulfilledAt() != null) {
            throw Rejection.conflict(
                    "order %s is already fulfilled, by another request. Hand over nothing".formatted(order.id()));
        }
        requireVersionIfChanged(
                order, command.submission(), command.submission().key() != null);
        History history = Changes.signed(order, command).with(fulfillment(command));
        var fulfilled = new Order.Confirmed(
                order.purchase(), order.progress().next(now).with(history), confirmed.confirmedAt(), now);
        return Decision.<Order, Void>become(fulfilled)
                .publish(Events.fulfilled(fulfilled), fulfilled.progress().sequence(), now);
    }

    /**
     * Without a version, "all open units" could be those that the sender packed before the order changed.
     *
     * @param isParcel false for a download or a pickup, which cannot contain units that have been shipped already
     */
    private static void requireVersionIfChanged(Order order, Submission submission, boolean isParcel) {
        History history = order.history();
        String change = null;
        if (!history.returns().isEmpty()) {
            change = "a return or a cancelled unit";
        } else if (history.addressId() != null) {
            change = "a changed address";
        } else if (isParcel && !history.shipments().isEmpty()) {
            change = "an earlier shipment";
        }
        if (change != null && !submission.version().isStated()) {
            throw new Rejection(
                    "VERSION_REQUIRED",
                    ("order %s has %s. Read the order and then its address, check the parcel, and send the order's"
                                    + " version as expectedVersion or in If-Match")
                            .formatted(order.id(), change));
        }
    }

    private static Request request(Ship command) {
        return new Request(command.submission().key(), Fingerprints.of(command));
    }

    private static Fulfillment fulfillment(FulfillOrder command) {
        return new Fulfillment(
                command.submission().key(), command.submission().version().isStated());
    }

    static Decision<Order, Void> ship(Order order, Ship command, Instant now) {
        Changes.confirmed(order, "be shipped");
        List<SelectedUnits> selected = select(order, command);
        requireVersionIfChanged(order, command.submission(), true);
        List<ShippedUnits> items = selected.stream().map(Shipments::shipped).toList();
        int number = order.history().shipments().size() + 1;
        if (number > MOST_SHIPMENTS) {
            throw Rejection.conflict(
                    "order %s has reached the limit of %s shipments. To ship the rest, fulfill it without a body"
                            .formatted(order.id(), MOST_SHIPMENTS));
        }
        Changes.requireRoom(
                order,
                items.size(),
                selected.stream().allMatch(it -> it.quantity() == it.count().open()));
        var shipment =
                new Shipment(number, Changes.nextSequence(order), now, items, command.tracking(), 0, request(command));
        return Changes.append(
                order, Changes.signed(order, command).with(shipment), now, it -> Events.shipped(it, shipment));
    }

    static Decision<Order, Void> correct(Order order, CorrectShipment command, Instant now) {
        Shipment before = order.history().shipments().stream()
                .filter(it -> it.number() == command.number())
                .findFirst()
                .orElseThrow(() -> new Rejection(
                        "NOT_FOUND", "order %s has no shipment %s".formatted(order.id(), command.number())));
        Changes.requireRoomForCorrection(order);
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
                Changes.nextSequence(order),
                before.request());
        return Changes.append(
                order, Changes.signed(order, command).with(after), now, it -> Events.corrected(it, after));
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
            throw Rejection.conflict(
                    "order %s is already fulfilled, so hand over nothing. %s".formatted(order.id(), remedy));
        }
        return SelectedUnits.open(order);
    }

    private static ShippedUnits shipped(SelectedUnits it) {
        return new ShippedUnits(
                it.number(), Objects.requireNonNull(it.line().sku()), it.line().name(), it.quantity());
    }
}
