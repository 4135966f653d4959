package dev.warren.system.bench;

import dev.warren.fixtures.Together;
import dev.warren.system.bench.Bench.Stints;
import dev.warren.system.check.Violation;
import dev.warren.system.launcher.Home;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Measures this build and another one in turn. Both systems run throughout, so each is warmed up once, and a change in
 * the speed of the machine affects both.
 *
 * @param delay what the proxies add to each database round trip
 */
record Comparison(Setting setting, Bench.Plan plan, Set<Phase> phases, Duration delay, Bench.Progress progress) {

    /** A saturated system runs only the code for large batches, so the code for single orders needs its own warm-up. */
    private static final int PACED_WARM_UP_RATE = 100;

    private static final int PACED_WARM_UP_ORDERS = 1_000;

    /** The parts of a comparison, in the order in which they run. */
    enum Phase {
        SATURATED,
        RATES,
        PROXY
    }

    private record Side(String name, IsolatedSystem system, Stints stints, Series series) {}

    private interface Step {
        void run(Side side) throws InterruptedException;
    }

    /** Blocks for minutes. Stops both systems before it returns. */
    ComparisonReport of(Home home, Build other) throws IOException, InterruptedException {
        Instant at = Instant.now();
        Path ours = home.local().resolve("bench");
        Path theirs = home.local().resolve("bench-against");
        progress.begins("starting two isolated systems", 1);
        Path theirPrograms = home.programs().resolve("against");
        try (var against = IsolatedSystem.of(setting, other, other.deployment(theirs, theirPrograms), theirs);
                var current = IsolatedSystem.of(
                        setting, Build.of(home), new LocalDeployment(home.project(), ours, home.programs()), ours)) {
            Together.run(Stream.of(against, current).map(system -> () -> system.start(false)));
            var machine = Bench.Machine.facts(current.subject());
            List<Side> sides = List.of(side(other.name(), against), side(ComparisonReport.THIS_BUILD, current));
            measure(sides);
            progress.begins("checking consistency", 1);
            var theirFindings = new ArrayList<String>();
            var ourFindings = new ArrayList<String>();
            // The checker expects the bindings of this build, and the other build may have fewer event types.
            Together.run(Stream.of(
                    () -> theirFindings.addAll(
                            check(sides.getFirst(), it -> !it.what().startsWith("binding of "))),
                    () -> ourFindings.addAll(check(sides.getLast(), it -> true))));
            return new ComparisonReport(
                    at,
                    machine,
                    setting,
                    plan,
                    other.name(),
                    sides.getFirst().series(),
                    sides.getLast().series(),
                    Stream.concat(theirFindings.stream(), ourFindings.stream()).toList());
        }
    }

    private Side side(String name, IsolatedSystem system) throws IOException {
        return new Side(name, system, new Stints(system.subject(), plan, progress.prefixed(name)), new Series());
    }

    private void measure(List<Side> sides) throws InterruptedException {
        inTurn(sides, 1, side -> side.stints().warmUp());
        if (phases.contains(Phase.SATURATED)) {
            Stint closed = Stint.closed(Stint.CLOSED, plan.orders());
            inTurn(
                    sides,
                    plan.runs(),
                    side -> side.series().addSaturated(side.stints().measure(closed)));
        }
        Together.run(sides.stream().map(side -> side.system()::vacuum));
        if (phases.contains(Phase.RATES) || phases.contains(Phase.PROXY)) {
            var paced = new Stint(
                    "warming up", Stint.Pace.open(PACED_WARM_UP_RATE), Math.min(plan.warmUp(), PACED_WARM_UP_ORDERS));
            inTurn(sides, 1, side -> side.stints().measure(paced));
        }
        if (phases.contains(Phase.RATES)) {
            for (int rate : plan.rates()) {
                Stint open = Stint.open(rate, plan.lasting());
                inTurn(
                        sides,
                        plan.runs(),
                        side -> side.series().addAtRate(side.stints().measure(open)));
            }
        }
        if (phases.contains(Phase.PROXY)) {
            inTurn(sides, 1, side -> proxied(side).begin());
            inTurn(
                    sides,
                    plan.runs(),
                    side -> side.series().addProxied(proxied(side).measure(plan.lasting())));
        }
    }

    private ProxiedStints proxied(Side side) {
        return new ProxiedStints(side.system(), side.stints(), delay);
    }

    private static void inTurn(List<Side> sides, int times, Step step) throws InterruptedException {
        for (int run = 0; run < times; run++) {
            for (Side side : sides) {
                step.run(side);
            }
        }
    }

    private static List<String> check(Side side, Predicate<Violation> applies) {
        return Bench.Consistency.check(side.system().subject(), applies).stream()
                .map(finding -> side.name() + ": " + finding)
                .toList();
    }
}
