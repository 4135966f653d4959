package dev.warren.orders.saga;

import java.time.Instant;

/**
 * How far an order has come.
 *
 * @param sequence of the last event that it published, from 1
 * @param updatedAt when it last changed; equal to the time of its last event unless an answer was noted since
 */
public record Progress(long sequence, Instant placedAt, Instant updatedAt, History history) {

    /** For an order without a history. Derive the progress of an existing order from its present one instead. */
    public Progress(long sequence, Instant placedAt, Instant updatedAt) {
        this(sequence, placedAt, updatedAt, History.NONE);
    }

    static Progress start(Instant now) {
        return new Progress(1, now, now);
    }

    /** For a change that publishes an event. */
    Progress next(Instant now) {
        return new Progress(sequence + 1, placedAt, now, history);
    }

    /** For a change that publishes no event. */
    Progress noted(Instant now) {
        return new Progress(sequence, placedAt, now, history);
    }

    public Progress with(History changed) {
        return new Progress(sequence, placedAt, updatedAt, changed);
    }
}
