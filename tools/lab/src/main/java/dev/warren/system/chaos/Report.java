package dev.warren.system.chaos;

import static dev.warren.system.chaos.runner.FaultRunner.seconds;

import dev.warren.system.chaos.Sampler.Sample;
import dev.warren.system.chaos.Schedule.Planned;
import dev.warren.system.chaos.runner.FaultRunner.Applied;
import dev.warren.system.chaos.runner.FaultRunner.Result;
import java.awt.Color;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.knowm.xchart.AnnotationLine;
import org.knowm.xchart.AnnotationText;
import org.knowm.xchart.ChartEncoder;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.style.Styler.LegendPosition;
import org.knowm.xchart.style.markers.SeriesMarkers;

/**
 * The result of {@code ./warren chaos}, as a page with a plot and as lines of text.
 *
 * @param accepted the number of accepted orders
 */
record Report(Plan plan, Result<Planned> result, List<Sample> samples, int accepted) {

    private static final String LINE = "%3s  %8s  %-22s %-38s %8s  %s";
    private static final String ROW = "<tr><td class=n>%s<td class=n>%s<td>%s<td>%s<td class=n>%s<td class=n>%s";

    String summary() {
        long kinds = result.faults().stream()
                .map(it -> it.planned().kind())
                .distinct()
                .count();
        return "orders %s, faults %s of %s kinds, violations %s, seed %s"
                .formatted(
                        accepted,
                        result.faults().size(),
                        kinds,
                        result.violations().size(),
                        plan.seed());
    }

    /** Returns a line for each fault, and for each recovery target. */
    List<String> timeline() {
        var header = Stream.of(LINE.formatted("#", "start", "injected fault", "target", "duration", "recovery time"));
        return Stream.of(header, rows(LINE, Kind::name), figures())
                .flatMap(it -> it)
                .toList();
    }

    private Stream<String> rows(String format, Function<Kind, String> name) {
        return result.faults().stream()
                .map(it -> format.formatted(
                        it.planned().number(),
                        seconds(it.begun()),
                        name.apply(it.planned().kind()),
                        it.planned().target(),
                        seconds(it.took()),
                        recovery(it)
                                .map(time -> time.isZero() ? "no drop in throughput" : seconds(time))
                                .orElse("no recovery seen before the next fault")));
    }

    private Optional<Duration> recovery(Applied<Planned> fault) {
        int next = result.faults().indexOf(fault) + 1;
        Duration until = next < result.faults().size()
                ? result.faults().get(next).begun()
                : samples.getLast().at();
        return Recovery.of(samples, 1e9 / plan.load().interval().toNanos(), fault.begun(), until);
    }

    private Stream<String> figures() {
        return Stream.of(
                figure("a service was killed", 15, Kind.SERVICE_KILLED),
                figure("the broker was killed", 30, Kind.BROKER_KILLED),
                figure("PostgreSQL was killed", 30, Kind.DATABASE_KILLED));
    }

    private String figure(String what, int targetSeconds, Kind kind) {
        var injected = result.faults().stream()
                .filter(it -> it.planned().kind() == kind)
                .toList();
        var measured = injected.stream().flatMap(it -> recovery(it).stream()).toList();
        String longest = measured.isEmpty() ? "not measured" : seconds(Collections.max(measured));
        return "longest recovery after %s: %s (target: %s s; faults injected: %s, measured: %s)"
                .formatted(what, longest, targetSeconds, injected.size(), measured.size());
    }

    String html() {
        String rows = rows(ROW, kind -> escaped(kind.description)).collect(Collectors.joining("\n"));
        String violations = result.violations().stream()
                .map(violation -> "<li>" + escaped(violation))
                .collect(Collectors.joining("\n", "<ul>", "</ul>"));
        return """
                <!doctype html>
                <html lang="en"><meta charset="utf-8"><title>Chaos, seed %s</title>
                <style>body{font:15px/1.5 system-ui;margin:2rem;max-width:1200px}table{border-collapse:collapse}\
                td,th{padding:.2rem 1rem .2rem 0;text-align:left;vertical-align:top;border-bottom:1px solid #ddd}\
                td.n{text-align:right;white-space:nowrap;font-variant-numeric:tabular-nums}svg{max-width:100%%;height:auto}</style>
                <h1>%s</h1>
                <p>To repeat this run, use <code>./warren chaos --orders %s --seed %s</code>
                and add the other options that you used.</p>
                %s
                <h2>Violations</h2>
                %s
                <h2>Recovery</h2>
                <p>Recovery is the time from the start of a fault until orders complete at 95 %% or more of the rate
                at which they are placed, measured over four seconds.</p>
                <ul>%s</ul>
                <h2>Injected faults</h2>
                <p>The chaos run caused each of these faults on purpose.</p>
                <table><tr><th>#<th>start<th>injected fault<th>target<th>duration<th>recovery time
                %s
                </table></html>
                """.formatted(
                        plan.seed(),
                        escaped(summary()),
                        plan.load().orders(),
                        plan.seed(),
                        Plot.svg(samples, result.faults()),
                        result.violations().isEmpty() ? "<p>None.</p>" : violations,
                        figures().map(figure -> "<li>" + escaped(figure)).collect(Collectors.joining()),
                        rows);
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    /** Throughput over time, with a line where each fault begins, as SVG. */
    private static final class Plot {
        private static final Duration SMOOTHED_OVER = Duration.ofSeconds(2);
        private static final int WIDTH = 1200;
        private static final int HEIGHT = 420;

        private Plot() {}

        static String svg(List<Sample> samples, List<Applied<Planned>> faults) {
            XYChart chart = new XYChartBuilder()
                    .width(WIDTH)
                    .height(HEIGHT)
                    .xAxisTitle("seconds")
                    .yAxisTitle("orders per second")
                    .build();
            chart.getStyler().setYAxisMin(0d);
            chart.getStyler().setLegendPosition(LegendPosition.OutsideS).setChartBackgroundColor(Color.WHITE);
            double top = Math.max(
                    series(chart, "accepted", samples, Sample::accepted),
                    series(chart, "confirmed or cancelled", samples, Sample::ended));
            for (Applied<Planned> fault : faults) {
                double at = fault.begun().toMillis() / 1e3;
                chart.addAnnotation(new AnnotationLine(at, true, false));
                chart.addAnnotation(
                        new AnnotationText(Integer.toString(fault.planned().number()), at, top * 1.02, false));
            }
            var svg = new ByteArrayOutputStream();
            try {
                ChartEncoder.saveChart(chart, svg, "svg");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            String text = svg.toString(StandardCharsets.UTF_8);
            return text.substring(text.indexOf("<svg"));
        }

        /** Returns the highest value. */
        private static double series(XYChart chart, String name, List<Sample> samples, ToLongFunction<Sample> count) {
            var at = new ArrayList<Double>();
            var rate = new ArrayList<Double>();
            int from = 0;
            for (Sample to : samples) {
                while (to.at().minus(samples.get(from).at()).compareTo(SMOOTHED_OVER) > 0) {
                    from++;
                }
                double over = to.at().minus(samples.get(from).at()).toMillis() / 1e3;
                at.add(to.at().toMillis() / 1e3);
                rate.add(over == 0 ? 0 : (count.applyAsLong(to) - count.applyAsLong(samples.get(from))) / over);
            }
            chart.addSeries(name, at, rate).setMarker(SeriesMarkers.NONE);
            return Collections.max(rate);
        }
    }
}
