package dev.warren.internal.handlers;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.consume.CrashCounters;
import dev.warren.internal.consume.MessageMeters;
import dev.warren.internal.consume.Outages;
import dev.warren.internal.consume.Outages.AbandonedException;
import dev.warren.internal.consume.Outcome;
import dev.warren.internal.events.Machine;
import dev.warren.internal.jdbc.FailurePolicy;
import dev.warren.internal.jdbc.FailurePolicy.Action;
import dev.warren.internal.jdbc.FailurePolicy.Stage;
import dev.warren.internal.jdbc.FailurePolicy.Verdict;
import dev.warren.internal.jdbc.FailurePolicy.Work;
import dev.warren.messaging.NonRetryableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes a task to its end, and acts on what the {@link FailurePolicy} decides about its failures. Thread-safe. */
final class Executions {

    private static final Logger log = LoggerFactory.getLogger(Handlers.class);

    /** A suspect that hangs must not stop the other suspects. */
    private static final int SUSPECT_WAIT_SECONDS = 5;

    private final HandlerEnvironment environment;
    private final Invoker invoker;
    private final Outages outages;
    private final MessageMeters meters;
    private final HandlerMonitor monitor;
    private final Semaphore oneSuspect = new Semaphore(1, true);

    Executions(HandlerEnvironment environment, Invoker invoker, MessageMeters meters, HandlerMonitor monitor) {
        this.environment = environment;
        this.invoker = invoker;
        this.outages = environment.outages();
        this.meters = meters;
        this.monitor = monitor;
    }

    /**
     * Handles one message in a transaction: it calls the handler, commits, sends what the handler has published, and
     * acknowledges. A conflict or an outage repeats the transaction, and any other failure becomes a retry or a dead
     * letter. The thread must hold one of its group's connections.
     */
    void handle(Task task, @Nullable TransactionChain chain) throws AbandonedException {
        List<Task> tasks = List.of(task);
        var policy = new FailurePolicy(Work.HANDLER, outages::testWrite);
        var backoff = Outages.newBackoff();
        try {
            while (!invoker.isStopping()) {
                Attempt.Result result = new Attempt(environment, invoker, tasks, chain).run();
                if (!(result instanceof Attempt.Failed failed)) {
                    sendAndSettle((Attempt.Committed) result, tasks);
                    return;
                }
                if (invoker.isAborted()) {
                    break;
                }
                Verdict verdict = policy.classify(failed.cause(), failed.stage(), failed.called());
                if (verdict.action() == Action.OUTAGE) {
                    outages.await(task.delivery(), verdict, backoff);
                }
                if (parkIfCommitted(failed, tasks)) {
                    return;
                }
                if (verdict.action() == Action.FAIL) {
                    fail(task, failed.cause(), failed.stage() == Stage.COMMITTING);
                    return;
                }
                if (verdict.action() != Action.OUTAGE) {
                    log.debug(
                            "Handler {} is called again without counting an attempt: {}",
                            task.handler().name(),
                            failed.cause().getClass().getName());
                    outages.pause(task.delivery(), backoff);
                }
            }
            throw new AbandonedException();
        } finally {
            outages.stopWaiting();
        }
    }

    /** Returns the tasks that the transaction has not started. */
    List<Task> sendAndSettle(Attempt.Committed committed, List<Task> tasks) {
        meters.batchSize.record(tasks.size());
        environment.relay().send(committed.released());
        // The handler may have rolled back some of its events to a savepoint.
        environment.commits().relayIfCommitted(committed.published());
        var notStarted = new ArrayList<Task>();
        for (int i = 0; i < tasks.size(); i++) {
            Task task = tasks.get(i);
            if (committed.failure() != null) {
                fail(task, committed.failure(), false);
            } else {
                committed.outcomes().get(i).ifPresentOrElse(it -> finish(task, it), () -> notStarted.add(task));
            }
        }
        return notStarted;
    }

    void finish(Task task, Outcome.Done outcome) {
        task.settle(outcome);
        if (outcome == Outcome.Done.HANDLED) {
            log.info(
                    "{} handled by {}",
                    task.event().type(),
                    task.handler().recipient(environment.service()).label());
        }
    }

