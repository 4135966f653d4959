package dev.warren.system.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.system.rig.Disruption.Direction;
import dev.warren.system.rig.Disruption.Fate;
import dev.warren.system.rig.TcpProxy;
import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** Compares Warren's handlers with a Spring AMQP listener. The contestants take turns, so they share the machine's noise. */
final class ConsumingContest {

    /** The contestant to which the others are compared. */
    static final String BASELINE = "spring-amqp";

    private final ContestServers servers;
    private final boolean shortRun;
    private final Consumer<String> progress;
    private final List<ConsumingRunner> runners = new ArrayList<>();

    ConsumingContest(ContestServers servers, boolean shortRun, Consumer<String> progress)
            throws IOException, SQLException {
        this.servers = servers;
        this.shortRun = shortRun;
        this.progress = progress;
        runners.add(new ConsumingRunner(servers, BASELINE, "spring-amqp", "SpringAmqpConsumer"));
        runners.add(new ConsumingRunner(servers, "warren", "warren", "WarrenConsumer"));
        runners.add(new ConsumingRunner(servers, "warren-starter", "warren-spring-boot", "WarrenStarterConsumer"));
    }

    /** Blocks for minutes, and returns the median of each figure by scenario and contestant. */
    JsonNode run(int rounds, Duration warmUpLimit) throws IOException, SQLException {
        try (var proxy = TcpProxy.to(servers.database().port())) {
            // Delaying only the requests takes one timer for a round trip, so the timer's overshoot counts once.
            proxy.problem((direction, piece) -> {
                if (direction == Direction.TO_SERVER) {
                    Thread.sleep(1);
                }
                return Fate.PASSES;
            });
            var scenarios = List.of(ConsumingScenario.values());
            if (!shortRun) {
                // Each scenario has code of its own to load and compile.
                round("warm-up", scenarios, proxy);
            }
            var warmUps = JsonNodeFactory.instance.objectNode();
            for (var runner : runners) {
                warmUps.set(runner.name(), warmUp(runner, warmUpLimit));
            }
            var measured = new ArrayList<ObjectNode>();
            for (int round = 1; round <= rounds; round++) {
                measured.add(round("%s of %s".formatted(round, rounds), scenarios, proxy));
                Collections.rotate(runners, 1);
            }
            return ((ObjectNode) Figures.median(measured)).set("warmUp", warmUps);
        }
    }

    private ObjectNode warmUp(ConsumingRunner runner, Duration limit) throws IOException, SQLException {
        var scenario = ConsumingScenario.FOUR_THREADS;
        ContestWarmUp.Load load = () -> runner.measure(
                        scenario,
                        servers.database().port(),
                        OrderMessages.random(scenario.messages(shortRun), scenario.isOrdered()))
                .path("messagesPerSecond")
                .asDouble();
        return new ContestWarmUp(limit).run(runner.process(), load, progress);
    }

    private ObjectNode round(String label, List<ConsumingScenario> scenarios, TcpProxy proxy)
            throws IOException, SQLException {
        var figures = JsonNodeFactory.instance.objectNode();
        int direct = servers.database().port();
        for (var scenario : scenarios) {
            var messages = OrderMessages.random(scenario.messages(shortRun), scenario.isOrdered());
            int port = scenario == ConsumingScenario.DISTANT_DATABASE ? proxy.port() : direct;
            var row = figures.putObject(scenario.name());
            for (var runner : runners) {
                var turn = runner.measure(scenario, port, messages);
                row.set(runner.name(), turn);
                progress.accept("%s: %s, concurrency %s: %s %s messages/s"
                        .formatted(
                                label,
                                scenario.title,
                                scenario.concurrency,
                                runner.name(),
                                turn.path("messagesPerSecond").asLong()));
            }
        }
        figures.putObject("roundTripMs")
                .put("direct", roundTripMillis(direct))
                .put("proxy", roundTripMillis(proxy.port()));
        return figures;
    }

    private double roundTripMillis(int port) throws SQLException {
        double[] millis = new double[301];
        try (var connection = DriverManager.getConnection(runners.getFirst().jdbcUrl(port));
                var query = connection.prepareStatement("select 1")) {
            for (int i = 0; i < millis.length; i++) {
                long start = System.nanoTime();
                query.execute();
                millis[i] = (System.nanoTime() - start) / 1e6;
            }
        }
        return Figures.median(Arrays.stream(millis));
    }
}
