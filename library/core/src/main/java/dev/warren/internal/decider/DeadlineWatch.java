package dev.warren.internal.decider;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.health.Unfinished;
import dev.warren.internal.health.Unfinished.Kind;
import dev.warren.internal.jdbc.FailurePolicy;
import dev.warren.internal.jdbc.FailurePolicy.Action;
import dev.warren.internal.jdbc.FailurePolicy.Verdict;
import dev.warren.internal.jdbc.FailurePolicy.Work;
import dev.warren.internal.publish.OutboxSweep;
import dev.warren.internal.publish.Outgoing;
import dev.warren.internal.publish.PollSchedule;
import dev.warren.internal.support.ProblemLog;
import dev.warren.messaging.States;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a deadline is near, and extends the deadlines by the time in which the service could not publish. It
 * runs on the decider's thread, between batches.
 */
final class DeadlineWatch<S, I> {
    private static final Logger log = LoggerFactory.getLogger(DeadlineWatch.class);

    /** Shorter gaps are pauses of the machine, not outages. */
    private static final Duration SHORTEST_OUTAGE = Duration.ofSeconds(5);

    /** After extending the deadlines has timed out, it is not tried again for this long, counted from its start. */
    private static final Duration EXTENSION_PAUSE = Duration.ofSeconds(40);

    private static final Duration REPORTED_STEP = Duration.ofMinutes(1);

    private static final int MOST_OVERDUE_COUNTED = 1000;

    /** Until the next poll, and a second more. */
    private static final Duration NEAR = Duration.ofSeconds(2);

    /** A service with a deadline nearer than this is not idle. */
    private static final Duration FAR = Duration.ofMinutes(10);

    private static final Duration LONGEST_BETWEEN_POLLS = Duration.ofSeconds(10);

    private final ProblemLog problems = new ProblemLog(log);
    private final Database database;
    private final States<?, S, I> states;
    private final Outgoing outgoing;
    private final OutboxSweep sweep;
    private final PollSchedule polls = new PollSchedule();
    private boolean publishing;
    private boolean outageCounted;
    private @Nullable Long unavailableSince;
    private @Nullable Instant failedAt;
    private boolean isPauseUncounted;
    private volatile boolean deadlinesExpected = true;
    private volatile int overdue;
    private volatile boolean isPaused;
    private volatile Sql.Work<Boolean> pauseQuery = transaction -> false;

    /** A time at which a deadline that is still open had already expired; null if none has. */
    private volatile @Nullable Instant dueSince;

    private volatile long polledAt = System.nanoTime();

    DeadlineWatch(Database database, States<?, S, I> states, Outgoing outgoing, OutboxSweep sweep) {
        this.database = database;
        this.states = states;
        this.outgoing = outgoing;
        this.sweep = sweep;
    }

    /** The number of deadlines that have expired and are not decided yet; from any thread. */
    int overdue() {
        return overdue;
    }

    /** From any thread. */
    List<Unfinished> unfinished(Instant now) {
        var unchecked = Duration.ofNanos(System.nanoTime() - polledAt);
        if (unchecked.compareTo(LONGEST_BETWEEN_POLLS) > 0) {
            return List.of(new Unfinished(Kind.DUE, unchecked, "deadlines have not been checked"));
        }
        Instant since = dueSince;
        return since == null
                ? List.of()
                : List.of(new Unfinished(Kind.DUE, Duration.between(since, now), "a deadline has been overdue"));
    }

    /** Deadlines may expire only while messages go out, and only after they were extended by the time they did not. */
    boolean deadlinesRun() {
        return outgoing.isPublishing() && outageCounted;
    }

    /** False during the first seconds of a start, after which messages may be waiting in the queues. */
    boolean isBrokerDown() {
        return unavailableSince != null && System.nanoTime() - unavailableSince > SHORTEST_OUTAGE.toNanos();
    }

    /** A pause counts as an outage: no deadline expires, and all are extended afterwards. From any thread. */
    void pause(boolean paused) {
        isPaused = paused;
        polls.wake();
    }

    /** Has each poll ask whether the service is paused. */
    void readPauseWith(Sql.Work<Boolean> query) {
        pauseQuery = query;
    }

    /** Whether a deadline may expire before the next poll. */
    boolean expectsDeadlines() {
        return deadlinesExpected;
    }

    /** To be called when a deadline may have been set outside a batch; from any thread. */
    void decided() {
        deadlinesExpected = true;
        polls.wake();
    }

    /** To be called after a batch. The next poll finds the deadlines that are not near. */
    void decided(List<States.Change<S>> changes, Instant now) {
        polls.wake();
        Instant near = now.plus(NEAR);
        if (changes.stream().anyMatch(it -> it.after() != null && states.hasDeadlineBefore(it.after(), near))) {
            deadlinesExpected = true;
        }
    }

    /** From any thread. */
    boolean isIdle() {
        return polls.isIdle();
    }

    /** Lets no deadline expire until the outage is counted, and makes the next {@link #run} query the database. */
    void suspend() {
        outageCounted = false;
        polls.hurry();
    }

