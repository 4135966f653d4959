package dev.warren.system.bench.contest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.local.errors.LocalException;
import dev.warren.system.bench.runner.Median;
import dev.warren.system.bench.runner.Runner;
import dev.warren.system.bench.runner.Runner.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Compares programs that store orders and publish events, at full speed and then at each fixed rate.
 *
 * @param seconds the duration of each measurement
 */
record PublishingContest(List<ContestEntry> entries, List<Integer> rates, int seconds, Consumer<String> progress) {

    private static final String THROUGHPUT = "throughput";

    /**
     * Blocks for minutes.
     *
     * @return by contestant, the median of each figure, the range of its rate, and the figures of its warm-up
     * @throws LocalException {@code EVENTS_LOST}
     */
    JsonNode run(ContestServers servers, int rounds, Duration warmUpLimit) throws Exception {
        var contestants = new ArrayList<PublishingContestant>();
        for (ContestEntry entry : entries) {
            contestants.add(new PublishingContestant(servers, entry));
        }
        var runner = new Runner<PublishingContestant, JsonNode>(contestants, rounds).rotating();
        runner.prepare(it -> it.process.awaitAnswer());
        var warmUps = JsonNodeFactory.instance.objectNode();
        runner.prepare(
                it -> warmUps.set(it.name, new ContestWarmUp(warmUpLimit).run(it.process, it::warmUp, progress)));

        var scenarios = new LinkedHashMap<String, Scenario<PublishingContestant, JsonNode>>();
        scenarios.put(THROUGHPUT, it -> {
            JsonNode figures = it.measure(PublishingContestant.FULL_SPEED, seconds);
            progress.accept("%s of %s: %s %s".formatted(runner.round(), rounds, it.name, figures));
            return figures;
        });
        rates.forEach(rate -> scenarios.put(rate + "/s", it -> {
            JsonNode latency = it.measure(rate, seconds).get("latencyMs");
            progress.accept("%s of %s: %s %s/s %s".formatted(runner.round(), rounds, it.name, rate, latency));
            return latency;
        }));
        runner.measure(scenarios);

        var figures = JsonNodeFactory.instance.objectNode();
        for (var contestant : contestants) {
            List<JsonNode> throughput = runner.samples(contestant, THROUGHPUT);
            ObjectNode summary = Median.of(throughput);
            ObjectNode latency = summary.putObject("latencyMs");
            rates.forEach(rate -> latency.set(rate + "/s", Median.of(runner.samples(contestant, rate + "/s"))));
            var range = throughput.stream()
                    .mapToDouble(it -> it.path("eventsPerSecond").asDouble())
                    .summaryStatistics();
            summary.putArray("eventsPerSecondRange").add(range.getMin()).add(range.getMax());
            figures.set(contestant.name, summary.set("warmUp", warmUps.get(contestant.name)));
        }
        return figures;
    }

    /** Formats the result of {@link #run}. */
    static List<String> lines(JsonNode figures) {
        var lines = new ArrayList<String>();
        lines.add("Throughput (range), CPU-ms per event by process, and milliseconds from commit to delivery at"
                + " each rate (p50 / p99)");
        figures.forEachEntry((contestant, it) -> lines.add(row(contestant, it)));
        figures.forEachEntry((contestant, it) -> lines.add(ContestWarmUp.line(contestant, it.path("warmUp"))));
        return lines;
    }

    private static String row(String contestant, JsonNode figures) {
        var row = new StringBuilder(String.format(
                Locale.ROOT,
                "%-18s %6.0f events/s (%.0f to %.0f)",
                contestant,
                figures.path("eventsPerSecond").asDouble(),
                figures.at("/eventsPerSecondRange/0").asDouble(),
                figures.at("/eventsPerSecondRange/1").asDouble()));
        figures.path("cpuMsPerEvent")
                .forEachEntry((process, millis) ->
                        row.append(String.format(Locale.ROOT, "  %s %.3f", process, millis.asDouble())));
        figures.path("latencyMs")
                .forEachEntry((rate, millis) -> row.append(String.format(
                        Locale.ROOT,
                        "  %s %.1f / %.1f",
                        rate,
                        millis.path("p50").asDouble(),
                        millis.path("p99").asDouble())));
        return row.toString();
    }
}
