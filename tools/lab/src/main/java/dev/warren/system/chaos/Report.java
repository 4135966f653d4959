package dev.warren.system.chaos;

import dev.warren.system.chaos.Outcome.Done.Recovered;
import dev.warren.system.chaos.Outcome.Sampler.Sample;
import java.awt.Color;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.knowm.xchart.AnnotationLine;
import org.knowm.xchart.AnnotationText;
import org.knowm.xchart.ChartEncoder;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.style.Styler.LegendPosition;
import org.knowm.xchart.style.markers.SeriesMarkers;

/** A run as a page, with the plot in it, and as lines of text. */
final class Report {

    private final Outcome outcome;
    private final List<Recovered> faults;

    Report(Outcome outcome) {
        this.outcome = outcome;
        this.faults = outcome.recoveries();
    }

    /** A line for each fault, and the promised figures. */
    Stream<String> timeline() {
        String header = "%3s  %8s  %-22s %-38s %8s  %s"
                .formatted("#", "start", "injected fault", "target", "duration", "recovery time");
        Stream<String> rows = faults.stream()
                .map(it -> String.format(
                        Locale.ROOT,
                        "%3s  %6.1f s  %-22s %-38s %6.1f s  %s",
                        it.fault().planned().number(),
                        seconds(it.fault().begun()),
                        it.fault().planned().kind(),
                        it.fault().planned().target(),
                        seconds(it.fault().took()),
                        recovered(it)));
        return Stream.concat(Stream.concat(Stream.of(header), rows), figures());
    }

    private Stream<String> figures() {
        return Stream.of(
                figure("a service was killed", 15, Kind.SERVICE_KILLED),
                figure("the broker was killed", 30, Kind.BROKER_KILLED),
                figure("PostgreSQL was killed", 30, Kind.DATABASE_KILLED));
    }

    private String figure(String what, int promisedSeconds, Kind kind) {
        var seen = faults.stream()
                .filter(it -> it.fault().planned().kind() == kind)
                .toList();
        Optional<Duration> longest =
                seen.stream().flatMap(it -> it.recovered().stream()).max(Comparator.naturalOrder());
        return "longest recovery after %s: %s (target: %s s; faults injected: %s, measured: %s)"
                .formatted(
                        what,
                        longest.map(it -> String.format(Locale.ROOT, "%.1f s", seconds(it)))
                                .orElse("not measured"),
                        promisedSeconds,
                        seen.size(),
                        seen.stream().filter(it -> it.recovered().isPresent()).count());
    }

    void write(Path file) throws IOException {
        Files.writeString(file, html(Plot.svg(outcome)));
    }

    private String html(String plot) {
        String rows = faults.stream().map(Report::row).collect(Collectors.joining("\n"));
        String violations = outcome.violations().stream()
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
                        outcome.plan().seed(),
                        escaped(outcome.toString()),
                        outcome.plan().orders(),
                        outcome.plan().seed(),
                        plot,
                        outcome.violations().isEmpty() ? "<p>None.</p>" : violations,
                        figures().map(figure -> "<li>" + escaped(figure)).collect(Collectors.joining()),
                        rows);
    }

    private static String row(Recovered it) {
        Schedule.Planned planned = it.fault().planned();
        return String.format(
                Locale.ROOT,
                "<tr><td class=n>%s<td class=n>%.1f s<td>%s<td>%s<td class=n>%.1f s<td class=n>%s",
                planned.number(),
                seconds(it.fault().begun()),
                escaped(planned.kind().words),
                escaped(planned.target()),
                seconds(it.fault().took()),
                recovered(it));
    }

    private static String recovered(Recovered it) {
        return it.recovered()
                .map(time ->
                        time.isZero() ? "no drop in throughput" : String.format(Locale.ROOT, "%.1f s", seconds(time)))
                .orElse("no recovery seen before the next fault");
    }

    private static double seconds(Duration duration) {
        return duration.toMillis() / 1e3;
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

        static String svg(Outcome outcome) throws IOException {
            XYChart chart = new XYChartBuilder()
                    .width(WIDTH)
                    .height(HEIGHT)
                    .xAxisTitle("seconds")
                    .yAxisTitle("orders per second")
                    .build();
            chart.getStyler().setYAxisMin(0d);
            chart.getStyler().setLegendPosition(LegendPosition.OutsideS).setChartBackgroundColor(Color.WHITE);
            double top = Math.max(
                    series(chart, "accepted", outcome.samples(), Sample::accepted),
                    series(chart, "confirmed or cancelled", outcome.samples(), Sample::ended));
            for (Outcome.Done fault : outcome.faults()) {
                double at = seconds(fault.begun());
                chart.addAnnotation(new AnnotationLine(at, true, false));
                chart.addAnnotation(
                        new AnnotationText(Integer.toString(fault.planned().number()), at, top * 1.02, false));
            }
            var svg = new ByteArrayOutputStream();
            ChartEncoder.saveChart(chart, svg, "svg");
            String text = svg.toString(StandardCharsets.UTF_8);
            return text.substring(text.indexOf("<svg"));
        }

        private interface Count {
            long of(Sample sample);
        }

        /** Returns the highest value. */
        private static double series(XYChart chart, String name, List<Sample> samples, Count count) {
            var at = new ArrayList<Double>();
            var rate = new ArrayList<Double>();
            int from = 0;
            for (Sample to : samples) {
                while (to.at().minus(samples.get(from).at()).compareTo(SMOOTHED_OVER) > 0) {
                    from++;
                }
                double over = seconds(to.at().minus(samples.get(from).at()));
                at.add(seconds(to.at()));
                rate.add(over == 0 ? 0 : (count.of(to) - count.of(samples.get(from))) / over);
            }
            chart.addSeries(name, at, rate).setMarker(SeriesMarkers.NONE);
            return Collections.max(rate);
        }
    }
}
