package dev.warren.internal.recovery;

import java.time.Instant;

/** Chooses which of the events that the database lacks are delivered: those of a gap, or those of a stated period. */
sealed interface Selection permits GapSelection, PeriodSelection {

    /**
     * The part of the history that a selection concerns.
     *
     * @param start where reading the journal begins
     * @param completeUntil no earlier event is missing
     * @param end when the loss was noticed, or when the period ends
     * @param dismissedUntil an operator has dismissed the events up to this time
     * @param isOtherBroker whether the journal may not be the one that the service has used
     * @param repeatsWork whether missing events may have been handled before
     */
    record Scope(
            Instant start,
            Instant completeUntil,
            Instant end,
            Instant dismissedUntil,
            boolean isOtherBroker,
            boolean repeatsWork) {}

    Scope scope();

    /** Returns the time to which the journal must reach back. */
    Instant neededSince(Instant firstSubscription);

    /** Returns since when a stopped handler must have run for its events to be counted. */
    Instant handlersSince(Instant oldestInboxRow);

    /** Returns whether a subscriber's events are read, if only as the causes of others. */
    boolean reads(Subscriber subscriber);

    boolean includes(Subscriber subscriber);

    /** Returns whether an event of this time is counted, as missing or as skipped. */
    boolean includes(Instant time, boolean wasSubscribed);

    /** Returns whether a handler also gets the events from before it was added. */
    boolean deliversUnsubscribed();

    /** Returns whether an ordered event is skipped if it would be handled after its successors. */
    boolean keepsOrder();

    /** Returns whether an event is skipped, because the work that published it will be repeated. */
    boolean isUndone(UndoneWork work, Candidate event, Instant time);

    /** Returns whether an undone event is recorded in the inbox, so that no later recovery delivers it. */
    boolean marksUndone(Candidate event);
}
