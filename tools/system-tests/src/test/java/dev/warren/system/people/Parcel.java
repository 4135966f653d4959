package dev.warren.system.people;

import static dev.warren.system.people.Rule.NEVER_UNIT_AND_MONEY;
import static dev.warren.system.people.Rule.ONE_PARCEL_FOR_EACH_SHIPMENT;
import static java.util.stream.Collectors.joining;

import dev.warren.orders.shipping.ShippingHold;
import dev.warren.system.people.Request.Guard;
import dev.warren.system.people.Shop.OrderReading;
import dev.warren.system.people.Shop.Shipment;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The units that a packer has packed, with the address that the order had then. It can leave only once. */
final class Parcel {

    private final World world;
    private final Shipment shipment;
    private final Guard guard;
    private final Map<Integer, Integer> units;
    private final Map<Integer, Integer> sentBefore;
    private final int label;
    private boolean hasLeft;

    Parcel(World world, Shipment shipment, Guard guard) {
        this.world = world;
        this.shipment = shipment;
        this.guard = guard;
        OrderReading order = world.shop.order();
        units = new TreeMap<>(Objects.requireNonNullElse(shipment.items(), order.open()));
        sentBefore = Map.copyOf(world.goods.sent);
        label = order.address();
    }

    void handOver() {
        boolean isPickup = shipment.tracking() == null && guard.equals(Guard.NONE);
        if (!hasLeft && !(isPickup && world.goods.isPickedUp)) {
            hasLeft = true;
            requireNoHold();
            if (isPickup && !world.goods.toShip().isEmpty()) {
                // Nothing is packed for a download or a pickup, so the customer takes what no parcel has taken.
                units.replaceAll((line, count) ->
                        count + sentBefore.getOrDefault(line, 0) - world.goods.sent.getOrDefault(line, 0));
            }
            world.goods.handOver(units, label);
            world.goods.isPickedUp |= shipment.tracking() == null && guard.key() == null;
        }
        int recorded = world.shop.order().open().values().stream().reduce(0, Integer::sum);
        int real = world.goods.toShip().size();
        ONE_PARCEL_FOR_EACH_SHIPMENT.require(
                recorded == real, "%s units are in the warehouse, but the order shows %s", real, recorded);
    }

    /** Warren cannot act on a webhook that is still on its way. */
    private void requireNoHold() {
        if (world.network.isStripeUpToDate()) {
            NEVER_UNIT_AND_MONEY.require(
                    !world.stripe.isDisputed() || shipment.despiteHold() == ShippingHold.DISPUTED,
                    "a parcel left during a dispute");
            NEVER_UNIT_AND_MONEY.require(
                    !world.goods.isRestPrepaid() || shipment.despiteHold() != null,
                    "a parcel left although the money for all open units had gone back");
        }
    }

    @Override
    public String toString() {
        return units.entrySet().stream()
                .map(it -> it.getValue() + " x line " + it.getKey())
                .collect(joining(", ", "[", "]"));
    }
}
