package dev.warren.messaging.batch;

import dev.warren.messaging.MessagingConfiguration.OutboxConfiguration;
import dev.warren.messaging.States;
import dev.warren.messaging.broker.MessageSize;
import dev.warren.messaging.database.Failures;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.outbox.Outbox.Backlog;
import dev.warren.messaging.outbox.Outgoing;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a service does once a second, and less often at rest: sweep its outbox, know its backlog, and move deadlines by the time it could not publish. */
final class Housekeeping<S, I> {

    private static final Logger log = LoggerFactory.getLogger(Housekeeping.class);

    /** Shorter gaps are pauses of the machine, not outages. */
    private static final Duration SHORTEST_OUTAGE = Duration.ofSeconds(5);

    private static final int CLAIMED_AT_ONCE = 1000;

    /** After moving the deadlines has timed out, the sweep runs without it for this long, counted from its start. */
    private static final Duration MOVING_PAUSE = Duration.ofSeconds(40);

    /** Beyond it the figure tells nobody more. */
    private static final int OVERDUE_COUNTED = 1000;

    /** Until it is looked again whether any deadline passes soon, and a second more. */
    private static final Duration AHEAD = Duration.ofSeconds(2);

    /** Below the shortest outage, or rest would count as one. */
    private static final Duration AT_REST = Duration.ofSeconds(4);

    /** A service with a deadline nearer than this is not at rest. */
    private static final Duration FAR = Duration.ofMinutes(10);

    private final Database database;
    private final States<?, S, I> states;
    private final Outgoing outgoing;
    private final OutboxConfiguration settings;
    private final Every second = new Every(Duration.ofSeconds(1));
    private final Every seldom = new Every(AT_REST);
    private final AtomicBoolean stirred = new AtomicBoolean();
    private volatile boolean foundNothing;
    private boolean publishing;
    private boolean outageCounted;
    private boolean moreWaits;
    private boolean movingDeadlines;
    private @Nullable Instant movingFailedAt;
    private int claimedAtOnce = CLAIMED_AT_ONCE;
    private volatile boolean deadlinesExpected = true;
    private volatile Backlog backlog = new Backlog(0, null);
    private volatile int overdue;

    Housekeeping(Database database, States<?, S, I> states, Outgoing outgoing, OutboxConfiguration settings) {
        this.database = database;
        this.states = states;
        this.outgoing = outgoing;
        this.settings = settings;
    }

    Backlog backlog() {
        return backlog;
    }

    void measure(MeterRegistry meters, InstantSource clock) {
        Gauge.builder("warren.outbox.pending", this, it -> it.backlog.messages())
                .description("Messages in the outbox that are committed but not yet confirmed by the broker")
                .register(meters);
        Gauge.builder("warren.outbox.capacity", this, Housekeeping::capacity)
                .description("Number of pending outbox messages at which the service starts to reject commands")
                .register(meters);
        Gauge.builder(
                        "warren.outbox.oldest.age",
                        () -> backlog.age(clock.instant()).toMillis() / 1000.0)
                .description("Age of the oldest pending message in the outbox; 0 if there is none")
                .baseUnit("seconds")
                .register(meters);
        Gauge.builder("warren.deadlines.overdue", this, it -> it.overdue)
                .description("Deadlines that have expired but are not processed yet, counted up to 1000")
                .register(meters);
    }

    /** Whether more waits in the outbox than was claimed. */
    boolean isDraining() {
        return moreWaits;
    }

    boolean isFull() {
        return backlog.messages() >= settings.capacity();
    }

    int capacity() {
        return settings.capacity();
    }

    /** Whether deadlines may pass: only while messages go out, and only after they were moved by the time they did not. */
    boolean deadlinesRun() {
        return outgoing.isPublishing() && outageCounted;
    }

    /** Whether a deadline may pass before the next second has: if not, nobody need look for one. */
    boolean expectsDeadlines() {
        return deadlinesExpected;
    }

    /** To be called when a deadline may have been set outside a batch; from any thread. */
    void decided() {
        deadlinesExpected = true;
        stir();
    }

    /** To be called after a batch. The next look finds the deadlines that are not near. */
    void decided(List<States.Change<S>> changes, Instant now) {
        stir();
        Instant near = now.plus(AHEAD);
        if (changes.stream().anyMatch(it -> it.after() != null && states.hasDeadlineBefore(it.after(), near))) {
            deadlinesExpected = true;
        }
    }

    /** Ends the rest; from any thread. */
    void stir() {
        stirred.set(true);
    }

