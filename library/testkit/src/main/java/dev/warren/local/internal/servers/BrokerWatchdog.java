package dev.warren.local.internal.servers;

import dev.warren.local.management.ManagementApi;
import dev.warren.local.management.ManagementException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Reports and restarts a shared test broker that has exited, stopped responding or stayed in a resource alarm. The node
 * keeps its ports and data, so the tests that follow can use it.
 */
public final class BrokerWatchdog implements AutoCloseable {
    static final Duration INTERVAL = Duration.ofSeconds(10);

    /** A busy broker can miss a check, and a restart fails the tests that are running. */
    public static final int FAILED_CHECKS = 6;

    private final RabbitNode node;
    private final RabbitInstallation installation;
    private final Consumer<String> report;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("broker-watchdog").daemon().factory());
    private int failedChecks;

    public BrokerWatchdog(RabbitNode node, RabbitInstallation installation, Consumer<String> report) {
        this.node = node;
        this.installation = installation;
        this.report = report;
    }

    public BrokerWatchdog start(Duration interval) {
        timer.scheduleAtFixedRate(this::check, interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
        return this;
    }

    /** Returns why a test could not use the broker now. Blocks for up to ten seconds. */
    public static Optional<String> fault(ManagementApi admin, int amqpPort) {
        try {
            admin.get("health/checks/alarms");
            admin.get("health/checks/port-listener/" + amqpPort);
            return Optional.empty();
        } catch (ManagementException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    public void check() {
        if (!node.isRunning()) {
            restart("its process has exited");
            return;
        }
        Optional<String> fault = fault(node.admin(), node.amqpPort());
        failedChecks = fault.isPresent() ? failedChecks + 1 : 0;
        if (failedChecks >= FAILED_CHECKS) {
            restart(fault.orElseThrow());
        }
    }

    private synchronized void restart(String fault) {
        if (timer.isShutdown()) {
            return;
        }
        report.accept(("SHARED_BROKER_BROKEN: the test broker on port %s was unusable at %s UTC (%s), and is restarted."
                        + " Tests that were running then may have failed for this reason.")
                .formatted(node.amqpPort(), LocalTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.SECONDS), fault));
        failedChecks = 0;
        try {
            node.kill();
            node.start(installation);
        } catch (RuntimeException e) {
            report.accept("SHARED_BROKER_BROKEN: the restart failed, and will be repeated. " + e.getMessage());
        }
    }

    /** Waits for a restart that is in progress, so that the caller can stop the node for good. */
    @Override
    public synchronized void close() {
        timer.shutdownNow();
    }
}
