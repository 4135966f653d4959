package dev.warren.local;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs a Maven build with the programs and brokers that its tests need. It installs missing programs where that is
 * allowed, starts one broker for each {@link RabbitRelease} and one PostgreSQL server, and stops them however the build
 * ends. What is unavailable is reported as {@code LEFT OUT} before and after the build, and is a failure where
 * {@code CI} is true. With the system property {@code warren.test.broker-only=true}, it needs only one broker of any
 * version.
 */
public final class WithTestBroker {
    private static final Duration CHILD_STOPS = Duration.ofSeconds(30);
    private static final String MAIN = "WARREN_TEST_";

    /** The Maven profile {@code oldest-broker} reads the variables with this prefix. */
    private static final String OLDEST = "WARREN_TEST_OLDEST_";

    /** RabbitMQ 4.2 then refuses the queues that 4.3 and newer refuse. */
    private static final String AS_NEWER_BROKERS = """
            deprecated_features.permit.queue_master_locator = false
            deprecated_features.permit.transient_nonexcl_queues = false
            """;

    private WithTestBroker() {}

    /** @throws LocalException if the build fails, or something that it needs is missing */
    public static void main(String[] command) throws InterruptedException {
        // The JVM exits with 1 after an uncaught exception. An expected failure needs no stack trace.
        var usual = Thread.currentThread().getUncaughtExceptionHandler();
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            if (failure instanceof LocalException) {
                System.err.println(failure.getMessage());
            } else {
                usual.uncaughtException(thread, failure);
            }
        });
        int exitCode = run(List.of(command));
        if (exitCode != 0) {
            throw new LocalException("COMMAND_FAILED", "the build failed with exit code " + exitCode);
        }
    }

    private static int run(List<String> build) throws InterruptedException {
        boolean brokerOnly = Boolean.getBoolean("warren.test.broker-only");
        List<TestTool> missing = missingTools(brokerOnly ? List.of(TestTool.RABBITMQ) : List.of(TestTool.values()));
        List<String> leftOut =
                missing.stream().map(WithTestBroker::leftOutFor).collect(Collectors.toCollection(ArrayList::new));
        Optional<RabbitInstallation> current = brokerOnly ? Optional.empty() : obtain(RabbitRelease.CURRENT, leftOut);
        Optional<RabbitInstallation> oldest = brokerOnly ? Optional.empty() : obtain(RabbitRelease.OLDEST, leftOut);
        if (!leftOut.isEmpty() && "true".equals(System.getenv("CI"))) {
            throw new LocalException(
                    "TOOLS_MISSING",
                    "tests must not be skipped when CI=true, but required programs are missing:\n"
                            + String.join("\n", leftOut));
        }
        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(build)).inheritIO();
        Map<String, String> environment = builder.environment();

        List<Supplier<Map<String, String>>> servers = new ArrayList<>();
        if (!environment.containsKey(BuildPostgres.VARIABLE)) {
            servers.add(BuildPostgres::start);
        }
        if (System.getenv("WARREN_TEST_AMQP_URI") != null) {
            if (current.isPresent()) {
                checkSelectedBroker(leftOut);
            }
        } else if (current.isPresent()) {
            servers.add(
                    () -> share(TestBroker.start(current.get(), AS_NEWER_BROKERS), MAIN, "All tests share one broker"));
        } else if (!missing.contains(TestTool.RABBITMQ)) {
            servers.add(() -> share(TestBroker.get(), MAIN, "All tests share one broker"));
        } else {
            Optional<TestBroker> broker = withoutInstallation();
            broker.ifPresent(it -> servers.add(() -> share(it, MAIN, "All tests share one broker")));
            if (broker.isEmpty()) {
                builder.command().add("-DskipITs");
                leftOut.add("LEFT OUT: all integration tests (*IT), because no broker was found. Start Docker, or set "
                        + "WARREN_TEST_AMQP_URI to a running broker");
            }
        }
        current.or(() -> missing.contains(TestTool.RABBITMQ)
                        ? BrokerCache.ofUser().find(null).map(RabbitRelease::installation)
                        : Optional.empty())
                .ifPresent(forOwnNodes -> {
                    environment.put("PATH", pathWith(forOwnNodes));
                    leftOut.remove(leftOutFor(TestTool.RABBITMQ));
                });
        oldest.ifPresent(installation -> {
            servers.add(() -> share(
                    TestBroker.start(installation, "", oldestIsUnneeded(build)),
                    OLDEST,
                    "Version-dependent tests run again"));
            environment.put(OLDEST + "PATH", pathWith(installation));
        });
        Together.ask(servers.size(), index -> servers.get(index).get()).forEach(environment::putAll);
        environment.put(TestBroker.WATCHED, String.valueOf(TestBroker.isWatched()));
        leftOut.forEach(System.out::println);
        try {
            Process child = builder.start();
            Optional<RunningProcess> running = RunningProcess.of(child.pid());
            running.ifPresent(process -> AtExit.run(() -> process.stop(CHILD_STOPS)));
            int exitCode = child.waitFor();
            leftOut.forEach(System.out::println);
            return exitCode;
        } catch (IOException e) {
            throw new LocalException("COMMAND_FAILED", build.getFirst() + " could not be run: " + e.getMessage(), e);
        }
    }

    /**
     * The oldest broker keeps the queues of all its tests, which take CPU time even when they are idle. The tests that
     * run alone at the end use that broker only in a long run.
     */
    private static CompletionStage<?> oldestIsUnneeded(List<String> build) {
        var unneeded = new CompletableFuture<Boolean>();
        String queueDone = System.getProperty("warren.test.queue-done");
        if (queueDone != null && build.stream().noneMatch(it -> it.contains("warren.long"))) {
            Thread.ofPlatform().name("queue-done").daemon().start(() -> {
                if (Await.until(Duration.ofDays(1), () -> Files.exists(Path.of(queueDone)))) {
                    unneeded.complete(true);
                }
            });
        }
        return unneeded;
    }

    private static String leftOutFor(TestTool tool) {
        return "LEFT OUT: every test that " + tool.howToGet();
    }

    /**
     * Returns a running broker, a container, or else a node from the cache.
     *
     * @throws LocalException if there is none, although Docker or a broker seems to be present
     */
    private static Optional<TestBroker> withoutInstallation() {
        if (!Docker.maybeThere() && !Ports.answers(5672)) {
            System.out.println(Docker.whyNotForTests(Docker.hindrance()));
            return fromCache();
        }
        try {
            return Optional.of(TestBroker.get());
        } catch (LocalException e) {
            return Optional.of(fromCache().orElseThrow(() -> e));
        }
    }

    private static Optional<TestBroker> fromCache() {
        try {
            return Optional.of(TestBroker.start(
                    BrokerCache.ofUser().obtain(null, System.out::println).installation(), ""));
        } catch (LocalException e) {
            System.out.println(e.getMessage());
            return Optional.empty();
        }
    }

    /** Finds or installs a release. If that fails, it adds a line to {@code leftOut}. */
    private static Optional<RabbitInstallation> obtain(RabbitRelease release, List<String> leftOut) {
        if (release.find().isEmpty()) {
            System.out.println("Installing a program that some tests need: " + release);
            release.install(System.getenv("PATH")).ifPresent(reason -> {
                System.out.println(reason);
                leftOut.add("LEFT OUT: the tests on %s, which needs micromamba or conda to install it from conda-forge"
                        .formatted(release));
            });
        }
        return release.find();
    }

    private static void checkSelectedBroker(List<String> leftOut) {
        String version = TestBroker.get().admin().version();
        if (!RabbitRelease.CURRENT.includes(version)) {
            leftOut.add("LEFT OUT: most tests on %s, because WARREN_TEST_AMQP_URI selects RabbitMQ %s"
                    .formatted(RabbitRelease.CURRENT, version));
        }
    }

    /** Tests that start a node of their own take the first {@code rabbitmq-server} on the PATH. */
    private static String pathWith(RabbitInstallation installation) {
        return installation.scripts() + File.pathSeparator + System.getenv("PATH");
    }

    /** Returns the variables by which the tests find the broker. */
    private static Map<String, String> share(TestBroker broker, String prefix, String purpose) {
        URI management = broker.admin().uri();
        String credentials = RabbitAdmin.encoded(broker.admin().user()) + ":"
                + RabbitAdmin.encoded(broker.admin().password());
        System.out.println(purpose + ": RabbitMQ " + broker.admin().version() + " on port " + broker.port());
        return Map.of(
                prefix + "AMQP_URI",
                "amqp://" + credentials + "@" + broker.host() + ":" + broker.port(),
                prefix + "AMQP_ADMIN_URI",
                management.toString().replace("://", "://" + credentials + "@"));
    }

    /**
     * The programs that this machine lacks, after everything that can be installed has been, which takes a new machine some minutes. The tests
     * that need them are left out.
     */
    private static List<TestTool> missingTools(List<TestTool> needed) {
        installTogether(needed);
        List<TestTool> missing = new ArrayList<>();
        Set<String> reasons = new LinkedHashSet<>();
        for (TestTool tool : needed) {
            if (tool.find().isPresent()) {
                continue;
            }
            if (tool == TestTool.RABBITMQ && DebianPackage.whyNotAllowed().isPresent()) {
                missing.add(tool);
            } else {
                System.out.println("Installing a program that some tests need: " + tool.program());
                tool.install().ifPresent(reason -> {
                    missing.add(tool);
                    reasons.add(reason);
                });
            }
        }
        reasons.forEach(System.out::println);
        return missing;
    }

    /** Each call of apt-get reads the package lists and runs the triggers, so one call for all packages is faster. */
    private static void installTogether(List<TestTool> needed) {
        List<String> packages = needed.stream()
                .filter(tool -> tool.find().isEmpty())
                .flatMap(tool -> tool.packages().stream())
                .toList();
        if (packages.size() > 1 && DebianPackage.whyNotAllowed().isEmpty()) {
            System.out.println("Installing packages that some tests need: " + String.join(" ", packages));
            DebianPackage.install(packages, line -> {})
                    .ifPresent(reason -> System.out.println(reason + "\nEach program is now installed separately."));
        }
    }
}
