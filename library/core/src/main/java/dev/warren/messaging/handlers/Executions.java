package dev.warren.messaging.handlers;

import dev.warren.internal.consume.Outages;
import dev.warren.internal.consume.Outages.AbandonedException;
import dev.warren.internal.consume.Outcome;
import dev.warren.messaging.database.Failures;
import dev.warren.messaging.inbox.Suspects;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes a task to its end, and decides whether a failure is the message's own or an outage. Thread-safe. */
final class Executions {

    private static final Logger log = LoggerFactory.getLogger(Executions.class);

    /** Calls within one attempt, for failures that a concurrent transaction or a broken connection can explain. */
    private static final int CALLS_AFTER_CONFLICT = 5;

    private static final int CALLS_AFTER_DUPLICATE_KEY = 2;
    private static final int CALLS_AFTER_LOST_CONNECTION = 3;
    /** The server closed the connection because this transaction was idle or open for too long. */
    private static final Set<String> TRANSACTION_TIMEOUTS = Set.of("25P03", "25P04");

    private static final Pattern CONNECTION_LOST = Pattern.compile("08...|57P0[1-3]");
    /** A suspect that hangs must not stop the other suspects. */
    private static final int SUSPECT_WAIT_SECONDS = 5;

    private final Environment environment;
    private final Invoker invoker;
    private final Outages outages;
    private final Results results;
    private final Semaphore oneSuspect = new Semaphore(1, true);

    Executions(Environment environment, Invoker invoker, Outages outages, Results results) {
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
            Throwable failure = attempt.run();
            if (failure == null) {
                List<Task> notStarted = settle(attempt, tasks);
                for (Task task : attempt.separate) {
                    inTransaction(task, null);
                    notStarted.removeIf(it -> it.number() == task.number());
                }
                return Optional.of(notStarted);
            }
            revokeClaim(attempt, tasks.getFirst());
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
        if (!Suspects.isSuspect(task.delivery())) {
            handle(task, connections);
            return;
        }
        // If two suspects ran together, the one that crashes the process would get the other parked too.
        boolean exclusive = awaitOtherSuspects();
        try {
            var suspects = new Suspects();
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
        var backoff = Outages.newBackoff();
        int calls = 0;
        while (!invoker.isStopping()) {
            var attempt = new Attempt(environment, invoker, List.of(task), chain);
            Throwable failure = attempt.run();
            if (failure == null) {
                settle(attempt, List.of(task));
                return;
            }
            if (invoker.isAborted()) {
                break;
            }
            boolean lost = hasLostConnection(attempt, failure);
            boolean outage = (lost || Failures.of(failure) == Failures.OUTAGE) && outages.awaitEnd(task.delivery());
            revokeClaim(attempt, task);
            boolean free = outage || (lost && !attempt.called) || hasMetAnotherSearchPath(attempt, failure);
            if (!free && ++calls >= mostCalls(failure, lost)) {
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

    /** Only the engine's own connection counts: a handler may get the same SQLSTATE from another database. */
    private static boolean hasLostConnection(Attempt attempt, Throwable failure) {
        String state = Failures.sqlState(failure).orElse("");
        if (!attempt.connected) {
            return attempt.connecting && Failures.of(failure) == Failures.OUTAGE;
        }
        return attempt.committing
                ? CONNECTION_LOST.matcher(state).matches()
                : attempt.connectionClosed && !TRANSACTION_TIMEOUTS.contains(state);
    }

    /** The check for an outage has found the inbox, and has discarded the connection on which the claim did not. */
    private static boolean hasMetAnotherSearchPath(Attempt attempt, Throwable failure) {
        return attempt.connected
                && attempt.claim == null
                && Failures.sqlState(failure).filter("42P01"::equals).isPresent();
    }

    private static int mostCalls(Throwable failure, boolean lostConnection) {
        return lostConnection
                ? CALLS_AFTER_LOST_CONNECTION
                : switch (Failures.of(failure)) {
                    case COLLISION -> CALLS_AFTER_CONFLICT;
                    case TAKEN -> CALLS_AFTER_DUPLICATE_KEY;
                    case OUTAGE, REJECTED -> 1;
                };
    }

    private void revokeClaim(Attempt attempt, Task task) throws AbandonedException {
        Claim claim = attempt.claim;
        if (claim != null
                && attempt.called
                && !attempt.committing
                && outages.transact(task.delivery(), claim::revoke) > 0) {
            log.error(
                    "Handler {} committed its transaction and then failed, so a retry repeats what it had committed."
                            + " Remove the commit from the handler",
                    task.handler().name());
        }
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
