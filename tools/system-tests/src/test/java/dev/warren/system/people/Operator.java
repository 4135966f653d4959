package dev.warren.system.people;

import static dev.warren.system.people.Dice.maybe;
import static dev.warren.system.people.Dice.oneIn;
import static dev.warren.system.people.Dice.pick;

import dev.warren.payments.domain.Owed;
import dev.warren.system.people.Request.Guard;
import dev.warren.system.people.Shop.PaymentReading;
import dev.warren.system.people.Unit.Place;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** What an operator does to the payment. */
final class Operator {

    private static final int GOODWILL = 7;

    private Operator() {}

    /** Refunds a unit by its amount, or gives goodwill. */
    static @Nullable Request refund(World world, RandomGenerator random) {
        Unit unit = pick(random, world.goods.units);
        boolean isGoodwill = oneIn(random, 4);
        int amount = isGoodwill ? GOODWILL : unit.unpaid();
        if (amount == 0 || !isGoodwill && unit.place == Place.GIVEN_UP) {
            return null;
        }
        var guard = new Guard(world.newKey(), maybe(random, world.shop.paymentVersion()));
        return new Request(
                        "an operator refunds " + amount + " for " + (isGoodwill ? "goodwill" : unit),
                        () -> world.shop.refund(amount, guard),
                        () -> world.debt.refundedByAmount(amount, isGoodwill ? List.of() : List.of(unit)))
                .with(guard, world.shop::paymentVersion);
    }

    static Request refundRest(World world, RandomGenerator random) {
        return refundRest(world, anyGuard(world, random));
    }

    private static Request refundRest(World world, Guard guard) {
        return new Request(
                        "an operator refunds the rest",
                        () -> world.shop.refund(null, guard),
                        world.debt::refundedInFull)
                .with(guard, world.shop::paymentVersion);
    }

    static @Nullable Request workTheList(World world, RandomGenerator random) {
        return workTheList(world, random, anyGuard(world, random));
    }

    static @Nullable Request workTheListCarefully(World world, RandomGenerator random) {
        return workTheList(world, random, new Guard(world.newKey(), world.shop.paymentVersion()));
    }

    /** Takes one of the actions that a payment under {@code needsSomebody} offers. */
    private static @Nullable Request workTheList(World world, RandomGenerator random, Guard guard) {
        PaymentReading payment = world.shop.payment();
        List<Owed> items =
                payment.owed().stream().filter(it -> !it.actions().isEmpty()).toList();
        if (!payment.needsSomebody() || items.isEmpty()) {
            return null;
        }
        Owed item = pick(random, items);
        return switch (pick(random, item.actions())) {
            case RETRY -> retry(world, guard);
            case REPAID -> repay(world, payment, item, guard);
            case REFUND -> refundRest(world, guard);
            case DECIDE -> decide(world, random, item);
        };
    }

    private static Request retry(World world, Guard guard) {
        return new Request("an operator retries", () -> world.shop.retry(guard), world.debt::retried)
                .with(guard, world.shop::paymentVersion);
    }

    /** Transfers all that was listed together with the item, once, after the first 202. */
    private static Request repay(World world, PaymentReading payment, Owed item, Guard guard) {
        int amount = Euros.sum(payment.owed().stream()
                .filter(it -> it.actions().equals(item.actions()))
                .map(Owed::amount));
        var isPaid = new AtomicBoolean();
        return new Request("an operator repays " + amount + " by hand", () -> world.shop.repaid(guard), () -> {
                    // A response that shows no new repayment tells them that a colleague was faster.
                    if (world.shop.payment().repaid() > world.debt.paidByHand() && !isPaid.getAndSet(true)) {
                        world.debt.payByHand(amount);
                    }
                })
                .with(guard, world.shop::paymentVersion);
    }

    /** Looks the case up, and pays what the customer still lacks, or sometimes agrees on a voucher instead. */
    private static Request decide(World world, RandomGenerator random, Owed item) {
        int listed = Euros.of(item.amount());
        int lacking = Math.min(listed, world.debt.owed());
        int refund = oneIn(random, 5) ? 0 : lacking;
        var guard = new Guard(maybe(random, world.newKey()), world.shop.paymentVersion());
        return new Request(
                        "an operator pays " + refund + " of the " + listed + " for " + item.cause(),
                        () -> world.shop.decide(item.id(), refund, guard),
                        () -> {
                            world.debt.decided(listed, lacking, refund);
                            if (refund < lacking && !item.id().contains("return-")) {
                                world.debt.forgetPrepayments();
                            }
                        })
                .with(guard, world.shop::paymentVersion);
    }

    private static Guard anyGuard(World world, RandomGenerator random) {
        return new Guard(maybe(random, world.newKey()), maybe(random, world.shop.paymentVersion()));
    }
}
