package dev.warren.system.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.local.errors.LocalException;
import dev.warren.system.admin.WritingCommand;
import dev.warren.system.bench.Bench.Phase;
import dev.warren.system.launcher.Home;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures an isolated system or the running one, or compares two builds. */
@Command(
        name = "bench",
        description = "Measure orders per second, latency and CPU time per order, and compare the throughput"
                + " with the broker's limit or with another build.",
        footer = {
            "%nThe isolated system uses the first rabbitmq-server on the PATH. Each report is written to a"
                    + " folder in bench/results.",
            "%nThe accepted rate counts until the last response, and the confirmed rate until the last"
                    + " confirmation. The broker's limit is the median rate of RabbitMQ's PerfTest, with persistent,"
                    + " confirmed messages of 800 bytes in a quorum queue, divided by the messages per order. The"
                    + " ratio to it depends less on the machine than the throughput does.",
            "%nCPU time includes child processes, but no server that Warren did not start. If other"
                    + " programs were busy, compare only CPU time. Work per order counts events without heartbeats,"
                    + " statements inside transactions, all transactions including polling, and allocated bytes. A"
                    + " proxy counts the database round trips at 10 orders/s, with background work, and pipelined"
                    + " statements once. If an order takes over 100 ms, orders share batches, and that count is too"
                    + " low.",
            "%nWith --running, statements are not counted, and latency ends at order-service's decision"
                    + " unless PostgreSQL has track_commit_timestamp.",
            "%n--against takes the latest release or a newer revision, and builds it in .warren/builds."
                    + " Each build has its own broker, database, flags and stock, under this build's load generator,"
                    + " fakes and check. Both run throughout, so the rest of the machine includes the idle one."
                    + " PerfTest is left out. To count only round trips, add --phases proxy --runs 1 --warm-up 500.",
            "%nThe JSON has the fields setting, ordersPerSecond, acceptedPerSecond, cpuMsPerOrder (by"
                    + " process, with the sums warren, fakes and total), cpuMsPerOrderAt (the same for each rate),"
                    + " latencyMs and acceptedMs (by rate and percentile), perOrder, allocatedBytesPerOrder,"
                    + " brokerLimitOrdersPerSecond, ratioToBrokerLimit and throughProxy. With --against, it has"
                    + " setting, against, findings and comparison, which holds the medians, their ratio and all runs"
                    + " of each figure."
        },
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:The measurement completed and the consistency check passed.",
            "1:The consistency check found lost or duplicated data (violations are listed after the results),"
                    + " or the measurement failed (an error is printed to standard error)."
        })
public final class BenchCommand extends WritingCommand {

    /** In seconds: one to warm up, one that counts, and the last, which PerfTest may not report. */
    private static final int SHORTEST_PERF_TEST = 3;

    private static final int LONGEST_DELAY_MILLIS = 20;

    private static final String RESULTS = "bench/results";

    @Option(
            names = "--setting",
            paramLabel = "SETTING",
            description = "Measure only live or engine (default: both; with --running, live if the system supports it)."
                    + " The live setting has customers' tokens, a price list, Prefer: wait, the template stock, the fake"
                    + " Stripe server and SMTP, and sets the prices and units of sku-0 to sku-96. The engine's setting"
                    + " has none of these.")
    private @Nullable String setting;

    @Option(
            names = "--against",
            paramLabel = "REVISION",
            description = "Compare with another build: a git revision, or a folder with a built checkout. Both builds"
                    + " are measured in turn.")
    private @Nullable String against;

    @Option(
            names = "--phases",
            split = ",",
            paramLabel = "PHASE",
            description = "With --against, the phases to run: saturated, rates and proxy (default: all).")
    private @Nullable List<String> phases;

    @Option(
            names = "--database-delay",
            paramLabel = "MILLISECONDS",
            description = "Delay that a proxy adds to each database round trip while the round trips are counted,"
                    + " 0 to " + LONGEST_DELAY_MILLIS + " (default: 1).")
    private @Nullable String databaseDelay;

    @Option(
            names = "--running",
            description = "Measure the running system instead of starting an isolated one. Start it first with"
                    + " ./warren up.")
    private boolean running;

    @Option(
            names = "--orders",
            defaultValue = "10000",
            description = "Number of orders to place as fast as they are accepted (default: ${DEFAULT-VALUE}).")
    private int orders;

    @Option(
            names = "--users",
            defaultValue = "50",
            description = "Number of users who take turns placing the orders; use 1 to measure a single busy user"
                    + " (default: ${DEFAULT-VALUE}).")
    private int users;

    @Option(
            names = "--connections",
            defaultValue = "64",
            description = "Number of concurrent HTTP connections (default: ${DEFAULT-VALUE}).")
    private int connections;

    @Option(
            names = "--warm-up",
            defaultValue = "30000",
            description = "Number of orders to place before the measurement starts (default: ${DEFAULT-VALUE}).")
    private int warmUp;

    @Option(
            names = "--rates",
            split = ",",
            paramLabel = "ORDERS/S",
            description = "Fixed order rates at which to measure latency (default: 50,500; 10,50 with --against).")
    private @Nullable List<Integer> rates;

    @Option(names = "--seconds", description = "Seconds to measure at each rate (default: 20; 15 with --against).")
    private @Nullable Integer seconds;

    @Option(
            names = "--perf-test-seconds",
            defaultValue = "9",
            description = "Seconds to run RabbitMQ's PerfTest before and after the throughput measurement"
                    + " (default: ${DEFAULT-VALUE}).")
    private int perfTestSeconds;

