package dev.warren.system.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
 * @param findings the violations that the consistency check found in either build
 */
record ComparisonReport(
        Instant at,
        Map<String, String> machine,
        Setting setting,
        Bench.Plan plan,
        String name,
        Series against,
        Series current,
        List<String> findings) {

    static final String THIS_BUILD = "this build";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String ROW = "%-48s %10s %10s %6s   %s";

    List<String> lines() {
        var lines = new ArrayList<>(List.of(setting.heading()));
        for (String load : current.loads()) {
            lines.add(ROW.formatted(load, name, THIS_BUILD, "ratio", "each run"));
            for (String figure : current.figures(load)) {
                double ratio = ratio(load, figure);
                lines.add(ROW.formatted(
                        "  " + figure,
                        rounded(against.median(load, figure)),
                        rounded(current.median(load, figure)),
                        Double.isFinite(ratio) ? String.format(Locale.ROOT, "%.2f", ratio) : "-",
                        rounded(against.runs(load, figure)) + " | " + rounded(current.runs(load, figure))));
            }
        }
        lines.addAll(findings.isEmpty() ? List.of("The consistency check passed for both builds.") : findings);
        return lines;
    }

    private double ratio(String load, String figure) {
        return current.median(load, figure) / against.median(load, figure);
    }

    private static String rounded(double value) {
        return String.format(Locale.ROOT, value < 10 ? "%.2f" : "%.1f", value);
    }

    private static String rounded(List<Double> values) {
        return values.stream().map(ComparisonReport::rounded).collect(Collectors.joining(" "));
    }

    /** Returns one line in which nothing is rounded. */
    String json() {
        ObjectNode root =
                JSON.createObjectNode().put("setting", setting.label()).put("against", name);
        ObjectNode loads = root.putObject("comparison");
        for (String load : current.loads()) {
            ObjectNode figures = loads.putObject(load);
            for (String figure : current.figures(load)) {
                double ratio = ratio(load, figure);
                ObjectNode values = figures.putObject(figure)
                        .put("against", against.median(load, figure))
                        .put("current", current.median(load, figure))
                        .put("ratio", Double.isFinite(ratio) ? Double.valueOf(ratio) : null);
                against.runs(load, figure).forEach(values.putArray("againstRuns")::add);
                current.runs(load, figure).forEach(values.putArray("currentRuns")::add);
            }
        }
        findings.forEach(root.putArray("findings")::add);
        return root.toString();
    }

    /** Writes the page and the JSON into a new folder, and returns the page. */
    Path write(Path results) throws IOException {
        Path folder = Files.createDirectories(results.resolve(Report.NAME.format(at)));
        Files.writeString(folder.resolve("figures.json"), json() + "\n");
        return Files.writeString(folder.resolve("report.md"), text());
    }

    private String text() {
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
                Report.NAME.format(at),
                String.join("\n", lines()),
                plan.warmUp(),
                plan.runs(),
                plan.orders(),
                plan.connections(),
                plan.lasting().toSeconds(),
                Report.listed(machine));
    }
}
