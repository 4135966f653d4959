package dev.warren.internal.runtime;

import dev.warren.internal.amqp.ManagementApi;
import dev.warren.internal.amqp.ServiceNeeds;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Waits;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The cheap checks that each start makes, and the repeated check of the broker's policies. Thread-safe. */
public final class StartupCheck {
    private static final Logger log = LoggerFactory.getLogger(StartupCheck.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration LONGEST_INTERVAL = Duration.ofSeconds(30);

    private final Deployment deployment;
    private final ManagementApi api;
    private final Thread watcher = Waits.thread("policies", this::watch);
    private final CompletableFuture<String> closed = new CompletableFuture<>();
    private volatile String policies = "not checked yet";
    private volatile boolean hasReachedBroker;

    public StartupCheck(Deployment deployment) {
        this.deployment = deployment;
        api = deployment.managementApi();
    }

    /**
     * Blocks for five seconds at most. A broker that is unavailable or rejects the login does not prevent the start,
     * because events wait in the outbox and the health reports it.
     *
     * @throws IllegalStateException if the broker denies the service its own queues
     */
    public void beforeStart() throws InterruptedException {
        if (deployment.configuration().migrations().only()) {
            return;
        }
        ServiceNeeds.report(deployment.service());
        var findings = new Findings();
        hasReachedBroker =
                findings.run("the broker", TIMEOUT, it -> BrokerCheck.run(deployment, /* onlyOwnQueues= */ true, it));
        var denied = findings.lines().stream()
                .filter(it -> it.startsWith(BrokerCheck.PERMISSION))
                .toList();
        if (!denied.isEmpty()) {
            String launcher = System.getenv(ServiceNeeds.FILE) == null
                    ? ""
                    : "Its permissions come from service.yml, and the launcher's status shows the lines that this file lacks.\n";
            throw new IllegalStateException("%s cannot start: %s%s"
                    .formatted(deployment.service().name(), launcher, String.join("\n", denied)));
        }
    }

    /** Returns whether the broker has answered {@link #beforeStart} in time. */
    boolean hasReachedBroker() {
        return hasReachedBroker;
    }

    /** Only warns, because the migrations have already refused a database that cannot work. */
    public void afterMigrations() throws InterruptedException {
        if (api.isConfigured()) {
            watcher.start();
        }
        var findings = new Findings();
        findings.run("the database", TIMEOUT, new DatabaseCheck(deployment)::settings);
        for (String line : findings.lines()) {
            if (line.startsWith("NOT_CHECKED:")) {
                log.warn("{}. The service starts without this check; verify the setting yourself", line);
            } else {
                log.warn("{}", line);
            }
        }
    }

    private void watch() throws InterruptedException {
        var problems = new ProblemLog(log);
        Duration interval = Collections.min(List.of(deployment.configuration().bindingsInterval(), LONGEST_INTERVAL));
        do {
            var findings = new Findings();
            findings.attempt(PolicyCheck.SUBJECT, it -> PolicyCheck.run(deployment, api, it));
            String found = findings.lines().isEmpty() ? "up" : String.join("; ", findings.lines());
            if (!found.equals(policies)) {
                problems.ended(policies, "The result of the check of the broker's policies has changed");
            }
            if (!findings.lines().isEmpty()) {
                String advice = findings.has("NOT_CHECKED")
                        ? ". The check will be retried; if this persists, check access to the management API"
                        : "";
                problems.occurred(found, found + advice);
            }
            policies = found;
        } while (!Waits.happens(closed, interval));
    }

    /** Adds the latest result of the check of the policies, if the management API is configured. */
    public void describe(Map<String, Object> health) {
        if (api.isConfigured()) {
            health.put("policies", policies);
        }
    }

    public void close() {
        closed.complete("closed");
        watcher.interrupt();
    }
}
