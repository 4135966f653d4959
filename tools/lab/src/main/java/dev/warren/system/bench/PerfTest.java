package dev.warren.system.bench;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Certificates;
import dev.warren.local.internal.system.Jvm;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.bench.runner.Median;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs RabbitMQ's load generator in a separate process and virtual host. Like the services, it sends persistent,
 * confirmed messages through a quorum queue, with the same limits for confirms, prefetch and acknowledgements.
 */
record PerfTest(Subject subject, Duration duration) {
    static final String VHOST = "perf-test";

    private static final Pattern SECOND = Pattern.compile("time ([0-9.]+) ?s,.*\\bconfirmed: ([0-9,.]+) msg/s");

    /** The bytes of an event with its properties and headers. */
    private static final int SIZE = 800;

    /** Without the address of the broker, which holds its password. */
    static List<String> options(Duration duration) {
        return List.of(("--quorum-queue --queue limit --flag persistent --flag mandatory --size %s --confirm 1000"
                        + " --qos 512 --multi-ack-every 256 --time %s")
                .formatted(SIZE, duration.toSeconds())
                .split(" "));
    }

    /**
     * Returns the confirmed messages per second. Blocks for about two seconds more than the duration.
     *
     * @throws LocalException {@code PERF_TEST_FAILED} with its output
     */
    double run(IntConsumer progress) throws IOException, InterruptedException {
        var admin = subject.live().admin();
        admin.createVhost(VHOST);
        try {
            return awaitRate(start(), progress);
        } finally {
            admin.deleteVhost(VHOST);
        }
    }

    private double awaitRate(Process process, IntConsumer progress) throws IOException, InterruptedException {
        var lines = new ArrayList<String>();
        try (var output = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                lines.add(line);
                progress.accept(
                        (int) lines.stream().filter(SECOND.asPredicate()).count());
            }
        } finally {
            process.destroy();
        }
        if (!process.waitFor(1, TimeUnit.MINUTES) || process.exitValue() != 0) {
            throw new LocalException("PERF_TEST_FAILED", String.join("\n", lines));
        }
        // The first third is the warm-up of its JVM.
        return medianRate(lines.stream(), (int) duration.toSeconds() / 3);
    }

    private Process start() throws IOException {
        var command = new ArrayList<String>();
        command.add(Jvm.JAVA);
        Certificates.ofThisJvm().ifPresent(its -> command.add("@" + its.jvmOptions()));
        command.add("-cp");
        command.add(System.getProperty("java.class.path"));
        command.add("com.rabbitmq.perf.PerfTest");
        command.addAll(List.of("--uri", uri()));
        command.addAll(options(duration));
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    private String uri() {
        ConnectionFactory broker = subject.live().administrator();
        return "%s://%s:%s@%s:%s/%s"
                .formatted(
                        broker.isSSL() ? "amqps" : "amqp",
                        ManagementApi.encoded(broker.getUsername()),
                        ManagementApi.encoded(broker.getPassword()),
                        broker.getHost(),
                        broker.getPort(),
                        VHOST);
    }

    /** Returns the median of the confirmed messages per second in PerfTest's output, after the warm-up. */
    static double medianRate(Stream<String> lines, int warmUpSeconds) {
        return Median.of(lines.map(SECOND::matcher)
                .filter(line -> line.find() && Double.parseDouble(line.group(1)) > warmUpSeconds + 0.5)
                .mapToDouble(line -> Double.parseDouble(line.group(2).replace(",", ""))));
    }
}
