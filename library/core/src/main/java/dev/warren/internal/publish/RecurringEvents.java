package dev.warren.internal.publish;

import dev.warren.internal.health.Declared;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.health.Peers;
import dev.warren.internal.health.Unfinished;
import dev.warren.internal.jdbc.DatabaseClock;
import dev.warren.internal.publish.RecurringPlanner.Plan;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the next occurrence of each recurring event in the outbox, as {@link RecurringPlanner} decides. */
public final class RecurringEvents implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(RecurringEvents.class);

    /** The index on the outbox with which a check skips the delayed events. */
    public static final String INDEX = "(said_at) where " + OutboxTable.RECURRING;

    /** The clock may be adjusted, and an instance of an older release may store rows. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /** @param nanos the value of {@link System#nanoTime} at that time */
    private record Checked(RecurringPlanner planner, Plan plan, Instant at, long nanos) {}

    private final ProblemLog problems = new ProblemLog(log);
    private final RecurringFailures failures = new RecurringFailures();
    private final String service;
    private final List<RecurringEvent> events;
    private final Publisher publisher;
    private final DataSource database;
    private final Clock clock;
    private final CompletableFuture<Void> closing = new CompletableFuture<>();
    private volatile @Nullable Thread thread;
    private volatile Sql.Work<Peers> peers = transaction -> Peers.NONE;

    /** When the next check is due, by {@link System#nanoTime}. A failed check does not move it. */
    private volatile long checkDueAt = System.nanoTime();

    public RecurringEvents(
            String service, List<RecurringEvent> events, Publisher publisher, DataSource database, Clock clock) {
        this.service = service;
        this.events = events;
        this.publisher = publisher;
        this.database = database;
        this.clock = clock;
    }

    /** Stores the first occurrences before it returns, so that a mistake is reported to the caller. */
    public void start(InstanceDeclarations instances) throws SQLException {
        peers = instances::read;
        try {
            Checked first = check(null);
            if (!events.isEmpty()) {
                instances.declare(first.plan().upcoming().stream()
                        .map(it -> new Declared(Declared.Kind.RECURRING, it.name()))
                        .toList());
                instances.refresh();
            }
            // If the last recurring event was removed, an instance of the previous release may store it again.
            if (!events.isEmpty()
                    || !first.plan().deletes().isEmpty()
                    || !first.plan().kept().isEmpty()) {
                Thread checker = Waits.thread("repeats", () -> run(first));
                thread = checker;
                checker.start();
            }
        } catch (SQLException e) {
            if (!events.isEmpty()) {
                throw e;
            }
            log.warn(
                    "Could not check the outbox for recurring events that are no longer declared; any such "
                            + "events stay scheduled until the next start: {}",
                    e.getMessage());
        }
    }

    /** After the clock was set back, the pending occurrences are too far ahead, and are taken over as at a start. */
    private RecurringPlanner plannerAfter(@Nullable Checked last, Instant now, long nanos) {
        if (last == null) {
            return new RecurringPlanner(service, events, publisher::requirePublishable, now);
        }
        return now.plus(DatabaseClock.TOLERATED).isBefore(last.at().plusNanos(nanos - last.nanos()))
                ? last.planner().restartedAt(now)
                : last.planner();
    }

    private void run(Checked first) throws InterruptedException {
        Checked last = first;
        Duration wait = untilNextCheck(first);
        while (!Waits.happens(closing, wait)) {
            try {
                last = check(last);
                failures.update(last.plan().failures());
                wait = untilNextCheck(last);
                problems.ended("check", "Recurring events are stored again");
            } catch (SQLException | RuntimeException e) {
                problems.occurred(
                        "check", "Recurring events could not be stored; retrying in " + PAUSE + ": " + e.getMessage());
                wait = PAUSE;
            }
        }
    }

    private Duration untilNextCheck(Checked last) {
        Instant now = clock.instant();
        Instant next = last.plan().nextCheck(last.at());
        Duration wait = next.isBefore(now.plus(LONGEST_WAIT))
                ? Duration.between(now, next).plusMillis(1)
                : LONGEST_WAIT;
        checkDueAt = System.nanoTime() + wait.toNanos();
        return wait;
    }

    public List<Unfinished> overdue() {
        var late = Duration.ofNanos(System.nanoTime() - checkDueAt);
        var overdue = new ArrayList<>(failures.overdue());
        if (thread != null) {
            overdue.add(new Unfinished(Unfinished.Kind.DUE, late, "recurring events have not been scheduled"));
        }
        return overdue;
    }

    /** Adds the recurring events whose functions fail to the service's health details. */
    public void describe(Map<String, Object> health) {
        failures.describe(health);
    }

    private Checked check(@Nullable Checked last) throws SQLException {
        Checked checked = Sql.transact(database, transaction -> {
            var rows = RecurringRows.lock(transaction, service, clock.instant());
            // Read after the lock: a row may have become due, and been claimed, while this instance waited.
            Instant now = clock.instant();
            long nanos = System.nanoTime();
            RecurringPlanner planner = plannerAfter(last, now, nanos);
            Plan plan = planner.plan(rows, rows.isEmpty() ? Peers.NONE : peers.in(transaction), now);
            apply(transaction, plan, planner.start());
            return new Checked(planner, plan, now, nanos);
        });
        checked.planner().committed(checked.plan());
        for (var row : checked.plan().deletes()) {
            if (checked.plan().inserts().stream().noneMatch(it -> it.id().equals(row.id()))) {
                log.info(
                        "Cancelled the recurring event {} due at {}: it was removed, rescheduled or stored twice",
                        Objects.requireNonNullElse(row.name(), row.type()),
                        row.due());
            }
        }
        return checked;
    }

    private void apply(Connection transaction, Plan plan, Instant start) throws SQLException {
        for (var row : plan.deletes()) {
            Sql.update(transaction, OutboxTable.DELETE_ONE, row.id());
        }
        for (var insert : plan.inserts()) {
            var next = insert.occurrence();
            var headers = RecurringRows.headers(next.name(), start);
            publisher.storeOccurrence(next.due(), transaction, insert.id(), next.event(), headers);
        }
    }

    /** Waits up to five seconds for the database. The next start stores any event that is missing and not yet due. */
    @Override
    public void close() throws InterruptedException {
        closing.complete(null);
        Thread checker = thread;
        if (checker != null) {
            checker.join(CLOSE_TIMEOUT.toMillis());
        }
    }
}