    /** Whether the last look found nothing in the outbox and no deadline near, and nothing has happened since the one before. */
    boolean isAtRest() {
        return foundNothing && !stirred.get();
    }

    /** Makes the next {@link #run} ask the database, to find out whether it is back. */
    void hurry() {
        stir();
        second.hurry();
    }

    /**
     * Does what is due; called often, on the writing thread.
     *
     * @throws SQLException if the database is unavailable or the connection was lost: nothing else concerns the batch
     */
    void run(Instant now) throws SQLException {
        try {
            keep(now);
        } catch (SQLException | RuntimeException e) {
            if (Failures.of(e) != Failures.OUTAGE) {
                if (e instanceof SQLException) {
                    log.error(
                            "Periodic outbox and deadline maintenance failed and will be retried: {}",
                            Failures.reason(e));
                } else {
                    log.error("Periodic outbox and deadline maintenance failed and will be retried", e);
                }
                return;
            }
            suspendDeadlines();
            if (Failures.isLostConnection(e) || database.outage(e).isPresent()) {
                hurry();
                throw e;
            }
            log.error(
                    "Periodic outbox and deadline maintenance failed and will be retried with less work: {}",
                    Failures.reason(e));
            if (movingDeadlines) {
                movingFailedAt = now;
            } else {
                claimedAtOnce = Math.max(1, claimedAtOnce / 4);
            }
        }
    }

    /** Lets no deadline pass until the deadlines have been moved by the length of the outage. */
    void suspendDeadlines() {
        outageCounted = false;
    }

    private void keep(Instant now) throws SQLException {
        boolean before = publishing;
        publishing = outgoing.isPublishing();
        if (!publishing) {
            outageCounted = false;
        } else if (!before) {
            hurry();
        }
        boolean due = (!isAtRest() || seldom.isDue(now)) && second.isDue(now);
        if (due) {
            seldom.done(now);
        }
        // A backlog drains as fast as it is confirmed, not by the second.
        if (due || publishing && moreWaits && outgoing.isHalfEmpty()) {
            moreWaits = false;
            int room = publishing ? Math.min(outgoing.room(), claimedAtOnce) : 0;
            boolean move = due && publishing && !isMovingPaused(now);
            List<Message> claimed = database.run(states, transaction -> {
                movingDeadlines = move;
                if (move) {
                    moveDeadlines(transaction, now);
                    movingDeadlines = false;
                }
                return keep(transaction, now, due, room);
            });
            outageCounted = publishing && (move || outageCounted);
            claimedAtOnce = Math.min(CLAIMED_AT_ONCE, claimedAtOnce + 1 + claimedAtOnce / 8);
            // Large ones come as others have left: there may be more of them.
            moreWaits = room > 0
                    && (claimed.size() == room
                            || claimed.stream().anyMatch(it -> it.body().length > MessageSize.SMALL));
            outgoing.offer(claimed);
        }
    }

    private boolean isMovingPaused(Instant now) {
        return movingFailedAt != null
                && Duration.between(movingFailedAt, now).abs().compareTo(MOVING_PAUSE) < 0;
    }

    /** @return what is to be published again */
    private List<Message> keep(Connection transaction, Instant now, boolean due, int room) throws SQLException {
        if (due) {
            backlog = database.outbox().backlog(transaction, settings.capacity());
            foundNothing = !stirred.getAndSet(false)
                    && publishing
                    && backlog.messages() == 0
                    && states.due(transaction, now.plus(FAR), 1).isEmpty();
            deadlinesExpected = !foundNothing
                    && !states.due(transaction, now.plus(AHEAD), 1).isEmpty();
            overdue = deadlinesExpected
                    ? states.due(transaction, now, OVERDUE_COUNTED).size()
                    : 0;
        }
        return room == 0
                ? List.of()
                : database.outbox().claim(transaction, now, settings.claimAge(), room, outgoing.roomForLarge());
    }

    /**
     * Several instances share the row: each moves the deadlines only by what no other has counted. A time that is far ahead was written before the
     * clock was set back, and would hide outages for as long.
     */
    private void moveDeadlines(Connection transaction, Instant now) throws SQLException {
        Instant last = database.publishing().lastAt(transaction);
        var gap = Duration.between(last, now);
        if (!gap.isPositive() && gap.negated().compareTo(SHORTEST_OUTAGE) <= 0) {
            return;
        }
        if (gap.compareTo(SHORTEST_OUTAGE) > 0) {
            log.info("The service could not publish for {}, so its open deadlines are extended by that duration", gap);
            states.postpone(transaction, gap);
        }
        database.publishing().at(transaction, now);
    }
}
