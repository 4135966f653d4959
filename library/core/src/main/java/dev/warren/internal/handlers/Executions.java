package dev.warren.internal.handlers;

import dev.warren.internal.consume.CrashCounters;
import dev.warren.internal.consume.Outages;
import dev.warren.internal.consume.Outages.AbandonedException;
import dev.warren.internal.consume.Outcome;
import dev.warren.internal.jdbc.FailurePolicy;
import dev.warren.internal.jdbc.FailurePolicy.Action;
import dev.warren.internal.jdbc.FailurePolicy.Verdict;
import dev.warren.internal.jdbc.FailurePolicy.Work;
import dev.warren.internal.jdbc.Failures;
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

    private static final Logger log = LoggerFactory.getLogger(Executions.class);

    /** A suspect that hangs must not stop the other suspects. */
    private static final int SUSPECT_WAIT_SECONDS = 5;

    private final HandlerEnvironment environment;
    private final Invoker invoker;
    private final Outages outages;
    private final Results results;
    private final Semaphore oneSuspect = new Semaphore(1, true);

    Executions(HandlerEnvironment environment, Invoker invoker, Outages outages, Results results) {
        this.environment = environment;
        this.invoker = invoker;
        this.outages = outages;
        this.results = results;
    }

    /** Handles a batch in one transaction. Returns the tasks that were not started, or empty if it was rolled back. */
    Optional<List<Task>> together(List<Task> tasks, ConnectionBudget.Share connections) throws AbandonedException {
        connections.acquire();
        try {
            var attempt = new Attempt(environment, invoker, tasks, null);
            Throwable failure = attempt.run(() -> {});
            if (failure == null) {
                List<Task> notStarted = settle(attempt, tasks);
                for (Task task : attempt.separate) {
                    inTransaction(task, null);
                    notStarted.removeIf(it -> it.number() == task.number());
                }
                return Optional.of(notStarted);
            }
            if (parkIfCommitted(attempt, tasks, failure)) {
                return Optional.of(List.of());
            }
            log.info(
                    "A batch of {} messages was rolled back, so each message is retried separately: {}",
                    tasks.size(),
                    failure.getClass().getName());
            return Optional.empty();
        } finally {
            connections.release();
        }
    }

    /** Handles one message, and returns when it is committed or has failed. */
    void alone(Task task, ConnectionBudget.Share connections) throws AbandonedException {
        if (!CrashCounters.isSuspect(task.delivery())) {
            handle(task, connections);
            return;
        }
        // If two suspects ran together, the one that crashes the process would get the other parked too.
        boolean exclusive = awaitOtherSuspects();
        try {
            var suspects = new CrashCounters();
            if (connections.transact(
                    outages,
                    task,
                    it -> suspects.mayBeTried(
                            it, task.inboxId(), environment.machine().now()))) {
                handle(task, connections);
                connections.transact(outages, task, it -> {
                    suspects.clear(it, task.inboxId());
                    return true;
                });
            } else {
                task.incoming().settle(Outcome.CRASH_SUSPECT);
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

    private void handle(Task task, ConnectionBudget.Share connections) throws AbandonedException {
        if (task.handler().execution().transactional()) {
            connections.acquire();
            try {
                inTransaction(task, null);
            } finally {
                connections.release();
            }
        } else {
            new NonTransactionalExecution(environment, invoker, outages, results).run(task, connections);
        }
    }

    /** As {@link #alone}, for a transactional handler whose thread already holds one of its connections. */
    void inTransaction(Task task, @Nullable TransactionChain chain) throws AbandonedException {
        try {
            callUntilSettled(task, chain);
        } finally {
            outages.stopWaiting();
        }
    }

    private void callUntilSettled(Task task, @Nullable TransactionChain chain) throws AbandonedException {
        var policy = new FailurePolicy(Work.HANDLER, outages::testWrite);
        var backoff = Outages.newBackoff();
        while (!invoker.isStopping()) {
            var attempt = new Attempt(environment, invoker, List.of(task), chain);
            Throwable failure = attempt.run(outages::stopWaiting);
            if (failure == null) {
                settle(attempt, List.of(task));
                return;
            }
            if (attempt.committedFailure != null) {
                results.committed(1, attempt.published, attempt.released);
                results.fail(task, attempt.committedFailure, false);
                return;
            }
            if (invoker.isAborted()) {
                break;
            }
            Verdict verdict = policy.classify(failure, attempt.stage(), attempt.called);
            if (verdict.action() == Action.OUTAGE) {
                outages.await(task.delivery(), verdict, backoff);
            }
            if (parkIfCommitted(attempt, List.of(task), failure)) {
                return;
            }
            if (verdict.action() == Action.OUTAGE) {
                continue;
            }
            if (verdict.action() == Action.FAIL) {
                results.fail(task, failure, attempt.committing);
                return;
            }
            log.debug(
                    "Handler {} is called again without counting an attempt: {}",
                    task.handler().name(),
                    failure.getClass().getName());
            outages.pause(task.delivery(), backoff);
        }
        throw new AbandonedException();
    }

    /** Warren cannot prevent a {@code COMMIT} statement, or a commit on a transaction manager's connection. */
    private boolean parkIfCommitted(Attempt attempt, List<Task> tasks, Throwable failure) throws AbandonedException {
        InboxClaim claim = attempt.claim;
        if (claim == null
                || !attempt.called
                || attempt.committing
                || outages.transact(tasks.getFirst().delivery(), claim::revoke) == 0) {
            return false;
        }
        var refusal = new NonRetryableException("The handler committed its transaction and then failed, so a redrive"
                + " repeats what it had committed. Remove the commit. The failure was: " + Failures.reason(failure));
        refusal.setStackTrace(failure.getStackTrace());
        for (Task task : tasks) {
            if (claim.ids().contains(task.inboxId())) {
                results.fail(task, refusal, false);
            } else {
                results.finish(task, Outcome.Done.DUPLICATE);
            }
        }
        return true;
    }

    private List<Task> settle(Attempt attempt, List<Task> tasks) {
        results.committed(tasks.size(), attempt.published, attempt.released);
        var notStarted = new ArrayList<Task>();
        for (int i = 0; i < tasks.size(); i++) {
            Task task = tasks.get(i);
            attempt.results.get(i).ifPresentOrElse(it -> results.finish(task, it), () -> notStarted.add(task));
        }
        return notStarted;
    }
}
