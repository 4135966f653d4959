package dev.warren.system.bench;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.system.bench.Measured.Latency;
import dev.warren.system.bench.Work.Batches;
import java.awt.Color;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.knowm.xchart.CategoryChart;
import org.knowm.xchart.CategoryChartBuilder;
import org.knowm.xchart.ChartEncoder;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.style.Styler.LegendLayout;
import org.knowm.xchart.style.Styler.LegendPosition;
import org.knowm.xchart.style.markers.SeriesMarkers;

/** A measurement as a page with its plots. */
public record Report(Measurement measurement) {
    static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /**
     * Writes it into a new folder, named after when the measurement began.
     *
     * @return the page
     */
    public Path write(Path results) throws IOException {
        Path folder = results.resolve(NAME.format(measurement.at()));
        Files.createDirectories(folder);
        Plots.latency(measurement.confirmed(), folder.resolve("latency.svg"));
        Plots.batches(measurement.batches(), folder.resolve("batches.svg"));
        Plots.cpu(cpuByWay(), folder.resolve("cpu.svg"));
        Files.writeString(folder.resolve("figures.json"), measurement.json() + "\n");
        return Files.writeString(folder.resolve("report.md"), text());
    }

    private Map<String, JsonNode> cpuByWay() {
        var ways = new LinkedHashMap<String, JsonNode>();
        JsonNode figures = measurement.figures();
        ways.put(Stint.CLOSED, figures.get("cpuMsPerOrder"));
        figures.get("cpuMsPerOrderAt").properties().forEach(it -> ways.put(it.getKey(), it.getValue()));
        return ways;
    }

    String text() {
        return String.format(
                Locale.ROOT,
                """
                # Benchmark results of %s

                ```text
                %s
                ```

                ![Latency](latency.svg)
                ![Batches](batches.svg)
                ![CPU time](cpu.svg)

                ## Batches

                %s

                ## Each run

                %s

                ## Method

                - After %,d warm-up orders, %,d orders were placed in a closed loop over %s connections. Latency was
                  then measured at %s, for %s s each. The measurement ran %s.
                - The load driver places each order over HTTP with an idempotency key. It runs on the same machine as
                  the system.
                - An order counts as accepted when its 202 response arrives. Its confirmation time is %s.
                - Latency is measured from the time an order was scheduled to be placed, even if it was sent later.
                - The CPU time of a process includes its running and exited child processes. It is counted from the
                  first order until the last order is confirmed, its user is notified, the broker has confirmed
                  its messages and its webhooks are delivered.
                - The broker's limit is the median rate of confirmed messages in RabbitMQ's PerfTest, divided by the
                  number of messages per order. PerfTest runs before and after the closed loop, and the two rates are
                  averaged: `PerfTest %s`

                %s

                ## Machine

                %s
                """,
                NAME.format(measurement.at()),
                measurement.lines().collect(Collectors.joining("\n")),
                batches(),
                runs(),
                measurement.plan().warmUp(),
                measurement.plan().orders(),
                measurement.plan().connections(),
                measurement.plan().rates().stream()
                        .map(rate -> rate + " orders/s")
                        .collect(Collectors.joining(" and ")),
                measurement.plan().lasting().toSeconds(),
                times(),
                measurement.clock(),
                String.join(" ", measurement.perfTest()),
                consistency(),
                listed(measurement.machine()));
    }

    static String listed(Map<String, String> facts) {
        return facts.entrySet().stream()
                .map(fact -> "- %s: %s".formatted(fact.getKey(), fact.getValue()))
                .collect(Collectors.joining("\n"));
    }

    private String times() {
        int times = measurement.runs().size();
        return times == 1 ? "once" : times + " times; the results are the medians";
    }

    private String batches() {
        var services = measurement.batches();
        List<String> sizes =
                List.copyOf(services.values().iterator().next().shares().keySet());
        var rows = services.entrySet().stream()
                .map(service -> String.format(
                        Locale.ROOT,
                        "| %s | %.1f | %s |",
                        service.getKey(),
                        service.getValue().mean(),
                        service.getValue().shares().values().stream()
                                .map(share -> String.format(Locale.ROOT, "%.0f %%", 100 * share))
                                .collect(Collectors.joining(" | "))))
                .collect(Collectors.joining("\n"));
        return "| inputs per batch | mean | %s |\n|---|---:|%s\n%s"
                .formatted(String.join(" | ", sizes), "---:|".repeat(sizes.size()), rows);
    }

    private String runs() {
        return measurement.runs().stream()
                .map(run -> {
                    var figures = Figures.of(run);
                    return String.format(
                            Locale.ROOT,
                            "| %.0f | %.3f | %.0f | %.1f %% | %,d | %s | %s | %s |",
                            figures.get("ordersPerSecond").asDouble(),
                            figures.at("/cpuMsPerOrder/total").asDouble(),
                            figures.get("brokerLimitMessagesPerSecond").asDouble(),
                            100 * figures.get("ratioToBrokerLimit").asDouble(),
                            run.left().orders(),
                            run.left().messages(),
                            mebibytes(run.left().databases()),
                            mebibytes(run.left().heap()));
                })
                .collect(Collectors.joining("\n", """
                        | orders/s | CPU-ms per order | PerfTest, messages/s | ratio to the broker's limit | orders stored afterwards | messages in queues \
                        | MiB of databases | MiB of live heap in the services |
                        |---:|---:|---:|---:|---:|---:|---:|---:|
                        """, ""));
    }

