package dev.warren.system.bench;

import com.sun.management.OperatingSystemMXBean;
import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.system.bench.PerfTest.Limit;
import dev.warren.system.check.Limits;
import dev.warren.system.check.Violation;
import dev.warren.system.check.collect.Quiescence;
import dev.warren.system.check.collect.Shares;
import dev.warren.system.launcher.Home;
import dev.warren.system.load.Customers;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/** Measures systems. Every method blocks for minutes, and leaves the orders that it has placed. */
public record Bench(Plan plan, Progress progress) {
    /** A system that runs already, with whatever is in it. */
    public Measurement of(Subject subject) throws IOException, InterruptedException {
        return measure(subject, new Stints(subject, plan, progress)).with(List.of(), check(subject));
    }

    private List<String> check(Subject subject) {
        progress.begins("checking consistency", 1);
        return Consistency.check(subject);
    }

    private Measurement measure(Subject subject, Stints stints) throws IOException, InterruptedException {
        var at = Instant.now();
        var machine = Machine.facts(subject);
        stints.warmUp();
        var runs = new ArrayList<Measurement.Run>();
        for (int run = 0; run < plan.runs(); run++) {
            runs.add(stints.run());
        }
        return new Measurement(
                at,
                machine,
                plan,
                new PerfTest(subject, plan.limitFor()).options(),
                Ending.after(subject).clock(),
                subject.setting(),
                runs,
                List.of(),
                List.of());
    }

    /**
     * Measures an isolated system and stops it: directly, and then through the database proxies.
     *
     * @param delay what the proxies add to each database round trip
     */
    Measurement ofIsolatedSystem(Home home, Setting setting, Duration delay) throws IOException, InterruptedException {
        progress.begins("starting an isolated system", 1);
        Path folder = home.local().resolve("bench");
        var deployment = new LocalDeployment(home.project(), folder, home.programs());
        try (var system = IsolatedSystem.of(setting, Build.of(home), deployment, folder)) {
            system.start(true);
            var stints = new Stints(system.subject(), plan, progress);
            var measurement = measure(system.subject(), stints);
            var throughProxies = new ProxiedStints(system, stints, delay);
            throughProxies.begin();
            var proxied = new ArrayList<Proxied>();
            for (int run = 0; run < plan.runs(); run++) {
                proxied.add(throughProxies.measure(plan.lasting()));
            }
            return measurement.with(proxied, check(system.subject()));
        }
    }

    /** What is measured. */
    record Plan(
            int warmUp,
            int orders,
            int users,
            int connections,
            List<Integer> rates,
            Duration lasting,
            Duration limitFor,
            int runs) {}

    /** Receives the progress of a measurement. */
    interface Progress {

        /** @param steps how many it has */
        void begins(String what, int steps);

        /** @param steps how many are done */
        void done(int steps);

        /** Returns a view that puts the name of a build before each part. */
        default Progress prefixed(String name) {
            Progress all = this;
            return new Progress() {
                @Override
                public void begins(String what, int steps) {
                    all.begins(name + ": " + what, steps);
                }

                @Override
                public void done(int steps) {
                    all.done(steps);
                }
            };
        }
    }

    /** What figures were measured on, and how busy it was before. */
    static final class Machine {
        private static final Path PROCESSOR = Path.of("/proc/cpuinfo");

        private Machine() {}

        /** By what it is; blocks for some round trips. */
        static Map<String, String> facts(Subject subject) {
            var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
            var facts = new LinkedHashMap<String, String>();
            facts.put("processors", "%s × %s".formatted(system.getAvailableProcessors(), processor()));
            facts.put("memory", String.format(Locale.ROOT, "%.1f GiB", system.getTotalMemorySize() / Math.pow(2, 30)));
            facts.put("system", "%s %s, %s".formatted(system.getName(), system.getVersion(), system.getArch()));
            facts.put("Java", System.getProperty("java.runtime.version"));
            facts.put("RabbitMQ", subject.live().admin().version());
            facts.put(
                    "PostgreSQL",
                    subject.live()
                            .rows("order-service", String.class, "select current_setting('server_version')")
                            .getFirst());
            facts.put("load average before", String.format(Locale.ROOT, "%.2f", system.getSystemLoadAverage()));
            return facts;
        }