    /**
     * Extends the stored deadlines by the time in which no instance was running. To be called before the first input,
     * whose deadline would otherwise be extended by that time as well.
     *
     * @param plain without the application's transaction manager, which may wait until the service has started
     */
    void countDowntime(Database plain, Instant now) {
        if (isPaused) {
            // A short gap would be dropped here, although it belongs to the pause.
            return;
        }
        try {
            plain.run(states, transaction -> extend(transaction, now));
        } catch (SQLException | RuntimeException e) {
            log.warn(
                    "Deadlines could not be extended by the downtime yet: {}. Warren retries, and no deadline expires"
                            + " until that succeeds",
                    Failures.reason(e));
        }
    }

    /**
     * Polls if that is due.
     *
     * @throws SQLException if the database is unavailable or the connection was lost
     */
    void run(Instant now) throws SQLException {
        boolean wasPublishing = publishing;
        isPauseUncounted |= isPaused;
        publishing = !isPaused && outgoing.isPublishing();
        outageCounted &= publishing;
        unavailableSince =
                publishing || isPaused ? null : Objects.requireNonNullElseGet(unavailableSince, System::nanoTime);
        if (publishing && !wasPublishing) {
            polls.hurry();
        }
        if (!polls.isDue(now)) {
            return;
        }
        boolean isExtending = publishing
                && (failedAt == null || Duration.between(failedAt, now).abs().compareTo(EXTENSION_PAUSE) >= 0);
        try {
            database.run(states, transaction -> poll(transaction, now, isExtending));
            outageCounted |= isExtending;
            isPauseUncounted &= !isExtending;
            problems.allEnded("The periodic check of deadlines is working again");
        } catch (SQLException | RuntimeException e) {
            Verdict verdict = FailurePolicy.of(Work.DEADLINE_POLL, database.transactions())
                    .classify(e);
            if (verdict.kind().mayBeOutage()) {
                outageCounted = false;
                if (verdict.action() == Action.OUTAGE) {
                    polls.hurry();
                    throw e;
                }
                failedAt = isExtending ? now : failedAt;
            }
            problems.occurred(
                    "polling",
                    "The periodic check of deadlines failed and will be retried: " + Failures.reason(e),
                    e instanceof SQLException ? null : e);
        }
    }

    private boolean poll(Connection transaction, Instant now, boolean isExtending) throws SQLException {
        if (isExtending) {
            extend(transaction, now);
        } else {
            // States without deadlines run no statement, and the loop relies on this poll to see that an outage has
            // ended.
            database.publishing().lastAt(transaction);
        }
        boolean isRunning = !pauseQuery.in(transaction) && publishing;
        boolean isIdle = polls.begin()
                && isRunning
                && states.due(transaction, now.plus(FAR), 1).isEmpty();
        if (isIdle) {
            sweep.checkWhileIdle(transaction, now);
            polls.foundNothing();
        }
        deadlinesExpected =
                !isIdle && !states.due(transaction, now.plus(NEAR), 1).isEmpty();
        overdue = deadlinesExpected
                ? states.due(transaction, now, MOST_OVERDUE_COUNTED).size()
                : 0;
        dueSince = overdue > 0 && isRunning ? oldestDue(transaction, now) : null;
        polledAt = System.nanoTime();
        return isIdle;
    }

    /** {@link States#due} does not return times, so this halves the known age until a deadline is at least that old. */
    private Instant oldestDue(Connection transaction, Instant now) throws SQLException {
        Instant known = dueSince;
        Duration age = known == null || known.isAfter(now) ? Duration.ZERO : Duration.between(known, now);
        while (age.compareTo(NEAR) > 0
                && states.due(transaction, now.minus(age), 1).isEmpty()) {
            age = age.dividedBy(2);
        }
        return now.minus(age);
    }

    /**
     * Several instances share the row, so each extends the deadlines only by what no other has counted. A time that is far
     * ahead was written before the clock was set back, and would hide outages for as long.
     */
    private Duration extend(Connection transaction, Instant now) throws SQLException {
        long began = System.nanoTime();
        var gap = Duration.between(database.publishing().lastAt(transaction), now);
        if (gap.compareTo(isPauseUncounted ? Duration.ZERO : SHORTEST_OUTAGE) > 0) {
            log.info("The service could not publish for {}, so its open deadlines are extended by that duration", gap);
            states.postpone(transaction, gap);
        }
        boolean isSetBack = gap.negated().compareTo(SHORTEST_OUTAGE) > 0;
        // This also notices a step while no instance ran. The deadlines are not moved back, because they would expire
        // early on an instance that has not seen the step yet. A smaller gap can be a wait for the row.
        if (gap.negated().compareTo(REPORTED_STEP) > 0) {
            log.warn(
                    "CLOCK_SET_BACK: deadlines were last checked at {}, and it is now {}. The open ones keep their"
                            + " times, so they can be late by that much. Check those that cannot wait",
                    now.minus(gap),
                    now);
        }
        if (gap.isPositive() || isSetBack) {
            // Otherwise an extension of many deadlines, or the wait for one, would count as the next outage.
            database.publishing()
                    .at(
                            transaction,
                            now.plusSeconds(
                                    Duration.ofNanos(System.nanoTime() - began).toSeconds()));
        }
        return gap;
    }
}
