package dev.warren.system.people;

import static dev.warren.system.people.Dice.maybe;
import static dev.warren.system.people.Dice.oneIn;
import static dev.warren.system.people.Dice.pick;
import static dev.warren.system.people.Rule.NEVER_UNIT_AND_MONEY;
import static dev.warren.system.people.Rule.SUPPORT_STAYS_IN_ITS_ROLE;

import dev.warren.system.people.Request.Guard;
import dev.warren.system.people.Shop.Cancellation;
import dev.warren.system.people.Shop.OrderReading;
import dev.warren.system.people.Shop.Return;
import dev.warren.system.people.Shop.Role;
import dev.warren.system.people.Unit.Place;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The changes of an order that the customer, support and an operator ask for. Support also tries what it must not. */
final class Desk {

    private Desk() {}

    static @Nullable Request cancel(World world, RandomGenerator random, Role role) {
        OrderReading order = world.shop.order();
        if (order.isCancelled()) {
            return null;
        }
        boolean mayName = role == Role.OPERATOR;
        var guard = new Guard(null, maybe(random, order.version()));
        var body = new Cancellation(mayName && oneIn(random, 3), mayName && oneIn(random, 3));
        String text = role + " cancels the order" + (body.refundShipped() ? ", refundShipped" : "")
                + (body.refundWithheld() ? ", refundWithheld" : "");
        return new Request(text, () -> world.shop.cancel(role, body, guard), () -> {
                    if (!world.goods.isCancelled) {
                        world.goods.isCancelled = true;
                        world.debt.cancelled(body.refundShipped(), body.refundWithheld());
                    }
                })
                .with(guard, world.shop::orderVersion);
    }

    static Request changeAddress(World world, RandomGenerator random, Role role) {
        int address = world.next();
        var guard = new Guard(null, maybe(random, world.shop.orderVersion()));
        return new Request(
                        role + " changes to address " + address,
                        () -> world.shop.changeAddress(address, guard),
                        () -> world.goods.address = address)
                .with(guard, world.shop::orderVersion);
    }

    /** Enters a unit that has come back, or cancels an open one, or refunds the shipping. */
    static @Nullable Request takeBack(World world, RandomGenerator random, Role role) {
        OrderReading order = world.shop.order();
        List<Unit> units = world.goods.units.stream()
                .filter(it -> it.place != Place.GIVEN_UP)
                .toList();
        if (order.isCancelled() || units.isEmpty()) {
            return null;
        }
        Unit unit = pick(random, units);
        Place place = unit.place;
        Unit seen = world.goods.toGiveUp(unit.line, place).orElseThrow();
        int unpaidThen = seen.unpaid();
        Integer refund = namedRefund(world, random, seen);
        Integer unassigned = maybe(random, world.shop.payment().unassigned());
        Boolean shipped = oneIn(random, 4) ? null : place == Place.WITH_CUSTOMER;
        var body = new Return(unit.line, shipped, refund, unassigned);
        var guard = new Guard(world.newKey(), order.version());
        String text = role
                + (place == Place.OPEN ? " cancels " : " enters the return of ")
                + unit
                + (refund == null ? "" : ", refund " + refund)
                + (unassigned == null ? "" : ", expectedUnassigned " + unassigned);
        return new Request(text, () -> world.shop.takeBack(role, body, guard), () -> {
                    SUPPORT_STAYS_IN_ITS_ROLE.require(
                            role == Role.OPERATOR || place == Place.OPEN && unit.isGoods && refund == null,
                            "support may only cancel open goods");
                    Optional<Unit> meant = world.goods.toGiveUp(unit.line, place);
                    NEVER_UNIT_AND_MONEY.require(meant.isPresent(), "%s was no longer %s", unit, place);
                    // With expectedUnassigned, the refund is not meant to repeat what has gone back since the reading.
                    int paidSince = unassigned == null
                            ? 0
                            : unpaidThen - meant.orElseThrow().unpaid();
                    world.debt.givenUp(meant.orElseThrow(), refund, Math.max(0, paidSince));
                })
                .with(guard, world.shop::orderVersion);
    }

    /** Names what is unpaid if the payment shows unassigned money, and sometimes makes an exchange or keeps a fee. */
    private static @Nullable Integer namedRefund(World world, RandomGenerator random, Unit unit) {
        if (oneIn(random, 6)) {
            return random.nextBoolean() ? 0 : unit.worth / 2;
        }
        return world.shop.payment().unassigned() > 0 && !oneIn(random, 4) ? unit.unpaid() : null;
    }
}