    void fail(Task task, Throwable thrown, boolean mayHaveCommitted) {
        // A circuit breaker decides later whether the failure counts.
        if (task.handler().limits().isEmpty()) {
            monitor.countFailure(task);
        }
        task.settle(Outcome.Failed.inTransaction(thrown, task.handler().retries(), mayHaveCommitted));
    }

    /** Warren cannot prevent a {@code COMMIT} statement, or a commit on a transaction manager's connection. */
    private boolean parkIfCommitted(Attempt.Failed failed, List<Task> tasks) throws AbandonedException {
        InboxClaim claim = failed.claim();
        if (claim == null
                || !failed.called()
                || failed.stage() == Stage.COMMITTING
                || outages.transact(tasks.getFirst().delivery(), claim::revoke) == 0) {
            return false;
        }
        var refusal = new NonRetryableException("The handler committed its transaction and then failed, so a redrive"
                + " repeats what it had committed. Remove the commit. The failure was: "
                + Failures.reason(failed.cause()));
        refusal.setStackTrace(failed.cause().getStackTrace());
        for (Task task : tasks) {
            if (claim.ids().contains(task.inboxId())) {
                fail(task, refusal, false);
            } else {
                finish(task, Outcome.Done.DUPLICATE);
            }
        }
        return true;
    }

    /** Handles a batch in one transaction. Returns the tasks that were not started, or empty if it was rolled back. */
    Optional<List<Task>> handleBatch(List<Task> tasks, ConnectionBudget.Share connections) throws AbandonedException {
        connections.acquire();
        try {
            switch (new Attempt(environment, invoker, tasks, null).run()) {
                case Attempt.Committed committed -> {
                    List<Task> notStarted = sendAndSettle(committed, tasks);
                    for (Task task : committed.separate()) {
                        handle(task, null);
                        notStarted.removeIf(it -> it.number() == task.number());
                    }
                    return Optional.of(notStarted);
                }
                case Attempt.Failed failed -> {
                    if (parkIfCommitted(failed, tasks)) {
                        return Optional.of(List.of());
                    }
                    log.info(
                            "A batch of {} messages was rolled back, so each message is retried separately: {}",
                            tasks.size(),
                            failed.cause().getClass().getName());
                    return Optional.empty();
                }
            }
        } finally {
            connections.release();
        }
    }

    /** Handles a message outside a batch and a chain. Returns when it is committed, has failed or is abandoned. */
    void handleAlone(Task task, ConnectionBudget.Share connections) {
        try {
            if (CrashCounters.isSuspect(task.delivery())) {
                handleSuspect(task, connections);
            } else {
                connectAndHandle(task, connections);
            }
        } catch (AbandonedException e) {
            logAbandoned(task);
        }
    }

    static void logAbandoned(Task task) {
        log.debug(
                "Stopped processing message {}; the broker will redeliver it",
                task.event().id());
    }

    private void connectAndHandle(Task task, ConnectionBudget.Share connections) throws AbandonedException {
        if (!task.handler().execution().transactional()) {
            new NonTransactionalExecution(environment, invoker, this).run(task, connections);
            return;
        }
        connections.acquire();
        try {
            handle(task, null);
        } finally {
            connections.release();
        }
    }

    private void handleSuspect(Task task, ConnectionBudget.Share connections) throws AbandonedException {
        // If two suspects ran together, the one that crashes the process would get the other parked too.
        boolean exclusive = awaitOtherSuspects();
        try {
            var counters = new CrashCounters();
            Machine machine = environment.machine();
            if (connections.transact(outages, task, it -> counters.mayBeTried(it, task.inboxId(), machine.now()))) {
                connectAndHandle(task, connections);
                connections.transact(outages, task, it -> {
                    counters.clear(it, task.inboxId());
                    return true;
                });
            } else {
                task.settle(Outcome.CRASH_SUSPECT);
            }
        } finally {
            if (exclusive) {
                oneSuspect.release();
            }
        }
    }

    private boolean awaitOtherSuspects() {
        try {
            return oneSuspect.tryAcquire(SUSPECT_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException leftByHandler) {
            return false;
        }
    }
}
