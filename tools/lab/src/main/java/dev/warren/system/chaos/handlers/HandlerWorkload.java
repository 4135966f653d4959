package dev.warren.system.chaos.handlers;

import static dev.warren.system.chaos.runner.FaultRunner.seconds;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.warren.internal.support.FailPoint;
import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.system.chaos.handlers.CallLog.Call;
import dev.warren.system.chaos.runner.CrashFaults;
import dev.warren.system.chaos.runner.Fault;
import dev.warren.system.chaos.runner.FaultRunner;
import dev.warren.system.chaos.runner.FaultRunner.Applied;
import dev.warren.system.chaos.runner.FaultRunner.Result;
import dev.warren.system.chaos.runner.Workload;
import dev.warren.system.rig.ServiceProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Two instances of {@link JobService} with their databases, on a virtual host that the caller provides. */
public final class HandlerWorkload implements Workload<HandlerFault>, AutoCloseable {

    /** Longer than a hanging handler runs. */
    private static final Duration QUIET = Duration.ofMillis(1500);
    /** A backlog is stuck if nothing has changed for this long. */
    private static final Duration STUCK = Duration.ofSeconds(30);

    private static final int MOST_RESTARTS_TO_DRAIN = 2;

    private static final String RESUMED = """
            select from effects where at > ? having count(distinct handler) = ? and count(distinct process) = ?""";

    private final long seed;
    private final boolean isBrief;
    private final Path folder;
    private final Path pause;
    private final Vhost vhost;
    private final Databases databases;
    private final CallLog calls;
    private final Losses losses;
    private final List<Instance> instances;
    private final CrashFaults crashes = new CrashFaults();
    private Optional<Duration> resumedAfter = Optional.empty();
    private @Nullable Evidence evidence;

    /**
     * Starts nothing yet.
     *
     * @param isBrief whether each fault occurs only once, and fewer messages are published between the faults
     * @param folder an empty folder for logs and data
     */
    public HandlerWorkload(long seed, boolean isBrief, Path folder, Path programs, Vhost vhost) {
        this.seed = seed;
        this.isBrief = isBrief;
        this.folder = folder;
        this.vhost = vhost;
        pause = folder.resolve(JobPublisher.STOP_FILE);
        databases = new Databases(folder, programs);
        calls = CallLog.in(folder);
        losses = new Losses(databases, vhost, folder, isBrief);
        instances = Stream.of(0, 1)
                .map(number -> Instance.of(number, folder, this::environment))
                .toList();
    }

    /** Kills the database servers that a killed run has left in the folder. */
    public static void killAbandoned(Path folder, Path programs) {
        Databases.killAbandoned(folder, programs);
    }

    public List<List<HandlerFault>> schedule() {
        return List.of(HandlerFault.schedule(seed, isBrief ? 1 : 2));
    }

    @Override
    public void start() throws IOException, SQLException {
        databases.start();
        // A handler gets no events from before its first start.
        Files.createFile(pause);
        launchInstances();
        databases.ensureStandby();
        instances.forEach(Instance::awaitReady);
        Files.delete(pause);
        vhost.collectCopies();
    }

    @Override
    public Fault awaitDue(HandlerFault fault) throws InterruptedException {
        if (!fault.isHalt()) {
            instances.forEach(Instance::awaitReady);
            Thread.sleep(fault.pause());
            awaitNextCall();
        }
        Instance instance = instances.get(fault.instance());
        ServiceProcess process = instance.process();
        return switch (fault.kind()) {
            // A halt follows these two, and starts the instance again.
            case KILL -> Fault.once(process::kill);
            case STOP -> Fault.once(instance::stop);
            case BEFORE_HANDLERS_COMMIT, AFTER_HANDLERS_COMMIT, AFTER_PUBLISH, AFTER_CONFIRM ->
                crashes.of(process, FailPoint.valueOf(fault.kind().name()), fault.hits(), fault.endsGroup());
            case CLOSE_CONNECTIONS ->
                Fault.once(() -> Waits.require("a connection", () -> vhost.closeConnections() > 0));
            case DUPLICATES -> Fault.once(() -> Waits.require("an event", () -> vhost.publishDuplicates() > 0));
            case FAIL_OVER -> Fault.once(() -> resumedAfter = awaitWork(databases.failOver()));
            case FREEZE -> new Fault(() -> losses.freeze(process, this::awaitNextCall), process::resume);
            case EMPTY_BROKER -> Fault.once(() -> moveToEmptyBroker(fault));
            case DELETED_QUEUES -> Fault.once(() -> losses.recoverFrom(fault, vhost::deleteQueues));
            case RESTORED_CONSUMER -> Fault.once(() -> losses.restoreConsumer(fault));
            case LAGGING_STANDBY -> Fault.once(() -> losses.promoteLaggingStandby(fault));
        };
    }

    /** What only the old broker has cannot be recovered, so the service first finishes its work, as before any move. */
    private void moveToEmptyBroker(HandlerFault fault) throws IOException, SQLException, InterruptedException {
        Files.createFile(pause);
        Instant limit = Instant.now().plus(Await.LIMIT);
        while (awaitQuiet()
                && Instant.now().isBefore(limit)
                && !Checker.check(new Script(seed), Evidence.collect(databases, vhost, calls))
                        .isEmpty()) {
            // Slow instances can look idle while they hold unacknowledged messages.
        }
        losses.recoverFrom(fault, () -> {
            vhost.replace();
            Files.delete(pause);
        });
        vhost.collectCopies();
    }