    private static long mebibytes(long bytes) {
        return bytes >> 20;
    }

    private String consistency() {
        return measurement.findings().isEmpty()
                ? "The consistency check passed: orders, credit, payments, messages and notifications agree."
                : "**The consistency check failed or could not be completed.** Its findings follow the results above.";
    }

    /** Figures as pictures, in SVG. */
    static final class Plots {
        private static final int WIDTH = 1200;
        private static final int HEIGHT = 420;

        /** Beyond one in so many a percentile is the fate of a single order. */
        private static final double RAREST = 1e5;

        /** Milliseconds: there is no zero on a logarithmic axis. */
        private static final double SHORTEST = 0.1;

        private Plots() {}

        /** Each stint's latency by percentile: on the logarithmic axis every decade is a nine more. */
        static void latency(Map<String, Latency> confirmed, Path file) throws IOException {
            XYChart chart = new XYChartBuilder()
                    .width(WIDTH)
                    .height(HEIGHT)
                    .title("Latency from the scheduled time of an order to its confirmation")
                    .xAxisTitle("1 in N orders was slower (100 = p99)")
                    .yAxisTitle("milliseconds")
                    .build();
            chart.getStyler().setXAxisLogarithmic(true).setYAxisLogarithmic(true);
            // From one power of ten to another: only these are named on a logarithmic axis.
            chart.getStyler().setYAxisMin(decade(shortest(confirmed), Math::floor));
            chart.getStyler().setYAxisMax(decade(longest(confirmed), Math::ceil));
            chart.getStyler().setLegendPosition(LegendPosition.OutsideS).setLegendLayout(LegendLayout.Horizontal);
            chart.getStyler().setChartBackgroundColor(Color.WHITE);
            confirmed.forEach((stint, latency) -> {
                List<Latency.Step> steps =
                        latency.steps().filter(step -> oneOf(step) <= RAREST).toList();
                chart.addSeries(
                                stint,
                                steps.stream().map(Plots::oneOf).toList(),
                                steps.stream()
                                        .map(step -> Math.max(SHORTEST, step.millis()))
                                        .toList())
                        .setMarker(SeriesMarkers.NONE);
            });
            ChartEncoder.saveChart(chart, file.toString(), "svg");
        }

        private static double decade(double millis, DoubleUnaryOperator whole) {
            return Math.pow(10, whole.applyAsDouble(Math.log10(millis)));
        }

        private static double shortest(Map<String, Latency> all) {
            return Math.max(SHORTEST, millis(all).min().orElse(SHORTEST));
        }

        private static double longest(Map<String, Latency> all) {
            return Math.max(10 * SHORTEST, millis(all).max().orElse(SHORTEST));
        }

        private static DoubleStream millis(Map<String, Latency> all) {
            return all.values().stream().flatMap(Latency::steps).mapToDouble(Latency.Step::millis);
        }

        private static double oneOf(Latency.Step step) {
            return 100 / (100 - step.percent());
        }

        /** How large the batches of each service were. */
        static void batches(Map<String, Batches> batches, Path file) throws IOException {
            CategoryChart chart = bars("Batches by size", "inputs per transaction", "% of batches");
            batches.forEach((service, it) -> {
                var shares = it.shares();
                chart.addSeries(
                        service,
                        List.copyOf(shares.keySet()),
                        shares.values().stream().map(share -> 100 * share).toList());
            });
            ChartEncoder.saveChart(chart, file.toString(), "svg");
        }

        /** What each process has used for an order, by the way in which orders were placed. */
        static void cpu(Map<String, JsonNode> cpuMsPerOrder, Path file) throws IOException {
            CategoryChart chart = bars("CPU time per order", "", "milliseconds");
            var processes = new LinkedHashSet<String>();
            cpuMsPerOrder.values().forEach(byProcess -> byProcess.fieldNames().forEachRemaining(processes::add));
            processes.removeAll(Figures.SUMS);
            cpuMsPerOrder.forEach((way, byProcess) -> chart.addSeries(
                    way,
                    List.copyOf(processes),
                    processes.stream()
                            .map(process -> byProcess.path(process).asDouble())
                            .toList()));
            ChartEncoder.saveChart(chart, file.toString(), "svg");
        }

        private static CategoryChart bars(String title, String x, String y) {
            CategoryChart chart = new CategoryChartBuilder()
                    .width(WIDTH)
                    .height(HEIGHT)
                    .title(title)
                    .xAxisTitle(x)
                    .yAxisTitle(y)
                    .build();
            chart.getStyler().setLegendPosition(LegendPosition.OutsideS).setLegendLayout(LegendLayout.Horizontal);
            chart.getStyler().setChartBackgroundColor(Color.WHITE);
            return chart;
        }
    }
}
