package dev.warren.system.people;

import static dev.warren.payments.provider.Refund.RefundStatus.CANCELLED;
import static dev.warren.payments.provider.Refund.RefundStatus.FAILED;
import static dev.warren.payments.provider.Refund.RefundStatus.PENDING;
import static dev.warren.payments.provider.Refund.RefundStatus.SUCCEEDED;
import static dev.warren.system.people.Dice.oneIn;
import static dev.warren.system.people.Dice.pick;

import dev.warren.events.PaymentStep.Outcome;
import dev.warren.payments.domain.ReturnKey;
import dev.warren.payments.provider.Dispute;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.system.people.Request.Reply;
import dev.warren.system.people.Unit.Place;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Stripe's Dashboard and the customer's bank, which move money without asking Warren. */
final class Outsiders {

    private static final int GOODWILL = 3;

    private Outsiders() {}

    static Request refundInDashboard(World world, RandomGenerator random) {
        Unit unit = pick(random, world.goods.units);
        boolean isGoodwill = oneIn(random, 5);
        int amount = isGoodwill ? GOODWILL : unit.worth;
        String text = "the Dashboard refunds " + amount + " for " + (isGoodwill ? "goodwill" : unit);
        return atStripe(text, () -> world.stripe.canRefund(amount), () -> {
            // By the manual, a refund of a failed refund's amount replaces it.
            boolean isLikeAFailure =
                    world.stripe.refunds(FAILED).stream().anyMatch(it -> Euros.of(it.amount()) == amount);
            if (isLikeAFailure && !world.failures.remove(Integer.valueOf(amount))) {
                world.debt.takenOutside(amount, List.of());
            } else if (isLikeAFailure || !isGoodwill && unit.place == Place.GIVEN_UP) {
                world.debt.settledOutside(amount);
            } else {
                world.debt.takenOutside(amount, isGoodwill ? List.of() : List.of(unit));
            }
            world.stripe.refundInDashboard(amount);
        });
    }

    static @Nullable Request cancelInDashboard(World world, RandomGenerator random) {
        Consumer<Refund> revoke = it -> {
            // The customer has given the units of a return up, so its refund stays owed.
            if (ReturnKey.parse(it.key()).isEmpty()) {
                world.debt.takenBack(Euros.of(it.amount()));
            }
        };
        return change(world, random, "the Dashboard cancels", CANCELLED, revoke, PENDING, SUCCEEDED);
    }

    static @Nullable Request settleRefund(World world, RandomGenerator random) {
        return change(world, random, "the bank settles", SUCCEEDED, _ -> {}, PENDING);
    }

    static @Nullable Request failRefund(World world, RandomGenerator random) {
        Consumer<Refund> note = it -> world.failures.add(Euros.of(it.amount()));
        return change(world, random, "the bank fails", FAILED, note, PENDING, SUCCEEDED);
    }

    private static @Nullable Request change(
            World world,
            RandomGenerator random,
            String verb,
            RefundStatus to,
            Consumer<Refund> then,
            RefundStatus... from) {
        List<Refund> refunds = world.stripe.refunds(from);
        if (refunds.isEmpty()) {
            return null;
        }
        Refund refund = pick(random, refunds);
        int amount = Euros.of(refund.amount());
        String text = verb + " refund " + refund.reference() + " of " + amount;
        return atStripe(text, () -> world.stripe.refunds(from).contains(refund), () -> {
            then.accept(refund);
            world.stripe.put(refund.with(to));
        });
    }

    /** The customer disputes the price of one unit, or the whole payment. */
    static Request openDispute(World world, RandomGenerator random) {
        List<Unit> units = oneIn(random, 3) ? world.goods.units : List.of(pick(random, world.goods.units));
        int amount = units.stream().mapToInt(it -> it.worth).sum();
        boolean isInquiry = oneIn(random, 3);
        return atStripe(
                (isInquiry ? "the bank inquires about " : "the bank disputes ") + amount + " for "
                        + (units.size() == 1 ? units.getFirst() : "everything"),
                () -> amount > 0 && world.stripe.dispute().isEmpty(),
                () -> {
                    world.disputed = units;
                    world.stripe.dispute(amount, null, isInquiry);
                });
    }

    /** Escalates an inquiry, ends a dispute, or reverses a chargeback. */
    static @Nullable Request decideDispute(World world, RandomGenerator random) {
        Dispute dispute = world.stripe.dispute().orElse(null);
        if (dispute == null || dispute.outcome() == Outcome.WON || dispute.outcome() != null && !oneIn(random, 3)) {
            return null;
        }
        int amount = Euros.of(dispute.amount());
        boolean isUpheld = dispute.outcome() == null && !oneIn(random, 3);
        Outcome outcome = !isUpheld ? Outcome.WON : dispute.refundable() ? null : Outcome.LOST;
        return atStripe(
                "the bank decides that the dispute is " + (outcome == null ? "a chargeback" : outcome),
                () -> world.stripe.dispute().orElseThrow().equals(dispute),
                () -> {
                    if (outcome == Outcome.LOST) {
                        chargeBack(world, amount);
                    } else if (dispute.outcome() == Outcome.LOST) {
                        world.debt.takenBack(amount);
                    }
                    world.stripe.dispute(amount, outcome, false);
                });
    }

    private static void chargeBack(World world, int amount) {
        List<Unit> others =
                world.disputed.stream().filter(it -> it.place != Place.GIVEN_UP).toList();
        int ofOthers = others.stream().mapToInt(it -> it.worth).sum();
        world.debt.settledOutside(amount - ofOthers);
        world.debt.takenOutside(ofOthers, others);
    }

    private static Request atStripe(String text, BooleanSupplier isPossible, Runnable action) {
        return new Request(text, () -> isPossible.getAsBoolean() ? Reply.ACCEPTED : Reply.refused("by Stripe"), action);
    }
}