    /** Messages come in bursts, and a fault between two of them would interrupt no handler. */
    private void awaitNextCall() {
        long before = calls.size();
        if (!Await.until(Await.LIMIT, Duration.ofMillis(2), () -> calls.size() > before)) {
            throw new LocalException(
                    "CHAOS_STALLED",
                    "No handler was called for %s s; see the logs in %s".formatted(Await.LIMIT.toSeconds(), folder));
        }
    }

    private Optional<Duration> awaitWork(Instant promoted) {
        long handlers = Stream.of(HandlerKind.values())
                .filter(HandlerKind::isTransactional)
                .count();
        boolean resumed =
                Await.until(Await.LIMIT, () -> databases.exists(RESUMED, promoted, handlers, (long) instances.size()));
        return resumed ? Optional.of(Duration.between(promoted, Instant.now())) : Optional.empty();
    }

    /**
     * Ends publishing and stops the instances once they are idle. Only then does the broker show unacknowledged messages
     * as ready. If there are any, the instances were slow and not idle, so they are started again.
     */
    @Override
    public void awaitIdle() throws IOException, InterruptedException {
        Files.createFile(pause);
        for (int restarts = 0; ; restarts++) {
            instances.forEach(Instance::awaitReady);
            boolean idle = awaitQuiet();
            instances.forEach(Instance::stop);
            Waits.until(() -> !vhost.hasConsumers());
            if (!idle
                    || restarts == MOST_RESTARTS_TO_DRAIN
                    || Evidence.backlog(databases, vhost).isEmpty()) {
                return;
            }
            launchInstances();
        }
    }

    /** Returns false if a backlog is stuck, or handlers are still being called at the time limit. */
    private boolean awaitQuiet() throws InterruptedException {
        Instant limit = Instant.now().plus(Await.LIMIT);
        Instant changed = Instant.now();
        List<Object> before = List.of();
        while (Instant.now().isBefore(limit) && Instant.now().isBefore(changed.plus(STUCK))) {
            var backlog = Evidence.backlog(databases, vhost);
            var followUps = databases.count("follow_ups");
            List<Object> state = List.of(backlog, followUps, calls.size());
            if (!state.equals(before)) {
                before = state;
                changed = Instant.now();
            } else if (backlog.isEmpty() && Instant.now().isAfter(changed.plus(QUIET))) {
                return true;
            }
            Thread.sleep(Waits.POLL);
        }
        return false;
    }

    @Override
    public List<String> check(List<Applied<HandlerFault>> faults) throws IOException {
        evidence = Evidence.collect(databases, vhost, calls);
        var violations = new ArrayList<>(Checker.check(new Script(seed), evidence));
        violations.addAll(losses.violations());
        violations.addAll(new LostBacklog(databases, vhost, folder).run(instances.getFirst()));
        if (resumedAfter.isEmpty()) {
            violations.add(new Violation(
                    Violation.Kind.NOT_RESUMED,
                    "an instance or a handler committed nothing within %s s of the promotion"
                            .formatted(Await.LIMIT.toSeconds())));
        }
        return violations.stream().map(Violation::toString).toList();
    }

    Evidence evidence() {
        return Objects.requireNonNull(evidence, "The run has not been checked yet");
    }

    /** Returns the lines to print: the timeline, the amount of work, and the time to recover from the fail-over. */
    public List<String> report(Result<HandlerFault> result) {
        var lines = new ArrayList<String>();
        result.faults().forEach(it -> lines.add("%8s  %s".formatted(seconds(it.begun()), it.planned())));
        Evidence found = evidence();
        lines.add("committed: %s messages, %s effects, %s follow-ups, %s dead letters"
                .formatted(
                        found.messages().size(),
                        found.effects().size(),
                        found.followUps().size(),
                        found.deadLetters().size()));
        lines.add("handler calls: "
                + found.calls().stream().collect(groupingBy(Call::behavior, TreeMap::new, counting())));
        lines.add("work resumed after the promotion: %s (target: 15 s)"
                .formatted(resumedAfter.map(FaultRunner::seconds).orElse("no")));
        lines.add("faults %s, violations %s, seed %s"
                .formatted(result.faults().size(), result.violations().size(), seed));
        return lines;
    }

    private void launchInstances() {
        instances.forEach(instance -> instance.process().launch());
    }

    private Map<String, String> environment() {
        return Map.of(
                JobService.DATABASE_URL, databases.jdbcUrl(),
                JobService.BROKER_URI, vhost.amqpUri(),
                JobService.SEED, Long.toString(seed),
                // Each fault waits for a burst, so the interval does not change how much work a fault interrupts.
                JobService.BURST_INTERVAL_MILLIS, isBrief ? "2500" : "500",
                JobService.RUNNER_PID, Long.toString(ProcessHandle.current().pid()));
    }

    /** Ends all processes of the run. It may be called again, and from another thread. */
    @Override
    public void close() {
        instances.forEach(Instance::close);
        databases.close();
    }
}
