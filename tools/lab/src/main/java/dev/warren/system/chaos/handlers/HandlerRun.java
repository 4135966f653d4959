package dev.warren.system.chaos.handlers;

import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** Starts the databases and two instances, applies the faults, waits for quiescence and checks the evidence. */
final class HandlerRun implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(500);
    /** Longer than a hanging handler runs. */
    private static final Duration QUIET = Duration.ofMillis(1500);
    /** A backlog is stuck if nothing has changed for this long. */
    private static final Duration STUCK = Duration.ofSeconds(30);

    private static final int MOST_RESTARTS_TO_DRAIN = 2;

    private static final String RESUMED = """
            select from effects where at > ? having count(distinct handler) = ? and count(distinct process) = ?""";

    private final long seed;
    private final Path folder;
    private final Vhost vhost;
    private final Databases databases;
    private final CallLog calls;
    private final List<Instance> instances;
    private Optional<Duration> resumedAfter = Optional.empty();

    /** @param folder an empty folder for logs and data */
    HandlerRun(long seed, Path folder, Path programs, Vhost vhost) {
        this.seed = seed;
        this.folder = folder;
        this.vhost = vhost;
        databases = new Databases(folder, programs);
        calls = CallLog.in(folder);
        instances = List.of(new Instance(0, seed, folder), new Instance(1, seed, folder));
    }

    /**
     * Runs once.
     *
     * @param timeline gets a line for each step
     * @throws LocalException if a fault could not be caused, or an instance ended unexpectedly
     */
    Outcome run(int rounds, Consumer<String> timeline) throws IOException, SQLException, InterruptedException {
        Instant began = Instant.now();
        Consumer<Object> done = step ->
                timeline.accept("%8s  %s".formatted(Outcome.seconds(Duration.between(began, Instant.now())), step));
        databases.start();
        // A handler gets no events from before its first start.
        Path pause = Files.createFile(folder.resolve(Workload.STOP_FILE));
        startInstances();
        databases.ensureStandby();
        instances.forEach(Instance::awaitReady);
        Files.delete(pause);
        vhost.collectCopies();
        done.accept("started");
        var losses = new Losses(databases, vhost, folder, rounds == 1);
        List<Fault> faults = Fault.schedule(seed, rounds);
        for (int i = 0; i < faults.size(); i++) {
            apply(
                    faults.get(i),
                    losses,
                    i + 1 < faults.size() ? faults.get(i + 1).failPoint() : "");
            done.accept(faults.get(i));
        }
        drain();
        done.accept("stopped");

        Evidence evidence = Evidence.collect(databases, vhost, calls);
        var violations = new ArrayList<>(Checker.check(new Script(seed), evidence));
        violations.addAll(losses.violations());
        violations.addAll(new LostBacklog(databases, vhost, folder).run(instances.getFirst(), environment()));
        done.accept("lost a backlog together with the journal");
        if (resumedAfter.isEmpty()) {
            violations.add(new Violation(
                    Violation.Kind.NOT_RESUMED,
                    "an instance or a handler committed nothing within %s s of the promotion"
                            .formatted(Await.LIMIT.toSeconds())));
        }
        Files.write(
                folder.resolve("violations.txt"),
                violations.stream().map(Violation::toString).toList());
        close();
        if (violations.isEmpty()) {
            databases.deleteData();
        }
        return new Outcome(seed, evidence, faults, resumedAfter, violations);
    }

    /** Returns only once the fault has occurred. An instance that it ends is started again with the next fail point. */
    private void apply(Fault fault, Losses losses, String nextFailPoint)
            throws IOException, SQLException, InterruptedException {
        if (!fault.isHalt()) {
            instances.forEach(Instance::awaitReady);
            Thread.sleep(fault.pause());
            awaitNextCall();
        }
        Instance instance = instances.get(fault.instance());
        switch (fault.kind()) {
            case KILL -> instance.kill();
            case STOP -> instance.stop();
            case BEFORE_HANDLERS_COMMIT, AFTER_HANDLERS_COMMIT, AFTER_PUBLISH, AFTER_CONFIRM ->
                instance.awaitHalt(fault.failPoint());
            case CLOSE_CONNECTIONS -> repeatUntilEffective(fault, vhost::closeConnections);
            case DUPLICATES -> repeatUntilEffective(fault, vhost::publishDuplicates);
            case FAIL_OVER -> resumedAfter = awaitWork(databases.failOver());
            case FREEZE -> losses.freeze(instance);
            case EMPTY_BROKER -> moveToEmptyBroker(fault, losses);
            case DELETED_QUEUES -> losses.recoverFrom(fault, vhost::deleteQueues);
            case RESTORED_CONSUMER -> losses.restoreConsumer(fault);
            case LAGGING_STANDBY -> losses.promoteLaggingStandby(fault);
        }
        if (fault.endsInstance()) {
            instance.start(environment(), nextFailPoint);
        }
    }

    /** What only the old broker has cannot be recovered, so the service first finishes its work, as before any move. */
    private void moveToEmptyBroker(Fault fault, Losses losses) throws IOException, SQLException, InterruptedException {
        Path pause = Files.createFile(folder.resolve(Workload.STOP_FILE));
        Instant limit = Instant.now().plus(Await.LIMIT);
        while (awaitIdle()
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

    private void repeatUntilEffective(Fault fault, IntSupplier action) {
        if (!Await.until(Await.LIMIT, POLL, () -> action.getAsInt() > 0)) {
            throw new LocalException(
                    "CHAOS_FAULT",
                    "%s found no connection or message to act on; see the logs in %s".formatted(fault, folder));
        }
    }

    private Optional<Duration> awaitWork(Instant promoted) {
        long handlers = Stream.of(HandlerKind.values())
                .filter(HandlerKind::isTransactional)
                .count();
        boolean resumed = Await.until(
                Await.LIMIT,
                () -> !databases
                        .select(RESUMED, row -> true, promoted, handlers, (long) instances.size())
                        .isEmpty());
        return resumed ? Optional.of(Duration.between(promoted, Instant.now())) : Optional.empty();
    }

    /**
     * Ends publishing and stops the instances once they are idle. Only then does the broker show unacknowledged messages
     * as ready. If there are any, the instances were slow and not idle, so they are started again.
     */
    private void drain() throws IOException, InterruptedException {
        Files.createFile(folder.resolve(Workload.STOP_FILE));
        for (int restarts = 0; ; restarts++) {
            instances.forEach(Instance::awaitReady);
            boolean idle = awaitIdle();
            for (Instance instance : instances) {
                instance.stop();
            }
            Await.until(Await.LIMIT, POLL, () -> !vhost.hasConsumers());
            if (!idle
                    || restarts == MOST_RESTARTS_TO_DRAIN
                    || Evidence.backlog(databases, vhost).isEmpty()) {
                return;
            }
            startInstances();
        }
    }

    /** Returns false if a backlog is stuck, or handlers are still being called at the time limit. */
    private boolean awaitIdle() throws InterruptedException {
        Instant limit = Instant.now().plus(Await.LIMIT);
        Instant changed = Instant.now();
        List<Object> before = List.of();
        while (Instant.now().isBefore(limit) && Instant.now().isBefore(changed.plus(STUCK))) {
            var backlog = Evidence.backlog(databases, vhost);
            var followUps = databases.select("select count(*) from follow_ups", row -> row.number("count"));
            List<Object> state = List.of(backlog, followUps, calls.size());
            if (!state.equals(before)) {
                before = state;
                changed = Instant.now();
            } else if (backlog.isEmpty() && Instant.now().isAfter(changed.plus(QUIET))) {
                return true;
            }
            Thread.sleep(POLL);
        }
        return false;
    }

    private void startInstances() throws IOException {
        for (Instance instance : instances) {
            instance.start(environment(), "");
        }
    }

    private Map<String, String> environment() {
        return Map.of(JobService.DATABASE_URL, databases.jdbcUrl(), JobService.BROKER_URI, vhost.amqpUri());
    }

    /** Ends all processes of the run. It may be called again, and from another thread. */
    @Override
    public void close() {
        instances.forEach(Instance::close);
        databases.close();
    }
}
