package dev.warren.system.bench;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.system.bench.runner.Median;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The results of a comparison: the median of each build, and the ratio of this build's median to the other's.
 *
 * @param name the name of the other build
 * @param against the other build's samples by scenario, as {@code current} holds those of this build
 * @param findings the violations that the consistency check found in either build
 */
record Comparison(
        Instant at,
        Map<String, String> machine,
        Setting setting,
        Plan plan,
        String name,
        Map<String, List<ObjectNode>> against,
        Map<String, List<ObjectNode>> current,
        List<String> findings)
        implements Report {

    private static final String ROW = "%-48s %10s %10s %6s   %s";

    /** One figure, with its value in every run of both builds. */
    private record Row(String figure, List<Double> against, List<Double> current) {
        double ratio() {
            return median(current) / median(against);
        }
    }

    private List<Row> rows(String scenario) {
        return current.getOrDefault(scenario, List.of())
                .getFirst()
                .propertyStream()
                .map(Map.Entry::getKey)
                .map(figure -> new Row(figure, runs(against, scenario, figure), runs(current, scenario, figure)))
                .toList();
    }

    private static List<Double> runs(Map<String, List<ObjectNode>> samples, String scenario, String figure) {
        return samples.getOrDefault(scenario, List.of()).stream()
                .map(it -> it.required(figure).asDouble())
                .toList();
    }

    private static double median(List<Double> runs) {
        return Median.of(runs.stream().mapToDouble(it -> it));
    }

    @Override
    public List<String> lines() {
        var lines = new ArrayList<>(List.of(setting.heading()));
        for (String scenario : current.keySet()) {
            lines.add(ROW.formatted(scenario, name, Build.CURRENT, "ratio", "each run"));
            for (Row row : rows(scenario)) {
                lines.add(ROW.formatted(
                        "  " + row.figure(),
                        rounded(median(row.against())),
                        rounded(median(row.current())),
                        Double.isFinite(row.ratio()) ? String.format(Locale.ROOT, "%.2f", row.ratio()) : "-",
                        rounded(row.against()) + " | " + rounded(row.current())));
            }
        }
        lines.addAll(findings.isEmpty() ? List.of("The consistency check passed for both builds.") : findings);
        return lines;
    }

    private static String rounded(double value) {
        return String.format(Locale.ROOT, value < 10 ? "%.2f" : "%.1f", value);
    }

    private static String rounded(List<Double> values) {
        return values.stream().map(Comparison::rounded).collect(Collectors.joining(" "));
    }

    @Override
    public String json() {
        ObjectNode root = JsonNodeFactory.instance
                .objectNode()
                .put("setting", setting.label())
                .put("against", name);
        ObjectNode scenarios = root.putObject("comparison");
        for (String scenario : current.keySet()) {
            ObjectNode figures = scenarios.putObject(scenario);
            for (Row row : rows(scenario)) {
                ObjectNode values = figures.putObject(row.figure())
                        .put("against", median(row.against()))
                        .put("current", median(row.current()))
                        .put("ratio", Double.isFinite(row.ratio()) ? Double.valueOf(row.ratio()) : null);
                row.against().forEach(values.putArray("againstRuns")::add);
                row.current().forEach(values.putArray("currentRuns")::add);
            }
        }
        findings.forEach(root.putArray("findings")::add);
        return root.toString();
    }

    @Override
    public String page() {
        return String.format(
                Locale.ROOT,
                """
                # Comparison with %s of %s

                ```text
                %s
                ```

                ## Method

                - Each build ran with its own broker and database, and was warmed up with %,d orders.
                - The builds were measured in turn. Runs for each build and load: %s. The results are the medians.
                - A saturated run is %,d orders over %s connections. A run at a fixed rate lasts %s s.
                - Latency is the time from the scheduled placing of an order to the commit that confirms it.
                - Warren's CPU time is that of the services, the approver, the broker and the database.
                - The database delay is added once to each round trip. Only that load uses a proxy.

                ## Machine

                %s
                """,
                name,
                TIME.format(at),
                String.join("\n", lines()),
                plan.warmUp(),
                plan.runs(),
                plan.orders(),
                plan.connections(),
                plan.duration().toSeconds(),
                Machine.listed(machine));
    }
}
