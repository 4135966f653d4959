package dev.warren.system.people;

import static dev.warren.system.people.Dice.oneIn;
import static dev.warren.system.people.Dice.pick;
import static dev.warren.system.people.Rule.NEVER_NEITHER;
import static dev.warren.system.people.Rule.REMEDY_WORKS;
import static dev.warren.system.people.Rule.WHAT_IS_OWED_IS_LISTED;
import static java.util.stream.Collectors.joining;

import dev.warren.events.OrderLine;
import dev.warren.events.OrderLine.Kind;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.system.people.Stripe.NewRefunds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An order and the moves that people try on it. Each step has a seed of its own, so that a history can be shortened.
 */
record History(List<OrderLine> lines, NewRefunds newRefunds, List<Step> steps) {

    private static final int MOST_STEPS = 20;
    private static final int MOST_REMEDIES = 40;

    /**
     * @param delay the number of steps between the reading and the request
     * @param repeat the number of steps after which the request is sent again; 0 for never
     * @param lags whether messages are delayed, reordered and repeated after this step
     */
    record Step(Move move, long seed, int delay, int repeat, boolean lags) {

        Stream<Step> simpler() {
            return Stream.of(
                            new Step(move, seed, Math.max(0, delay - 1), repeat, lags),
                            new Step(move, seed, delay, 0, lags),
                            new Step(move, seed, delay, repeat, false))
                    .filter(it -> !it.equals(this));
        }
    }

    /** @param broken null if every rule held */
    record Result(Story story, Rule.@Nullable Broken broken) {}

    private record Sending(int step, Move move, Request request) {}

    static History of(long seed) {
        var random = new SplittableRandom(seed);
        var lines = new ArrayList<OrderLine>();
        for (int goods = random.nextInt(1, 4); lines.size() < goods; ) {
            int price = lines.isEmpty() ? 30 : pick(random, List.of(0, 10, 30, 40));
            lines.add(line(Kind.GOODS, "SKU-" + lines.size(), random.nextInt(1, 4), price));
        }
        if (random.nextBoolean()) {
            lines.add(line(Kind.SHIPPING, null, 1, 5));
        }
        boolean isSlow = random.nextBoolean();
        List<Step> steps = Stream.generate(() -> new Step(
                        Move.any(random),
                        random.nextLong(),
                        random.nextBoolean() ? 0 : random.nextInt(1, 5),
                        oneIn(random, 5) ? random.nextInt(1, 6) : 0,
                        isSlow ? !oneIn(random, 5) : oneIn(random, 5)))
                .limit(random.nextInt(4, MOST_STEPS + 1))
                .toList();
        NewRefunds refunds = random.nextBoolean() ? NewRefunds.SUCCEED : pick(random, List.of(NewRefunds.values()));
        return new History(lines, refunds, steps);
    }

    private static OrderLine line(Kind kind, @Nullable String sku, int quantity, int price) {
        return new OrderLine(kind, sku, null, quantity, Euros.money(price), null, null, null);
    }

    Result play() {
        var story = new Story();
        story.add(lines.stream()
                .map(it -> it.quantity() + " x " + Euros.of(it.unitPrice()) + (it.sku() == null ? " shipping" : ""))
                .collect(joining(", ", "the customer has paid for the lines ", "")));
        try {
            var world = new World(lines, newRefunds, story);
            act(world);
            finish(world);
            return new Result(story, null);
        } catch (Rule.Broken e) {
            return new Result(story, e);
        }
    }

    /** Returns a history that breaks the same rule, and of which no step can be removed or simplified. */
    History shortened(Rule rule) {
        Optional<History> shorter = simpler()
                .filter(it -> it.play().broken() instanceof Rule.Broken broken && broken.rule == rule)
                .findFirst();
        return shorter.isPresent() ? shorter.get().shortened(rule) : this;
    }

    private Stream<History> simpler() {
        return Stream.concat(
                steps.reversed().stream().map(step -> replacing(step, List.of())),
                steps.stream().flatMap(step -> step.simpler().map(it -> replacing(step, List.of(it)))));
    }

    private History replacing(Step step, List<Step> by) {
        return new History(
                lines,
                newRefunds,
                steps.stream()
                        .flatMap(it -> it.equals(step) ? by.stream() : Stream.of(it))
                        .toList());
    }

    private void act(World world) {
        var planned = new ArrayList<Sending>();
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            var random = new SplittableRandom(step.seed());
            Request request = step.move().person.decide(world, random);
            if (request != null) {
                planned.add(new Sending(i + step.delay(), step.move(), request));
                if (step.repeat() > 0) {
                    planned.add(new Sending(i + step.delay() + step.repeat(), step.move(), request));
                }
                if (step.delay() > 0) {
                    world.story.add("(decided now, sent later: " + request + ")");
                }
            }
            sendDue(world, planned, i);
            deliver(world, step.lags(), random);
        }
        sendDue(world, planned, Integer.MAX_VALUE);
    }

    /** The newest decision goes first, so that it overtakes the delayed ones. */
    private static void sendDue(World world, List<Sending> planned, int step) {
        for (Sending it : planned.reversed()) {
            if (it.step() <= step && send(world, it.request())) {
                world.story.moves.add(it.move());
            }
        }
        planned.removeIf(it -> it.step() <= step);
    }

    private static boolean send(World world, Request request) {
        world.services.pass(Duration.ofMinutes(1));
        return request.send(world.story::add);
    }

    private static void deliver(World world, boolean lags, SplittableRandom random) {
        if (lags) {
            world.network.deliverSome(random);
        } else {
            world.network.deliverAll();
        }
        if (!world.network.isIdle()) {
            world.story.add("    some messages are still on their way");
            return;
        }
        world.debt.allKnown();
        WHAT_IS_OWED_IS_LISTED.require(
                world.debt.owed() == 0 || world.shop.payment().needsSomebody(),
                "the shop owes %s, and the payment is on no list",
                world.debt.owed());
    }

    /** The bank ends its dispute, and careful staff work through their lists. Then nothing may be left over. */
    private static void finish(World world) {
        var random = new SplittableRandom(world.debt.kept());
        deliver(world, false, random);
        for (int round = 0; world.shop.payment().needsSomebody(); round++) {
            Request remedy = nextPerson(world).decide(world, random);
            REMEDY_WORKS.require(
                    round < MOST_REMEDIES && remedy != null && send(world, remedy),
                    "the payment stays on the list with %s",
                    world.shop.payment().owed());
            deliver(world, false, random);
        }
        Request rest = Packers.shipCarefully(world);
        REMEDY_WORKS.require(rest == null || send(world, rest), "the rest of the order cannot be shipped");
        NEVER_NEITHER.require(
                world.goods.isCancelled || world.goods.toShip().isEmpty(),
                "units are left in the warehouse, but the order shows none");
        world.accountant.audit(world.debt.kept());
    }

    private static Move.Person nextPerson(World world) {
        if (world.stripe.isDisputed()) {
            return Outsiders::decideDispute;
        }
        return world.stripe.refunds(RefundStatus.PENDING).isEmpty()
                ? Operator::workTheListCarefully
                : Outsiders::settleRefund;
    }
}
