package dev.warren.system.people;

import static dev.warren.system.people.Dice.maybe;
import static dev.warren.system.people.Dice.pick;

import dev.warren.events.Tracking;
import dev.warren.system.people.Request.Guard;
import dev.warren.system.people.Shop.OrderReading;
import dev.warren.system.people.Shop.Shipment;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Two packers. Each packs and labels what the list to ship shows, and hands that {@link Parcel} over after a 202. */
final class Packers {

    private static final List<String> NAMES = List.of("Ann", "Bob");

    private Packers() {}

    static @Nullable Request shipPart(World world, RandomGenerator random) {
        OrderReading order = world.shop.order();
        if (!order.isToShip()) {
            return null;
        }
        var units = Map.of(pick(random, List.copyOf(order.open().keySet())), 1);
        var guard = new Guard(world.newKey(), order.version());
        return ship(world, pick(random, NAMES) + " ships", new Shipment(units, tracking(world), null), guard);
    }

    /** Without a tracking number, the bodies of two packers are equal. */
    static @Nullable Request shipRest(World world, RandomGenerator random) {
        Tracking tracking = random.nextBoolean() ? tracking(world) : new Tracking("DHL", null, null);
        return shipAll(world, random, " ships all of", tracking);
    }

    static @Nullable Request fulfill(World world, RandomGenerator random) {
        return shipAll(world, random, " fulfills without a body", null);
    }

    static @Nullable Request shipDespiteHold(World world, RandomGenerator random) {
        return world.shop.order().hold() == null ? null : shipCarefully(world);
    }

    /** An operator ships all open units with a key and a version, and names the hold if there is one. */
    static @Nullable Request shipCarefully(World world) {
        OrderReading order = world.shop.order();
        if (order.isCancelled() || order.open().isEmpty()) {
            return null;
        }
        return ship(
                world,
                "an operator ships" + (order.hold() == null ? "" : ", despite " + order.hold() + ",") + " all of",
                new Shipment(null, tracking(world), order.hold()),
                new Guard(world.newKey(), order.version()));
    }

    static Request correct(World world, RandomGenerator random) {
        var guard = new Guard(null, maybe(random, world.shop.orderVersion()));
        Tracking tracking = tracking(world);
        return new Request(
                        pick(random, NAMES) + " corrects shipment 1",
                        () -> world.shop.correctShipment(1, tracking, guard),
                        () -> {})
                .with(guard, world.shop::orderVersion);
    }

    private static @Nullable Request shipAll(
            World world, RandomGenerator random, String verb, @Nullable Tracking tracking) {
        if (!world.shop.order().isToShip()) {
            return null;
        }
        var guard = new Guard(maybe(random, world.newKey()), maybe(random, world.shop.orderVersion()));
        return ship(world, pick(random, NAMES) + verb, new Shipment(null, tracking, null), guard);
    }

    private static Request ship(World world, String text, Shipment shipment, Guard guard) {
        var parcel = new Parcel(world, shipment, guard);
        return new Request(text + " " + parcel, () -> world.shop.fulfill(shipment, guard), parcel::handOver)
                .with(guard, world.shop::orderVersion);
    }

    private static Tracking tracking(World world) {
        return new Tracking("DHL", "parcel-" + world.next(), null);
    }
}
