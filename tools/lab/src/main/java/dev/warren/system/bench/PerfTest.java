package dev.warren.system.bench;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Certificates;
import dev.warren.local.internal.system.Jvm;
import dev.warren.local.management.ManagementApi;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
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
record PerfTest(Subject subject, Duration lasting) {
    static final String VHOST = "perf-test";

    /** The weight of an event: its data, its properties and its headers. */
    private static final int SIZE = 800;

    /** Without the address of the broker, which holds its password. */
    List<String> options() {
        return List.of(("--quorum-queue --queue limit --flag persistent --flag mandatory --size %s --confirm 1000"
                        + " --qos 512 --multi-ack-every 256 --time %s")
                .formatted(SIZE, lasting.toSeconds())
                .split(" "));
    }

    /**
     * Blocks until it has ended, some two seconds longer than it lasts.
     *
     * @throws LocalException {@code PERF_TEST_FAILED} with its output
     */
    Limit run(IntConsumer progress) throws IOException, InterruptedException {
        var admin = subject.live().admin();
        admin.createVhost(VHOST);
        try {
            return limit(start(), progress);
        } finally {
            admin.deleteVhost(VHOST);
        }
    }

    private Limit limit(Process process, IntConsumer progress) throws IOException, InterruptedException {
        var lines = new ArrayList<String>();
        try (var output = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                lines.add(line);
                progress.accept((int) lines.stream().filter(Limit::isSecond).count());
            }
        } finally {
            process.destroy();
        }
        if (!process.waitFor(1, TimeUnit.MINUTES) || process.exitValue() != 0) {
            throw new LocalException("PERF_TEST_FAILED", String.join("\n", lines));
        }
        // The first seconds go by while it is compiled.
        return Limit.of(lines.stream(), (int) lasting.toSeconds() / 3);
    }

    private Process start() throws IOException {
        var command = new ArrayList<String>();
        command.add(Jvm.JAVA);
        Certificates.ofThisJvm().ifPresent(its -> command.add("@" + its.jvmOptions()));
        command.add("-cp");
        command.add(System.getProperty("java.class.path"));
        command.add("com.rabbitmq.perf.PerfTest");
        command.addAll(List.of("--uri", uri()));
        command.addAll(options());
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

    /** What a broker confirms in a second when nothing else is asked of it. */
    record Limit(double confirmedPerSecond) {
        private static final Pattern SECOND = Pattern.compile("time ([0-9.]+) ?s,.*\\bconfirmed: ([0-9,.]+) msg/s");

        static Limit of(Stream<String> lines, int warmUp) {
            var seconds = lines.map(SECOND::matcher)
                    .filter(line -> line.find() && Double.parseDouble(line.group(1)) > warmUp + 0.5)
                    .mapToDouble(line -> Double.parseDouble(line.group(2).replace(",", "")));
            return new Limit(Figures.median(seconds));
        }

        /** Whether a line of PerfTest is about a second, and not about the whole. */
        static boolean isSecond(String line) {
            return SECOND.matcher(line).find();
        }

        /** The broker may have become slower or faster meanwhile. */
        static Limit between(Limit before, Limit after) {
            return new Limit((before.confirmedPerSecond + after.confirmedPerSecond) / 2);
        }

        /** Orders a second, if the messages of orders were all that there is to do. */
        double ordersPerSecond(double messagesPerOrder) {
            return confirmedPerSecond / messagesPerOrder;
        }
    }
}
