package dev.warren.internal.decider;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.consume.Outcome;
import dev.warren.internal.events.Machine;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.jdbc.FailurePolicy;
import dev.warren.internal.jdbc.FailurePolicy.Action;
import dev.warren.internal.jdbc.FailurePolicy.Kind;
import dev.warren.internal.jdbc.FailurePolicy.Verdict;
import dev.warren.internal.jdbc.FailurePolicy.Work;
import dev.warren.internal.support.Backoff;
import dev.warren.internal.support.ProblemLog;
import dev.warren.messaging.Retries;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Commits a batch, and finds out which input is at fault if that fails. Only on the decider's thread. */
final class BatchExecution<I, S> {
    private static final Logger log = LoggerFactory.getLogger(BatchLoop.class);

    private final ProblemLog problems = new ProblemLog(log);
    private final BatchTransaction<?, S, I, ?> transaction;
    private final InputQueue<I, S> inputQueue;
    private final DeadlineWatch<S, I> watch;
    private final Deadlines<I, S> deadlines;
    private final Outcomes<I, S> outcomes;
    private final Machine machine;
    private final int batchSize;
    private final CountDownLatch stopping;
    private final Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2));

    /** The batch that is being finished, of which a transaction may have only a part. */
    private List<BatchInput<I, S>> whole = List.of();

    BatchExecution(
            BatchTransaction<?, S, I, ?> transaction,
            InputQueue<I, S> inputQueue,
            int batchSize,
            CountDownLatch stopping) {
        this.transaction = transaction;
        this.inputQueue = inputQueue;
        this.watch = transaction.watch();
        this.deadlines = transaction.deadlines();
        this.outcomes = transaction.outcomes();
        this.machine = transaction.machine();
        this.batchSize = batchSize;
        this.stopping = stopping;
    }

    /**
     * Commits a batch as a whole, or else input by input, until each is handled, parked or refused. It waits for the
     * database for as long as that takes.
     */
    void finish(List<BatchInput<I, S>> batch) throws InterruptedException {
        whole = batch;
        try {
            finishWithDeadlines(batch);
        } finally {
            whole = List.of();
        }
    }

    private void finishWithDeadlines(List<BatchInput<I, S>> batch) throws InterruptedException {
        if (!watch.expectsDeadlines()) {
            deadlines.noneIsNear();
        }
        boolean due = watch.expectsDeadlines() && deadlines.areDue(machine.now());
        var together =
                batch.stream().filter(it -> !BatchTransaction.isSuspect(it)).toList();
        finishTogether(together, due);
        finishOneByOne(batch.stream().filter(BatchTransaction::isSuspect).toList());
        // Without a barrier, a full batch is the only sign of a backlog, which is worked off first.
        if (due && together.size() >= batchSize && deadlines.haveBarrier()) {
            finishTogether(List.of(), true);
        }
    }

    private void finishTogether(List<BatchInput<I, S>> items, boolean due) throws InterruptedException {
        var batch = items.stream().filter(item -> !isAnswered(item)).toList();
        var policy = policy(Work.DECIDER_BATCH);
        while (true) {
            try {
                // One time for both: where a clock is set forward, deadlines are moved before any can pass.
                Instant now = machine.now();
                watch.run(now);
                transaction.commit(batch, due ? room(batch) : 0, now);
                recovered();
                return;
            } catch (SQLException | RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
                Verdict verdict = policy.classify(e);
                boolean isOutage = verdict.action() == Action.OUTAGE;
                if (isOutage) {
                    pauseForOutage(verdict.cause());
                }
                if (isOutage || verdict.kind().isConnectionGone() || verdict.kind() == Kind.UNEXPLAINED) {
                    // The commit may have succeeded, and no inbox keeps a command from being applied twice.
                    batch = batch.stream()
                            .filter(item -> !isRefused(item, e) && !InputQueue.isStale(item))
                            .toList();
                }
                if (verdict.kind() == Kind.CONFLICT || verdict.kind() == Kind.DUPLICATE_KEY) {
                    outcomes.meters.collisions.increment();
                }
                if (verdict.action() == Action.FAIL) {
                    if (e instanceof BatchTooLargeException) {
                        finishInParts(batch);
                    } else {
                        log.warn(
                                "A batch of {} inputs failed, so each input is retried separately: {}",
                                batch.size(),
                                Failures.reason(e));
                        finishOneByOne(batch);
                    }
                    finishDeadlines(due ? room(batch) : 0);
                    return;
                }
            }
        }
    }

    private void finishInParts(List<BatchInput<I, S>> items) throws InterruptedException {
        if (items.size() <= BatchTransaction.SMALL_BATCH) {
            finishOneByOne(items);
            return;
        }
        for (int from = 0; from < items.size(); from += BatchTransaction.SMALL_BATCH) {
            finishTogether(items.subList(from, Math.min(items.size(), from + BatchTransaction.SMALL_BATCH)), false);
        }
    }

    /** So that no input is blamed for the failure of another one, or of a deadline. */
    private void finishOneByOne(List<BatchInput<I, S>> items) throws InterruptedException {
        for (var item : items) {
            finishAlone(item);
        }
    }

    private void finishDeadlines(int room) throws InterruptedException {
        try {
            if (room > 0) {
                finishOneByOne(
                        transaction.database().run(connection -> deadlines.find(connection, machine.now(), room)));
                problems.allEnded("Expired deadlines can be queried again");
            }
        } catch (SQLException | RuntimeException e) {
            problems.occurred(
                    "deadlines",
                    ("Could not query the database for expired deadlines: %s. They are kept, and the query will be"
                                    + " retried")
                            .formatted(Failures.reason(e)));
        }
    }

    private void finishAlone(BatchInput<I, S> item) throws InterruptedException {
        boolean isCounted = false;
        var policy = policy(item instanceof BatchInput.Result ? Work.EFFECT_RESULT : Work.DECIDER_INPUT);
        while (!isAnswered(item)) {
            try {
                if (!isCounted && !transaction.mayBeTried(item, machine.now())) {
                    ((BatchInput.Event<I, S>) item).incoming().settle(Outcome.CRASH_SUSPECT);
                    return;
                }
                isCounted = true;
                transaction.commit(List.of(item), 0, machine.now());
                transaction.clear(item);
                recovered();
                return;
            } catch (SQLException | RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
                Verdict verdict = policy.classify(e);
                if (verdict.action() == Action.OUTAGE) {
                    pauseForOutage(verdict.cause());
                }
                if (verdict.kind().mayBeOutage() && isRefused(item, e)) {
                    return;
                }
                if (verdict.action() == Action.FAIL) {
                    giveUp(item, e);
                    return;
                }
                if (verdict.kind() == Kind.CONFLICT) {
                    outcomes.meters.collisions.increment();
                    pause();
                }
            }
        }
    }

    private FailurePolicy policy(Work work) {
        return FailurePolicy.of(work, transaction.database().transactions());
    }

    /** Ends an input that fails even alone. */
    private void giveUp(BatchInput<I, S> item, Throwable cause) {
        switch (item) {
            case BatchInput.Event<I, S> event -> {
                // After a timeout nothing is committed, and the inbox row may be what is locked.
                boolean mayHaveCommitted = FailurePolicy.kindOf(cause) != Kind.TIMEOUT;
                Retries retries = transaction.service().decider().retries(event.input());
                event.incoming().settle(Outcome.Failed.inTransaction(cause, retries, mayHaveCommitted));
                transaction.clear(event);
            }
            case BatchInput.Command<I, S> command ->
                outcomes.fail(
                        command,
                        cause instanceof Exception e
                                ? e
                                : new IllegalStateException(Outcome.Failed.reasonOf(cause), cause));
            case BatchInput.Result<I, S> result -> report(result, cause);
            case BatchInput.Due<I, S> due -> {
                report(due, cause);
                deadlines.passOver(due.input(), machine.now());
            }
        }
    }

    private static void report(BatchInput<?, ?> item, Throwable cause) {
        log.error("Input {} {}. {}", item.name(), Outcome.Failed.reasonOf(cause), Outcomes.consequenceOfFailure(item));
        Tracing.fail(item.span(), cause.getClass().getSimpleName());
    }

    private int room(List<BatchInput<I, S>> batch) {
        boolean onlyCalls = deadlines.limitToCalls(watch.isBrokerDown());
        return onlyCalls || watch.deadlinesRun() ? batchSize - batch.size() : 0;
    }

    private void pauseForOutage(Throwable cause) throws InterruptedException {
        String diagnosis = Failures.describeOutage(cause);
        if (inputQueue.problem() == null) {
            log.warn(
                    "Consuming is paused and commands are rejected until the database recovers: {}. Messages stay"
                            + " queued, and consuming resumes automatically",
                    diagnosis);
        }
        inputQueue.closeForOutage(diagnosis, cause);
        // The commands of later parts must not wait for the outage, and then be applied after their callers gave up.
        whole.forEach(item -> isRefused(item, cause));
        inputQueue.forgetStale();
        watch.suspend();
        pause();
    }

    private static boolean isAnswered(BatchInput<?, ?> item) {
        return item instanceof BatchInput.Command<?, ?> command
                && command.answered().get();
    }

    private boolean isRefused(BatchInput<I, S> item, Throwable cause) {
        if (item instanceof BatchInput.Command<I, S> command) {
            String reason = inputQueue.problem() == null
                    ? "the database did not complete the transaction"
                    : "the database is unavailable";
            inputQueue.refuse(command, reason, cause);
            return true;
        }
        return false;
    }

    void pause() throws InterruptedException {
        if (machine.happens(stopping, backoff.next())) {
            throw new InterruptedException("The service stopped before the batch was finished");
        }
    }

    private void recovered() {
        backoff.reset();
        if (inputQueue.problem() != null) {
            log.info("The database is available again; consuming resumes and commands are accepted");
            inputQueue.open();
        }
    }
}