        private static String processor() {
            try (var lines = Files.lines(PROCESSOR)) {
                return lines.filter(line -> line.startsWith("model name"))
                        .map(line -> line.replaceFirst(".*:\\s*", ""))
                        .findFirst()
                        .orElse("unknown");
            } catch (IOException e) {
                // Only Linux has the file.
                return System.getProperty("os.arch");
            }
        }
    }

    /** Checks that no measured order was lost or handled twice. */
    static final class Consistency {
        private static final Duration REST = Duration.ofMinutes(2);

        private Consistency() {}

        /**
         * Blocks until the system has come to rest; takes seconds for ten thousand orders.
         *
         * @return the violations, or why the check failed, because the figures are worth reporting in either case
         */
        static List<String> check(Subject subject) {
            return check(subject, violation -> true);
        }

        /** @param applies selects the violations to report */
        static List<String> check(Subject subject, Predicate<Violation> applies) {
            var findings = new ArrayList<String>();
            new Quiescence(subject.live(), subject.figuresAge()).await(REST).forEach(it -> findings.add(it.toString()));
            try {
                Shares.check(subject.live(), Limits.DEFAULT, it -> {
                    if (applies.test(it)) {
                        findings.add(it.toString());
                    }
                });
            } catch (LocalException e) {
                findings.add(e.getMessage());
            }
            return findings;
        }
    }

    static final class Stints {
        private final Subject subject;
        private final Bench.Plan plan;
        private final Bench.Progress progress;
        private final Driver driver;

        /** Registers the users that orders are placed for, and in the live setting also the articles. */
        Stints(Subject subject, Bench.Plan plan, Bench.Progress progress) throws IOException {
            this.subject = subject;
            this.plan = plan;
            this.progress = progress;
            if (subject.shop().isPresent()) {
                subject.shop().get().offer(OrderRequest.SKUS, OrderRequest.PRICE);
            }
            this.driver = new Driver(subject, plan.connections(), Customers.register(subject.users(), plan.users(), 0));
        }

        /** Places orders until everything is compiled. */
        void warmUp() throws InterruptedException {
            measure(Stint.closed("warming up", plan.warmUp()));
        }

        /** Blocks until everything was measured once, a minute or two. */
        Measurement.Run run() throws IOException, InterruptedException {
            Limit before = limit();
            Work earlier = Work.of(subject);
            Measured closed = measure(Stint.closed(Stint.CLOSED, plan.orders()));
            awaitFigures();
            Work work = Work.of(subject).since(earlier);
            if (work.messages() < plan.orders()) {
                throw new LocalException(
                        "NO_BROKER_FIGURES",
                        String.format(
                                Locale.ROOT,
                                "%s orders were placed, but the broker counted only %.0f messages. Enable metrics"
                                        + " collection in its management plugin",
                                plan.orders(),
                                work.messages()));
            }
            Limit after = limit();
            var open = new ArrayList<Measured>();
            for (int rate : plan.rates()) {
                open.add(measure(Stint.open(rate, plan.lasting())));
            }
            return new Measurement.Run(closed, work, Limit.between(before, after), open, Measurement.Level.of(subject));
        }

        /** Blocks until every order has ended and all that follows is done. */
        Measured measure(Stint stint) throws InterruptedException {
            progress.begins(stint.name(), stint.orders());
            var ending = Ending.after(subject);
            var before = CpuTime.of(subject.pids());
            Driver.Placed placed = driver.place(stint, progress::done);
            ending.await(stint.orders());
            var cpu = CpuTime.of(subject.pids()).perOrderSince(before, stint.orders());
            return Measured.of(stint, placed, ending.confirmed(placed), cpu);
        }

        private Limit limit() throws IOException, InterruptedException {
            progress.begins("PerfTest", (int) plan.limitFor().toSeconds());
            return new PerfTest(subject, plan.limitFor()).run(progress::done);
        }

        /** Until the broker's figures are newer than the last order. */
        private void awaitFigures() {
            progress.begins("waiting for broker metrics", 1);
            long newEnough = System.nanoTime() + subject.figuresAge().toNanos();
            Await.until(subject.figuresAge().plus(Duration.ofSeconds(1)), () -> System.nanoTime() >= newEnough);
        }
    }
}
