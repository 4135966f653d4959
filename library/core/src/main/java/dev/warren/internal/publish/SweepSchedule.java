package dev.warren.internal.publish;

import dev.warren.internal.jdbc.DatabaseClock;
import java.time.Duration;
import java.time.Instant;
import java.util.NavigableSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the outbox sweep runs, and which statements a round needs. It does no I/O and reads no clock. The
 * methods that a round calls are for one thread; the others are thread-safe.
 */
final class SweepSchedule {

    static final Duration TICK_WHILE_DRAINING = Duration.ofMillis(50);

    private static final Duration TICK = Duration.ofMillis(200);
    private static final Duration UNTIL_NEXT_POLL = Duration.ofSeconds(1);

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

    final PollSchedule polls = new PollSchedule();
    private final NavigableSet<Instant> slots = new ConcurrentSkipListSet<>();

    private final BlockingQueue<Boolean> wakeUps = new ArrayBlockingQueue<>(1);
    private Instant lastRound = Instant.MIN;
    private int busyRounds;
    private boolean wasPublishing;

    /** At the start as well, because the clock may have been set back while no instance ran. */
    boolean mayHaveFutureClaims = true;

    /** Whether the table probably has more messages to claim. */
    boolean expectsRows;

    /** Whether confirms arrive all the time, and so slowly that each poll can delete their rows. */
    private volatile boolean isSteady;

    private volatile @Nullable Instant foundEmptyAt;

    /** Notes new messages, and returns whether the sweep must be woken for them. */
    boolean messagesCommitted(BooleanSupplier hasRoom) {
        boolean wasIdle = polls.isIdle();
        polls.wake();
        return wasIdle || (isSteady && !hasRoom.getAsBoolean());
    }

    /** Adds a round at that time, and returns whether it is now the first one. */
    boolean claimAt(Instant due) {
        Instant slot = Instant.ofEpochMilli((due.toEpochMilli() / SLOT_MILLIS + 1) * SLOT_MILLIS);
        boolean isFirst = slots.add(slot) && slots.lower(slot) == null;
        if (slots.size() > MOST_SLOTS) {
            slots.pollLast();
        }
        return isFirst;
    }

    /** Ends the current or the next {@link #awaitRound}. */
    void startRound() {
        wakeUps.offer(true);
    }

    /** Returns true as soon as the next round is needed, and false after the pause. */
    boolean awaitRound(Duration pause) throws InterruptedException {
        return wakeUps.poll(pause.toNanos(), TimeUnit.NANOSECONDS) != null;
    }

    /** Another job has found the outbox empty, which saves an idle sweep's next poll. */
    void foundEmpty(Instant now) {
        foundEmptyAt = now;
    }

    /** Begins a round, and returns whether it polls the table. */
    boolean beginRound(Instant now, boolean isPublishing) {
        if (now.plus(DatabaseClock.TOLERATED).isBefore(lastRound)) {
            mayHaveFutureClaims = true;
            polls.hurry();
        }
        lastRound = now;
        if (slots.floor(now) != null) {
            slots.headSet(now, true).clear();
            polls.wake();
            expectsRows = true;
        }
        if (isPublishing && !wasPublishing) {
            polls.hurry();
        }
        wasPublishing = isPublishing;
        return !isKnownToBeEmpty(now) && polls.isDue(now);
    }

    private boolean isKnownToBeEmpty(Instant now) {
        Instant at = foundEmptyAt;
        return polls.isIdle() && at != null && Duration.between(at, now).abs().compareTo(CHECK_LASTS) < 0;
    }

    /**
     * Returns whether the confirmed rows are deleted now. Otherwise that shares the transaction of the next poll.
     *
     * @param hasNew whether the broker has confirmed messages since the last round
     */
    boolean deletesNow(boolean isPoll, boolean hasNew, int confirmed, boolean hasRoom) {
        busyRounds = hasNew ? Math.min(busyRounds + 1, STEADY_ROUNDS) : 0;
        isSteady = isPoll && busyRounds == STEADY_ROUNDS && confirmed <= MOST_CONFIRMS_WHILE_STEADY;
        return expectsRows || !hasRoom || confirmed >= OutboxSweep.MOST_CLAIMED || (!hasNew && !isPoll);
    }

    /** Returns how long the next round can wait. */
    Duration pause(Instant now, boolean hasFailed, boolean hasRoom) {
        if (expectsRows) {
            return TICK_WHILE_DRAINING;
        }
        Duration usual = polls.isIdle() || (isSteady && !hasFailed && hasRoom) ? UNTIL_NEXT_POLL : TICK;
        Instant slot = slots.ceiling(Instant.MIN);
        return slot != null && slot.isBefore(now.plus(usual)) ? Duration.between(now, slot) : usual;
    }
}
