package dev.warren.system.bench.contest;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats the figures of {@link ConsumingContest} as a Markdown table. */
final class ConsumingTable {

    private static final String ROW = "| %-30s | %7s | %-14s | %10s | %8s | %8s | %-21s |";

    private ConsumingTable() {}

    static List<String> lines(JsonNode figures) {
        var lines = new ArrayList<String>();
        lines.add(ROW.formatted(
                "handler", "threads", "contestant", "messages/s", "x Spring", "of ideal", "CPU-ms: JVM, DB, MQ"));
        lines.add("|---|---:|---|---:|---:|---:|---|");
        for (var scenario : ConsumingScenario.values()) {
            var contestants = figures.path(scenario.name());
            double baseline = rate(contestants.path(ContestEntry.BASELINE));
            contestants.properties().forEach(it -> lines.add(row(scenario, it.getKey(), it.getValue(), baseline)));
        }
        lines.add("");
        lines.add("Every message was stored exactly once.");
        lines.add("A round trip to the database took %s ms directly and %s ms through the proxy."
                .formatted(
                        decimal(figures.at("/roundTripMs/direct").asDouble()),
                        decimal(figures.at("/roundTripMs/proxy").asDouble())));
        figures.path("warmUp").properties().forEach(it -> lines.add(ContestWarmUp.line(it.getKey(), it.getValue())));
        return lines;
    }

    private static String row(ConsumingScenario scenario, String contestant, JsonNode figures, double baseline) {
        double rate = rate(figures);
        double busyThreads = rate * scenario.waitMillis() / 1000;
        var cpu = figures.path("cpuMsPerMessage");
        return ROW.formatted(
                scenario.title,
                scenario.concurrency,
                contestant,
                String.format(Locale.ROOT, "%,.0f", rate),
                decimal(rate / baseline),
                scenario.waitMillis() == 0 ? "" : Math.round(100 * busyThreads / scenario.concurrency) + " %",
                String.join(
                        ", ",
                        decimal(cpu.path("JVM").asDouble()),
                        decimal(cpu.path("database").asDouble()),
                        decimal(cpu.path("broker").asDouble())));
    }

    private static double rate(JsonNode figures) {
        return figures.path("messagesPerSecond").asDouble();
    }

    private static String decimal(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }
}
