package dev.warren.messaging.outbox;

import dev.warren.messaging.MessagingConfiguration.OutboxConfiguration;
import dev.warren.messaging.broker.MessageSize;
import dev.warren.messaging.database.Availability;
import dev.warren.messaging.database.FailurePolicy;
import dev.warren.messaging.database.FailurePolicy.Action;
import dev.warren.messaging.database.FailurePolicy.Verdict;
import dev.warren.messaging.database.FailurePolicy.Work;
import dev.warren.messaging.database.Failures;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.log.ProblemLog;
import dev.warren.messaging.outbox.Outbox.Backlog;
import dev.warren.messaging.time.DatabaseClock;
import dev.warren.messaging.time.Machine;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the outbox rows that the broker has confirmed, measures the backlog, and claims the rows that no instance has
 * relayed. {@link #runOnce} is for one thread at a time; the other methods are thread-safe.
 */
@ApiStatus.Internal
public final class OutboxSweep {
    private static final Logger log = LoggerFactory.getLogger(OutboxSweep.class);
    private static final int MOST_CLAIMED = 1000;
    private static final Duration TICK = Duration.ofMillis(200);
    private static final Duration TICK_WHILE_DRAINING = Duration.ofMillis(50);
    private static final Duration UNTIL_NEXT_POLL = Duration.ofSeconds(1);

    /** A message that is published but not deleted before the deadline of a stop is sent twice. */
    private static final Duration FOR_LAST_CONFIRMS = Duration.ofSeconds(2);

    /** Slightly longer than the pause between two polls of an idle service. */
    private static final Duration CHECK_LASTS = Duration.ofMillis(4500);

    /** After this many rounds in a row with confirms, a quiet round in which to delete their rows is unlikely. */
    private static final int STEADY_ROUNDS = 5;

    /** With more confirms than this at a poll, their rows may have to be deleted before the next one. */
    private static final int MOST_CONFIRMS_WHILE_STEADY = 200;

    /** Retries that are due within the same slot share one claim. */
    private static final long SLOT_MILLIS = 50;

    /** Limits the memory. The regular polls find the retries of later slots. */
    private static final int MOST_SLOTS = 100_000;

    private final NavigableSet<Instant> slots = new ConcurrentSkipListSet<>();
    private final Transactions transactions;
    private final Outbox outbox;
    private final Outgoing outgoing;
    private final OutboxConfiguration settings;
    private final Parking parking;
    private final ProblemLog problems = new ProblemLog(log);
    private final PollSchedule polls = new PollSchedule();
    private final List<UUID> confirmed = new ArrayList<>();
    private final Map<UUID, Duration> postponed = new HashMap<>();
    private final Map<UUID, String> unpublishable = new HashMap<>();
    private final CompletableFuture<Instant> stopBy = new CompletableFuture<>();
    private final BlockingQueue<Boolean> wakeUps = new ArrayBlockingQueue<>(1);
    private Set<UUID> heldAtLastPoll = Set.of();
    private int busyRounds;
    private Instant lastRound = Instant.MIN;

    /** At the start as well, because the clock may have been set back while no instance ran. */
    private boolean mayHaveFutureClaims = true;

    /** Whether confirms arrive all the time, and so slowly that each poll can delete their rows. */
    private volatile boolean isSteady;

    private boolean publishing;
    private boolean moreWaits;
    private boolean hasUnsent;
    private boolean failed;
    private int claimLimit = MOST_CLAIMED;
    private volatile Backlog backlog = new Backlog(0, null);
    private volatile @Nullable String outage;
    private volatile @Nullable Instant foundEmptyAt;

    /** Moves an outbox row to the dead letters. */
    public interface Parking {
        void park(Connection transaction, UUID id, String reason, Instant now) throws SQLException;
    }

    /** Creates a sweep that leaves the messages that the broker cannot take in the outbox. */
    public OutboxSweep(Transactions transactions, Outbox outbox, Outgoing outgoing, OutboxConfiguration settings) {
        this(transactions, outbox, outgoing, settings, (transaction, id, reason, now) -> {
            throw new IllegalStateException("this runtime has no dead-letter table");
        });
    }

    public OutboxSweep(
            Transactions transactions,
            Outbox outbox,
            Outgoing outgoing,
            OutboxConfiguration settings,
            Parking parking) {
        this.parking = parking;
        this.transactions = transactions;
        this.outbox = outbox;
        this.outgoing = outgoing;
        this.settings = settings;
    }

    /** Takes over messages that are committed to the outbox. Never blocks. */
    public void relay(List<Message> messages) {
        boolean wasIdle = polls.isIdle();
        polls.wake();
        outgoing.offer(messages);
        if (wasIdle || (isSteady && !outgoing.isHalfEmpty())) {
            wakeUps.offer(true);
        }
    }

    /** Makes the sweep claim a committed message as soon as it is due, instead of at a regular poll. Never blocks. */
    public void claimAt(Instant due) {
        Instant slot = Instant.ofEpochMilli((due.toEpochMilli() / SLOT_MILLIS + 1) * SLOT_MILLIS);
        if (slots.add(slot) && slots.lower(slot) == null) {
            wakeUps.offer(true);
        }
        if (slots.size() > MOST_SLOTS) {
            slots.pollLast();
        }
    }

    public Backlog backlog() {
        return backlog;
    }

    public int capacity() {
        return settings.capacity();
    }

    public boolean isFull() {
        return backlog.messages() >= settings.capacity();
    }

    public boolean isIdle() {
        return polls.isIdle();
    }

    /**
     * Checks that the outbox of an idle sweep is still empty, in a transaction that another job runs anyway. That saves the
     * sweep's next poll. Without these calls, the sweep polls itself.
     */
    public void checkWhileIdle(Connection transaction, Instant now) throws SQLException {
        if (!polls.isIdle()) {
            return;
        }
        if (outbox.backlog(transaction, 1).isEmpty()) {
            foundEmptyAt = now;
        } else {
            polls.wake();
            wakeUps.offer(true);
        }
    }

    private boolean isKnownToBeEmpty(Instant now) {
        Instant at = foundEmptyAt;
        return polls.isIdle() && at != null && Duration.between(at, now).abs().compareTo(CHECK_LASTS) < 0;
    }

    /** Why the database cannot be used, or null. */
    public @Nullable String outage() {
        return outage;
    }

    public void measure(MeterRegistry meters, InstantSource clock) {
        Gauge.builder("warren.outbox.pending", this, it -> it.backlog.messages())
                .description("Messages in the outbox that are committed but not yet confirmed by the broker")
                .register(meters);
        Gauge.builder("warren.outbox.capacity", this, OutboxSweep::capacity)
                .description("Number of pending outbox messages at which the service starts to reject commands")
                .register(meters);
        Gauge.builder(
                        "warren.outbox.oldest.age",
                        () -> backlog.age(clock.instant()).toMillis() / 1000.0)
                .description("Age of the oldest pending message in the outbox; 0 if there is none")
                .baseUnit("seconds")
                .register(meters);
    }

    /** Runs until {@link #stop}, and then sends what is left. */
    public void run(Machine machine) throws InterruptedException {
        do {
            runOnce(machine.now());
            awaitWork(pause(machine.now()));
        } while (!stopBy.isDone());
        Instant began = machine.now();
        drain(machine, began, stopBy.join());
        if (!failed) {
            attempt(() -> reportUnsent(transact(transaction -> outbox.countDue(transaction, began))));
        }
        if (failed) {
            log.warn("The outbox could not be checked at shutdown. Any events in it wait for another instance or the"
                    + " next start");
        }
    }

    /**
     * Sends the messages that were due at the stop, and deletes their rows. The table does not show which of them this
     * instance has stored, so a row that is not in memory waits for its claim to expire, or for its instance to send it.
     */
    private void drain(Machine machine, Instant began, Instant deadline) throws InterruptedException {
        Instant sendUntil = deadline.minus(FOR_LAST_CONFIRMS);
        Instant expiresInTime = sendUntil.minus(settings.claimAge());
        Instant lastClaim = expiresInTime.isBefore(began) ? expiresInTime : began;
        var pause = new CountDownLatch(1);
        do {
            Instant now = machine.now();
            confirmed.addAll(outgoing.takeConfirmed());
            storeRefusals(now);
            publishing = outgoing.isPublishing();
            hasUnsent = false;
            if (now.isBefore(sendUntil)) {
                attempt(() -> claimUnsent(began, lastClaim, now));
            } else {
                outgoing.releaseWaiting(Duration.ZERO);
                attempt(this::deleteConfirmed);
            }
        } while (!failed
                && (hasUnsent || outgoing.holdsMessages())
                && outgoing.isBrokerAvailable()
                && machine.now().isBefore(deadline.minus(FOR_LAST_CONFIRMS.dividedBy(4)))
                && !machine.happens(pause, TICK_WHILE_DRAINING));
    }

    private void claimUnsent(Instant due, Instant lastClaim, Instant now) throws SQLException {
        hasUnsent = transact(transaction -> {
            renewClaims(transaction, now);
            return outbox.hasUnsent(transaction, due, lastClaim);
        });
        if (hasUnsent) {
            moreWaits = true;
            poll(now, /* measures= */ false);
        }
    }

    private static void reportUnsent(long messages) {
        if (messages > 0) {
            log.warn(
                    "{} committed events are still in the outbox at shutdown: the broker is unavailable or has refused them,"
                            + " or the time was too short for them or for messaging.outbox.claim-age. Another instance or"
                            + " the next start sends them. To wait for them, call awaitIdle before close",
                    messages);
        }
    }

    /** Returns how long the next round can wait, unless {@link #awaitWork} ends earlier. */
    Duration pause(Instant now) {
        if (moreWaits) {
            return TICK_WHILE_DRAINING;
        }
        Duration usual = polls.isIdle() || (isSteady && !failed && outgoing.isHalfEmpty()) ? UNTIL_NEXT_POLL : TICK;
        Instant slot = slots.ceiling(Instant.MIN);
        return slot != null && slot.isBefore(now.plus(usual)) ? Duration.between(now, slot) : usual;
    }

    /** Returns true as soon as the next round is needed, and false after the pause. */
    boolean awaitWork(Duration pause) throws InterruptedException {
        return wakeUps.poll(pause.toNanos(), TimeUnit.NANOSECONDS) != null;
    }

    /** @param deadline when the outbox is left as it is */
    public void stop(Instant deadline) {
        stopBy.complete(deadline);
        wakeUps.offer(true);
    }

    /** Does what is due. A failure is reported, and the work is repeated a second later. */
    public void runOnce(Instant now) {
        if (now.plus(DatabaseClock.TOLERATED).isBefore(lastRound)) {
            mayHaveFutureClaims = true;
            polls.hurry();
        }
        lastRound = now;
        if (slots.floor(now) != null) {
            slots.headSet(now, true).clear();
            polls.wake();
            moreWaits = true;
        }
        boolean wasPublishing = publishing;
        publishing = outgoing.isPublishing();
        if (publishing && !wasPublishing) {
            polls.hurry();
        }
        boolean isDue = !isKnownToBeEmpty(now) && polls.isDue(now);
        if (failed && !isDue) {
            return;
        }
        storeRefusals(now);
        boolean isQuiet = !confirmed.addAll(outgoing.takeConfirmed());
        busyRounds = isQuiet ? 0 : Math.min(busyRounds + 1, STEADY_ROUNDS);
        isSteady = isDue && busyRounds == STEADY_ROUNDS && confirmed.size() <= MOST_CONFIRMS_WHILE_STEADY;
        // Otherwise the deletion shares the transaction of the next poll.
        if (moreWaits || !outgoing.isHalfEmpty() || confirmed.size() >= MOST_CLAIMED || (isQuiet && !isDue)) {
            attempt(this::deleteConfirmed);
        }
        // A backlog drains as fast as it is confirmed.
        if (isDue || (publishing && moreWaits && outgoing.isHalfEmpty())) {
            attempt(() -> poll(now, isDue));
        }
    }

    private void storeRefusals(Instant now) {
        unpublishable.putAll(outgoing.takeUnpublishable());
        postponed.putAll(outgoing.takePostponed());
        if (!postponed.isEmpty()) {
            attempt(() -> {
                transact(transaction -> {
                    outbox.postpone(transaction, postponed, now);
                    return true;
                });
                outgoing.forget(List.copyOf(postponed.keySet()));
                postponed.clear();
            });
        }
        if (postponed.isEmpty()) {
            unpublishable.forEach((id, reason) -> park(id, reason, now));
            unpublishable.clear();
        }
    }

    /** After a failure, the row is published and refused again when its delay has passed. */
    private void park(UUID id, String reason, Instant now) {
        try {
            Availability.call(transactions, transaction -> {
                parking.park(transaction, id, reason, now);
                return true;
            });
            log.error(
                    "Message {} cannot be published and is parked as a dead letter: {}. Fix the cause, then redrive or"
                            + " discard it",
                    id,
                    reason);
            problems.ended("parking", "Messages that cannot be published are moved to the dead letters again");
        } catch (SQLException | RuntimeException | OutOfMemoryError e) {
            problems.occurred(
                    "parking",
                    ("Message %s cannot be published (%s) and stays in the outbox, because it cannot be parked: %s."
                                    + " Warren retries both; if this persists, fix either cause")
                            .formatted(id, reason, Failures.reason(e)));
        }
    }

    private void deleteConfirmed() throws SQLException {
        if (!confirmed.isEmpty()) {
            transact(transaction -> true);
        }
    }

    private void poll(Instant now, boolean measures) throws SQLException {
        boolean expectsRows = moreWaits;
        moreWaits = false;
        int room = publishing ? Math.min(outgoing.room(), claimLimit) : 0;
        List<Message> claimed = transact(transaction -> {
            if (mayHaveFutureClaims) {
                outbox.correctFutureClaims(transaction, now);
            }
            if (measures) {
                renewClaims(transaction, now);
                boolean wasQuiet = polls.begin();
                backlog = outbox.backlog(transaction, settings.capacity());
                if (wasQuiet && publishing && backlog.isEmpty()) {
                    polls.foundNothing();
                }
            }
            return room == 0 || (!expectsRows && backlog.isEmpty())
                    ? List.of()
                    : outbox.claim(transaction, now, settings.claimAge(), room, outgoing.roomForLarge());
        });
        mayHaveFutureClaims = false;
        problems.ended("failure", "The sweep of the outbox works again");
        claimLimit = Math.min(MOST_CLAIMED, claimLimit + 1 + claimLimit / 8);
        // Large ones are claimed as others have left, so there may be more of them.
        moreWaits = room > 0
                && (claimed.size() == room || claimed.stream().anyMatch(it -> it.body().length > MessageSize.SMALL));
        outgoing.offer(claimed);
    }

    /** An instance that cannot publish lets its claims expire, so that another one takes over. */
    private void renewClaims(Connection transaction, Instant now) throws SQLException {
        Set<UUID> held = publishing ? outgoing.heldIds() : Set.of();
        List<UUID> slow = heldAtLastPoll.stream().filter(held::contains).toList();
        heldAtLastPoll = held;
        if (!slow.isEmpty()) {
            outbox.renewClaims(transaction, slow, now);
        }
    }

    /** Each transaction first deletes the confirmed rows. */
    private <T> T transact(Sql.Work<T> work) throws SQLException {
        T result = Availability.callPipelined(transactions, transaction -> {
            outbox.delete(transaction, List.copyOf(confirmed));
            return work.in(transaction);
        });
        outgoing.forget(confirmed);
        confirmed.clear();
        failed = false;
        outage = null;
        problems.ended("outage", "The database is available again, and the outbox is swept");
        return result;
    }

    private interface Statements {
        void run() throws SQLException;
    }

    private void attempt(Statements statements) {
        try {
            statements.run();
        } catch (SQLException
                | RuntimeException
                | StackOverflowError
                | LinkageError
                | AssertionError
                | OutOfMemoryError e) {
            failed = true;
            polls.wake();
            report(e);
        }
    }

    private void report(Throwable failure) {
        Verdict verdict = FailurePolicy.of(Work.OUTBOX_SWEEP, transactions).classify(failure);
        outage = verdict.action() == Action.OUTAGE ? Failures.describeOutage(verdict.cause()) : null;
        if (outage != null) {
            problems.occurred(
                    "outage",
                    ("The outbox is not swept until the database recovers: %s. Its messages are kept, and the sweep"
                                    + " resumes automatically")
                            .formatted(outage));
        } else if (verdict.action() == Action.REPEAT) {
            polls.hurry();
        } else {
            // The statement may have exceeded its time limit.
            claimLimit = Math.max(1, claimLimit / 4);
            problems.occurred(
                    "failure",
                    "The sweep of the outbox failed and will be retried with less work: " + Failures.reason(failure));
        }
    }
}
