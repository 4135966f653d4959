package dev.warren.internal.publish;

import dev.warren.internal.connections.TransactionLease;
import dev.warren.internal.events.Message;
import dev.warren.internal.support.FailPoint;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queries the outbox to find out which published events are committed, for all transactions in one query. It polls for
 * a transaction whose commit is not {@linkplain TransactionEvents reported}, and after a few seconds leaves its events
 * to the outbox's sweep. It checks once for a committed transaction that may have rolled back some of its events.
 */
public final class CommitWatcher implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(CommitWatcher.class);

    /** The pause between two queries for uncommitted events doubles up to this. */
    private static final int LONGEST_PAUSE_MILLIS = 50;

    /** Under load, a query waits a millisecond for each event that the last one found, so that more share it. */
    private static final int LONGEST_REST_MILLIS = 5;

    /** Less than the age at which a sweep claims it. */
    private static final Duration FOLLOWED = Duration.ofSeconds(4);

    private static final int MOST_FOLLOWED = 10_000;

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /** @param mayBeOpen whether its transaction may still commit if the row is not visible yet */
    private record Followed(Message message, long since, boolean mayBeOpen) {}

    /** A claim counts from the insert, so after a longer transaction a sweep may take the row at any moment. */
    final Duration freshFor;

    private final ProblemLog problems = new ProblemLog(log);
    private final DataSource database;
    private final Outgoing relay;
    private final LinkedBlockingQueue<Followed> published = new LinkedBlockingQueue<>(MOST_FOLLOWED);
    private final CompletableFuture<Void> closing = new CompletableFuture<>();
    private final AtomicBoolean started = new AtomicBoolean();
    private final Thread follower = Waits.thread("publisher", this::follow);

    public CommitWatcher(DataSource database, Outgoing relay, Duration claimAge) {
        freshFor = claimAge.dividedBy(3);
        this.database = database;
        this.relay = relay;
    }

    /** Relays a message of a transaction that is still open, if that commits; never blocks. */
    public void relayOnceCommitted(Message stored) {
        follow(stored, true);
    }

    /** Relays those messages of a committed transaction that were not rolled back; never blocks. */
    public void relayIfCommitted(List<Message> stored) {
        // The lock keeps the messages of one transaction in one query.
        synchronized (published) {
            stored.forEach(message -> follow(message, false));
        }
    }

    private void follow(Message stored, boolean mayBeOpen) {
        // Many services publish only from their decider, and never need the thread.
        if (!started.get() && started.compareAndSet(false, true)) {
            follower.start();
        }
        // One that finds no room is for the sweep, like those that find none at the relay.
        synchronized (published) {
            published.offer(new Followed(stored, System.nanoTime(), mayBeOpen));
            published.notifyAll();
        }
    }

    private void follow() throws InterruptedException {
        var open = new ArrayList<Followed>();
        int millis = LONGEST_PAUSE_MILLIS;
        int lastFound = 0;
        while (!closing.isDone()) {
            var next = published.poll(millis, TimeUnit.MILLISECONDS);
            if (next != null) {
                open.add(next);
                // A transaction that has committed waits only under load, to share the query with others.
                if (next.mayBeOpen() || lastFound > 1) {
                    Waits.happens(closing, Duration.ofMillis(Math.clamp(lastFound, 1, LONGEST_REST_MILLIS)));
                }
                synchronized (published) {
                    published.drainTo(open);
                }
                millis = 0;
            } else if (open.isEmpty()) {
                awaitMessage();
            }
            lastFound = relayCommitted(open);
            millis = open.isEmpty() ? LONGEST_PAUSE_MILLIS : Math.clamp(2 * millis, 1, LONGEST_PAUSE_MILLIS);
        }
        published.drainTo(open);
        relayCommitted(open);
    }

    private void awaitMessage() throws InterruptedException {
        synchronized (published) {
            while (published.isEmpty() && !closing.isDone()) {
                published.wait();
            }
        }
    }

    /** @return how many there were */
    private int relayCommitted(List<Followed> open) {
        if (open.isEmpty()) {
            return 0;
        }
        try {
            var ids = open.stream().map(it -> it.message().id()).toList();
            var committed = new HashSet<UUID>();
            var own = new HashSet<UUID>();
            var old = new ArrayList<UUID>();
            for (var found : Sql.select(
                    database,
                    OutboxTable.COMMITTED,
                    row -> Map.entry(row.id("id"), row.flag("is_fresh")),
                    freshFor.toMillis(),
                    Sql.ids(ids))) {
                committed.add(found.getKey());
                (found.getValue() ? own : old).add(found.getKey());
            }
            if (!old.isEmpty()) {
                own.addAll(Sql.transact(
                        database,
                        it -> Sql.select(
                                it,
                                OutboxTable.CLAIM_FRESH
                                        + TransactionLease.of(it).column(),
                                row -> row.id("id"),
                                Sql.ids(old))));
            }
            if (open.stream()
                    .anyMatch(it ->
                            it.mayBeOpen() && committed.contains(it.message().id()))) {
                FailPoint.AFTER_CALLERS_COMMIT.reached();
            }
            relay.send(open.stream()
                    .map(Followed::message)
                    .filter(it -> own.contains(it.id()))
                    .toList());
            long now = System.nanoTime();
            open.removeIf(it ->
                    !it.mayBeOpen() || committed.contains(it.message().id()) || now - it.since() > FOLLOWED.toNanos());
            problems.ended("check", "Committed events are sent without delay again");
            return committed.size();
        } catch (SQLException | RuntimeException e) {
            problems.occurred(
                    "check",
                    "Could not check which published events are committed; they stay in the outbox and are "
                            + "sent later: " + e.getMessage());
            open.clear();
            return 0;
        }
    }

    /** Relays the events that are committed by now. If the database does not answer in five seconds, they stay in the outbox. */
    @Override
    public void close() throws InterruptedException {
        close(CLOSE_TIMEOUT);
    }

    public void close(Duration timeout) throws InterruptedException {
        closing.complete(null);
        synchronized (published) {
            published.notifyAll();
        }
        if (follower.isAlive() && !follower.join(timeout)) {
            log.warn(
                    "The database did not respond within {} during shutdown; the latest events stay in the "
                            + "outbox and are sent later",
                    timeout);
        }
    }
}
