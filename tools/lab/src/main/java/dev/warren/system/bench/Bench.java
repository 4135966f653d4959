package dev.warren.system.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.fixtures.Together;
import dev.warren.system.bench.runner.Runner;
import dev.warren.system.check.Violation;
import dev.warren.system.launcher.Home;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The measurements of {@code bench}. Each blocks for minutes, and stops the systems that it has started.
 *
 * @param delay what the proxies add to each database round trip
 */
record Bench(Plan plan, Duration delay, ProgressBars progress) {

    /** A saturated system runs only the code for large batches, so the code for single orders needs its own warm-up. */
    private static final int PACED_WARM_UP_RATE = 100;

    private static final int PACED_WARM_UP_ORDERS = 1_000;

    /** The parts of a comparison, in the order in which they run. */
    enum Phase {
        SATURATED,
        RATES,
        PROXY
    }

    Measurement ofRunning(Subject subject) throws Exception {
        return new ShopUnderLoad(subject, plan, progress, "").measure().with(List.of(), check(subject));
    }

    /** Measures an isolated system directly, and then through the database proxies. */
    Measurement ofIsolated(Home home, Setting setting) throws Exception {
        progress.begin("starting an isolated system", 1);
        try (var system = IsolatedSystem.ofThisBuild(home, setting)) {
            system.start(true);
            var build = new MeasuredBuild(system, new ShopUnderLoad(system.subject(), plan, progress, ""));
            Measurement direct = build.shop().measure();
            build.connectThroughProxies(delay);
            List<ObjectNode> proxied = new Runner<MeasuredBuild, ObjectNode>(List.of(build), plan.runs())
                    .measure("proxy", it -> it.placeThroughProxies(delay, plan.duration()));
            return direct.with(proxied, check(system.subject()));
        }
    }

    private List<String> check(Subject subject) {
        progress.begin("checking consistency", 1);
        return subject.checkConsistency(_ -> true);
    }

    /** Measures another build and this one in turn. */
    Comparison compare(Home home, Setting setting, Build other, Set<Phase> phases) throws Exception {
        Instant at = Instant.now();
        progress.begin("starting two isolated systems", 1);
        try (var theirs = IsolatedSystem.ofOtherBuild(home, setting, other);
                var ours = IsolatedSystem.ofThisBuild(home, setting)) {
            Together.run(Stream.of(theirs, ours).map(system -> () -> system.start(false)));
            var machine = Machine.facts(ours.subject());
            MeasuredBuild against = measured(other.name(), theirs);
            MeasuredBuild current = measured(Build.CURRENT, ours);
            var runner = measureInTurn(List.of(against, current), phases);
            progress.begin("checking consistency", 1);
            var theirFindings = new ArrayList<String>();
            var ourFindings = new ArrayList<String>();
            // The checker expects the bindings of this build, and the other build may have fewer event types.
            Together.run(Stream.of(
                    () -> theirFindings.addAll(
                            check(other.name(), theirs, it -> !it.what().startsWith("binding of "))),
                    () -> ourFindings.addAll(check(Build.CURRENT, ours, _ -> true))));
            List<String> findings =
                    Stream.concat(theirFindings.stream(), ourFindings.stream()).toList();
            return new Comparison(
                    at,
                    machine,
                    setting,
                    plan,
                    other.name(),
                    runner.samples(against),
                    runner.samples(current),
                    findings);
        }
    }

    private MeasuredBuild measured(String name, IsolatedSystem system) throws IOException {
        return new MeasuredBuild(system, new ShopUnderLoad(system.subject(), plan, progress, name + ": "));
    }

    private Runner<MeasuredBuild, ObjectNode> measureInTurn(List<MeasuredBuild> builds, Set<Phase> phases)
            throws Exception {
        var runner = new Runner<MeasuredBuild, ObjectNode>(builds, plan.runs());
        runner.prepare(it -> it.shop().warmUp());
        if (phases.contains(Phase.SATURATED)) {
            Load closed = Load.closed(Load.CLOSED, plan.orders());
            runner.measure(
                    "saturated", it -> ComparedFigures.saturated(it.shop().place(closed)));
        }
        Together.run(builds.stream().map(it -> it.system()::vacuum));
        if (phases.contains(Phase.RATES) || phases.contains(Phase.PROXY)) {
            var paced = new Load("warming up", PACED_WARM_UP_RATE, Math.min(plan.warmUp(), PACED_WARM_UP_ORDERS));
            runner.prepare(it -> it.shop().place(paced));
        }
        if (phases.contains(Phase.RATES)) {
            for (int rate : plan.rates()) {
                Load open = Load.open(rate, plan.duration());
                runner.measure(
                        open.name(), it -> ComparedFigures.atRate(it.shop().place(open)));
            }
        }
        if (phases.contains(Phase.PROXY)) {
            runner.prepare(it -> it.connectThroughProxies(delay));
            runner.measure(
                    ComparedFigures.proxyScenario(delay),
                    it -> ComparedFigures.proxied(it.placeThroughProxies(delay, plan.duration())));
        }
        return runner;
    }

    private static List<String> check(String build, IsolatedSystem system, Predicate<Violation> applies) {
        return system.subject().checkConsistency(applies).stream()
                .map(finding -> build + ": " + finding)
                .toList();
    }
}