    @Option(
            names = "--runs",
            description =
                    "Number of times to run the measurement; the results are medians (default: 1; 3 with --against).")
    private @Nullable Integer runs;

    @Option(
            names = "--at-rest",
            description = "Place no orders, and measure the resource usage of the idle running system for --seconds.")
    private boolean atRest;

    @Option(names = "--json", description = "Also print one line of JSON for each setting at the end.")
    private boolean json;

    @Override
    public Integer call() throws Exception {
        Home home = Home.here();
        requireCompatibleOptions();
        List<Setting> settings = settings();
        if (atRest) {
            var usage = IdleUsage.of(RunningSubject.of(home, Optional.of(Setting.ENGINE)), plan().duration());
            usage.lines().forEach(out()::println);
            if (json) {
                out().println(new ObjectMapper().writeValueAsString(usage));
            }
            return 0;
        }
        List<Report> reports = running ? List.of(measureRunning(home, settings)) : measureIsolated(home, settings);
        if (json) {
            reports.forEach(report -> out().println(report.json()));
        }
        return reports.stream().allMatch(report -> report.findings().isEmpty()) ? 0 : 1;
    }

    private Report measureRunning(Home home, List<Setting> settings) throws Exception {
        Optional<Setting> chosen = setting == null ? Optional.empty() : Optional.of(settings.getFirst());
        Report report;
        try (var progress = new ProgressBars("")) {
            report = new Bench(plan(), Duration.ZERO, progress).ofRunning(RunningSubject.of(home, chosen));
        }
        return show(home, report);
    }

    /** Prints the results of each setting as soon as it is measured. */
    private List<Report> measureIsolated(Home home, List<Setting> settings) throws Exception {
        Plan plan = plan();
        Set<Phase> chosenPhases = phases();
        Duration delay = delay();
        Build other = against == null
                ? null
                : Build.of(against, home.project(), home.local().resolve("builds"), out()::println);
        if (settings.contains(Setting.LIVE)) {
            Build.of(home).buildStock(out()::println);
            if (other != null) {
                other.buildStock(out()::println);
            }
        }
        var reports = new ArrayList<Report>();
        for (Setting each : settings) {
            Report report;
            try (var progress = new ProgressBars(each.label() + ": ")) {
                var bench = new Bench(plan, delay, progress);
                report = other == null ? bench.ofIsolated(home, each) : bench.compare(home, each, other, chosenPhases);
            }
            reports.add(show(home, report));
        }
        return reports;
    }

    private Report show(Home home, Report report) throws IOException {
        report.lines().forEach(out()::println);
        out().println("report: "
                + home.project().relativize(report.write(home.project().resolve(RESULTS))));
        return report;
    }

    private List<Setting> settings() {
        List<Setting> chosen = Stream.of(Setting.values())
                .filter(it -> setting == null || it.label().equals(setting))
                .toList();
        if (chosen.isEmpty()) {
            throw new LocalException("BAD_OPTION", "--setting must be live or engine but was '%s'".formatted(setting));
        }
        return chosen;
    }

    private void requireCompatibleOptions() {
        if ((running || atRest) && (against != null || databaseDelay != null)) {
            throw new LocalException(
                    "BAD_OPTION",
                    "%s needs an isolated system, so it cannot be combined with %s"
                            .formatted(
                                    against != null ? "--against" : "--database-delay",
                                    running ? "--running" : "--at-rest"));
        }
        if (phases != null && against == null) {
            throw new LocalException("BAD_OPTION", "--phases requires --against REVISION");
        }
    }

    private Set<Phase> phases() {
        if (phases == null) {
            return EnumSet.allOf(Phase.class);
        }
        Set<Phase> chosen = EnumSet.noneOf(Phase.class);
        for (String name : phases.isEmpty() ? List.of("") : phases) {
            try {
                chosen.add(Phase.valueOf(name.toUpperCase(Locale.ROOT)));
            } catch (IllegalArgumentException e) {
                throw new LocalException(
                        "BAD_OPTION", "--phases must be saturated, rates or proxy but was '%s'".formatted(name), e);
            }
        }
        return chosen;
    }

    private Duration delay() {
        String given = Objects.requireNonNullElse(databaseDelay, "1");
        String millis = given.replaceFirst(" ?ms$", "");
        if (!millis.matches("\\d+(\\.\\d+)?") || Double.parseDouble(millis) > LONGEST_DELAY_MILLIS) {
            throw new LocalException(
                    "BAD_OPTION",
                    "--database-delay must be 0 to %s milliseconds, such as 1 or 0.5, but was '%s'"
                            .formatted(LONGEST_DELAY_MILLIS, given));
        }
        return Duration.ofNanos(Math.round(Double.parseDouble(millis) * 1e6));
    }

    private Plan plan() {
        boolean compares = against != null;
        List<Integer> fixedRates = Objects.requireNonNullElse(rates, compares ? List.of(10, 50) : List.of(50, 500));
        return new Plan(
                atLeast(1, "--warm-up", warmUp),
                atLeast(1, "--orders", orders),
                atLeast(1, "--users", users),
                atLeast(1, "--connections", connections),
                fixedRates.stream().map(rate -> atLeast(1, "--rates", rate)).toList(),
                Duration.ofSeconds(atLeast(1, "--seconds", Objects.requireNonNullElse(seconds, compares ? 15 : 20))),
                Duration.ofSeconds(atLeast(SHORTEST_PERF_TEST, "--perf-test-seconds", perfTestSeconds)),
                atLeast(1, "--runs", Objects.requireNonNullElse(runs, compares ? 3 : 1)));
    }
}
