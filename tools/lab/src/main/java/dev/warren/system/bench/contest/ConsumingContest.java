package dev.warren.system.bench.contest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.system.bench.runner.Median;
import dev.warren.system.bench.runner.Runner;
import dev.warren.system.bench.runner.Runner.Scenario;
import dev.warren.system.rig.Disruption.Direction;
import dev.warren.system.rig.Disruption.Fate;
import dev.warren.system.rig.TcpProxy;
import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.function.Consumer;

/** Compares Warren's handlers with a Spring AMQP listener, in each {@link ConsumingScenario}. */
record ConsumingContest(ContestServers servers, boolean shortRun, Consumer<String> progress) {

    private static final int ROUND_TRIPS = 301;

    /** Blocks for minutes, and returns the median of each figure by scenario and contestant. */
    JsonNode run(int rounds, Duration warmUpLimit) throws Exception {
        var contestants = new ArrayList<ConsumingContestant>();
        for (ContestEntry entry : ContestEntry.CONSUMING) {
            contestants.add(new ConsumingContestant(servers, entry, shortRun));
        }
        var runner = new Runner<ConsumingContestant, ObjectNode>(contestants, rounds).rotating();
        var warmUps = JsonNodeFactory.instance.objectNode();
        var figures = JsonNodeFactory.instance.objectNode();
        try (var proxy = TcpProxy.to(servers.database().port())) {
            // Delaying only the requests takes one timer for a round trip, so the timer's overshoot counts once.
            proxy.problem((direction, _) -> {
                if (direction == Direction.TO_SERVER) {
                    Thread.sleep(1);
                }
                return Fate.PASSES;
            });
            if (!shortRun) {
                // Each scenario has code of its own to load and compile.
                for (var scenario : ConsumingScenario.values()) {
                    runner.prepare(it -> measure("warm-up", scenario, it, proxy));
                }
            }
            runner.prepare(
                    it -> warmUps.set(it.name, new ContestWarmUp(warmUpLimit).run(it.process, it::warmUp, progress)));
            var scenarios = new LinkedHashMap<String, Scenario<ConsumingContestant, ObjectNode>>();
            for (var scenario : ConsumingScenario.values()) {
                scenarios.put(scenario.name(), it -> measure(runner.round() + " of " + rounds, scenario, it, proxy));
            }
            runner.measure(scenarios);
            for (var scenario : ConsumingScenario.values()) {
                var row = figures.putObject(scenario.name());
                contestants.forEach(it -> row.set(it.name, Median.of(runner.samples(it, scenario.name()))));
            }
            ContestantProcess any = contestants.getFirst().process;
            figures.putObject("roundTripMs")
                    .put(
                            "direct",
                            roundTripMillis(any.jdbcUrl(servers.database().port())))
                    .put("proxy", roundTripMillis(any.jdbcUrl(proxy.port())));
        }
        return figures.set("warmUp", warmUps);
    }

    private ObjectNode measure(String round, ConsumingScenario scenario, ConsumingContestant contestant, TcpProxy proxy)
            throws IOException, SQLException {
        int port = scenario == ConsumingScenario.DISTANT_DATABASE
                ? proxy.port()
                : servers.database().port();
        ObjectNode figures = contestant.measure(scenario, port);
        long rate = figures.path("messagesPerSecond").asLong();
        progress.accept("%s: %s, concurrency %s: %s %s messages/s"
                .formatted(round, scenario.title, scenario.concurrency, contestant.name, rate));
        return figures;
    }

    private static double roundTripMillis(String jdbcUrl) throws SQLException {
        double[] millis = new double[ROUND_TRIPS];
        try (var connection = DriverManager.getConnection(jdbcUrl);
                var query = connection.prepareStatement("select 1")) {
            for (int i = 0; i < millis.length; i++) {
                long start = System.nanoTime();
                query.execute();
                millis[i] = (System.nanoTime() - start) / 1e6;
            }
        }
        return Median.of(Arrays.stream(millis));
    }
}
