package dev.warren.system.bench;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.system.bench.Work.Batches;
import dev.warren.system.bench.runner.Latency;
import java.awt.Color;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import org.knowm.xchart.CategoryChart;
import org.knowm.xchart.CategoryChartBuilder;
import org.knowm.xchart.ChartEncoder;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.style.Styler.LegendLayout;
import org.knowm.xchart.style.Styler.LegendPosition;
import org.knowm.xchart.style.markers.SeriesMarkers;

/** Draws the charts of a measurement, in SVG. */
final class Plots {
    private static final int WIDTH = 1200;
    private static final int HEIGHT = 420;

    /** A rarer percentile than one in so many would show a single order. */
    private static final double RAREST = 1e5;

    /** Milliseconds: there is no zero on a logarithmic axis. */
    private static final double SHORTEST = 0.1;

    private Plots() {}

    static void write(Measurement measurement, Path folder) throws IOException {
        latency(measurement.confirmed(), folder.resolve("latency.svg"));
        batches(measurement.batches(), folder.resolve("batches.svg"));
        JsonNode figures = measurement.figures();
        var cpuByLoad = new LinkedHashMap<String, JsonNode>();
        cpuByLoad.put(Load.CLOSED, figures.get("cpuMsPerOrder"));
        figures.get("cpuMsPerOrderAt").forEachEntry(cpuByLoad::put);
        cpu(cpuByLoad, folder.resolve("cpu.svg"));
    }

    /** Draws each load's latency by percentile. Each decade of the axis adds a nine, as from p99 to p99.9. */
    private static void latency(Map<String, Latency> confirmed, Path file) throws IOException {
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
        confirmed.forEach((load, latency) -> {
            List<Latency.Step> steps =
                    latency.steps().filter(step -> oneOf(step) <= RAREST).toList();
            chart.addSeries(
                            load,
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

    private static void batches(Map<String, Batches> batches, Path file) throws IOException {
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

    /** @param cpuMsPerOrder by load, and then by process */
    private static void cpu(Map<String, JsonNode> cpuMsPerOrder, Path file) throws IOException {
        CategoryChart chart = bars("CPU time per order", "", "milliseconds");
        var processes = new LinkedHashSet<String>();
        cpuMsPerOrder.values().forEach(byProcess -> byProcess.fieldNames().forEachRemaining(processes::add));
        processes.removeAll(Figures.SUMS);
        cpuMsPerOrder.forEach((load, byProcess) -> chart.addSeries(
                load,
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
