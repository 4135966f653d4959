package dev.warren.internal.recovery;

import dev.warren.messaging.recovery.Gap.Cause;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of a gap.
 *
 * @param isUndone whether missing events may have been handled before
 * @param broker the one that had no marker, and whose journal is compared; null if no marker was missing
 * @param queues the only ones that have lost events; empty if all may have
 * @param offset up to which the journal is delivered, or one of the two constants
 * @param hold which work waits for an operator, or for the recovered events
 */
record OpenGap(
        UUID id,
        Cause cause,
        Instant noticedAt,
        boolean isUndone,
        @Nullable UUID broker,
        Set<String> queues,
        @Nullable String approvedBy,
        long offset,
        Hold hold) {

    static final long NOT_STARTED = -1;
    static final long NEEDS_APPROVAL = -2;

    enum State {
        NOTICED,
        WAITING,
        DELIVERING,
        DELIVERED
    }

    enum Hold {
        NONE,
        /** The queues are consumed, so that the recovered events are handled before a deadline. */
        DELAYED_EVENTS,
        ALL
    }

    /** The state has no column, so it is derived from the approval and the offset. */
    State state() {
        if (approvedBy != null) {
            return State.DELIVERING;
        }
        return offset == NOT_STARTED ? State.NOTICED : offset == NEEDS_APPROVAL ? State.WAITING : State.DELIVERED;
    }

    /** A restart of the database is routine, so it is reported only when events look missing. */
    boolean isReported() {
        return cause != Cause.DATABASE_RESTARTED || state() != State.NOTICED;
    }

    boolean awaitsOperator() {
        return hold == Hold.ALL && approvedBy == null;
    }

    boolean includes(Subscriber subscriber) {
        return queues.isEmpty() || queues.contains(subscriber.queue());
    }

    OpenGap with(@Nullable String actor, long newOffset) {
        return new OpenGap(id, cause, noticedAt, isUndone, broker, queues, actor, newOffset, hold);
    }

    OpenGap with(Hold newHold) {
        return new OpenGap(id, cause, noticedAt, isUndone, broker, queues, approvedBy, offset, newHold);
    }
}
