package dev.warren.system.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.system.commands.WritingCommand;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.Running;
import dev.warren.system.rig.Site;
import dev.warren.system.text.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import me.tongfei.progressbar.ProgressBar;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures a system of its own, or the running one. */
@Command(
        name = "bench",
        description = "Measure orders per second, latency and CPU per order, beside what the broker could do at most.",
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {"0:measured, and the books balance", "1:something was lost or done twice, or not measured"})
public final class BenchCommand extends WritingCommand {

    /** Seconds: one to warm up, one that counts, and the last, which PerfTest need not tell of. */
    private static final int SHORTEST_PERF_TEST = 3;

    /** Five seconds is the broker's own choice. */
    private static final Duration FIGURES_AGE = Duration.ofSeconds(6);

    @Option(
            names = "--running",
            description = "Measure the system that ./warren up has started, instead of one of its own.")
    private boolean running;

    @Option(
            names = "--orders",
            defaultValue = "10000",
            description = "Orders placed as fast as they are accepted (default: ${DEFAULT-VALUE}).")
    private int orders;

    @Option(
            names = "--users",
            defaultValue = "50",
            description = "Whose orders they are, in turn; 1 for a single busy one (default: ${DEFAULT-VALUE}).")
    private int users;

    @Option(
            names = "--connections",
            defaultValue = "64",
            description = "How many clients at a time (default: ${DEFAULT-VALUE}).")
    private int connections;

    @Option(
            names = "--warm-up",
            defaultValue = "30000",
            description = "Orders placed before, not measured (default: ${DEFAULT-VALUE}).")
    private int warmUp;

    @Option(
            names = "--rates",
            split = ",",
            paramLabel = "ORDERS/S",
            defaultValue = "50,500",
            description = "Rates at which latency is measured (default: ${DEFAULT-VALUE}).")
    private List<Integer> rates = List.of();

    @Option(
            names = "--seconds",
            defaultValue = "20",
            description = "How long each of these rates lasts (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--perf-test-seconds",
            defaultValue = "9",
            description = "How long RabbitMQ's PerfTest runs, before and after (default: ${DEFAULT-VALUE}).")
    private int perfTestSeconds;

    @Option(
            names = "--runs",
            defaultValue = "1",
            description = "How often everything is measured; figures are medians (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--at-rest",
            description = "Place no orders: measure for --seconds what the running system costs at rest.")
    private boolean atRest;

    @Option(names = "--json", description = "End with one line of JSON.")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        PrintWriter out = out();
        Home home = Home.here();
        if (atRest) {
            Rest rest = Rest.of(subject(Running.in(home)), plan().lasting());
            rest.lines().forEach(out::println);
            if (json) {
                out.println(new ObjectMapper().writeValueAsString(rest));
            }
            return 0;
        }
        Measurement measurement;
        try (var shown = new Shown()) {
            var bench = new Bench(plan(), shown);
            var site = new Site(home.project(), home.local().resolve("bench"), home.programs(), Map.of());
            measurement = running ? bench.of(subject(Running.in(home))) : bench.ofItsOwn(site);
        }
        measurement.lines().forEach(out::println);
        Path report = new Report(measurement).write(home.project().resolve("bench/results"));
        out.println("report: " + home.project().relativize(report));
        if (json) {
            out.println(measurement.json());
        }
        return measurement.findings().isEmpty() ? 0 : 1;
    }

    private static Subject subject(Running system) {
        return new Subject(
                system.orders(),
                system.token(),
                system.users(),
                "as it was configured",
                system.live(),
                system.pids(),
                FIGURES_AGE);
    }

    private Bench.Plan plan() {
        return new Bench.Plan(
                atLeast(1, "--warm-up", warmUp),
                atLeast(1, "--orders", orders),
                atLeast(1, "--users", users),
                atLeast(1, "--connections", connections),
                rates.stream().map(rate -> atLeast(1, "--rates", rate)).toList(),
                Duration.ofSeconds(atLeast(1, "--seconds", seconds)),
                Duration.ofSeconds(atLeast(SHORTEST_PERF_TEST, "--perf-test-seconds", perfTestSeconds)),
                atLeast(1, "--runs", runs));
    }

    /** A bar for each part. */
    private static final class Shown implements Bench.Progress, AutoCloseable {
        private Optional<ProgressBar> bar = Optional.empty();

        @Override
        public synchronized void begins(String what, int steps) {
            close();
            bar = Optional.of(Progress.of(what, steps).build());
        }

        @Override
        public synchronized void done(int steps) {
            bar.ifPresent(it -> it.stepTo(steps));
        }

        @Override
        public synchronized void close() {
            bar.ifPresent(it -> {
                it.stepTo(it.getMax());
                it.close();
            });
        }
    }
}
