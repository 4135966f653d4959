package dev.warren.internal.recovery;

import dev.warren.internal.support.Participant;
import java.time.Instant;

/**
 * Selects the events of a gap, without those that the service itself has published in the period that a restore has lost.
 *
 * @param snapshot when the lost period begins
 * @param lostUntil when it ends; the service's later events come from the restored database
 */
record RestoreSelection(GapSelection gap, Participant service, Instant snapshot, Instant lostUntil)
        implements Selection {

    /** Returns whether the event describes work that the restored database does not have. */
    boolean isOfLostPeriod(Candidate event) {
        Instant time = event.time();
        return time != null && time.isAfter(snapshot) && !time.isAfter(lostUntil) && event.isPublishedBy(service);
    }

    @Override
    public Scope scope() {
        return gap.scope();
    }

    @Override
    public Instant neededSince(Instant firstSubscription) {
        return gap.neededSince(firstSubscription);
    }

    @Override
    public Instant handlersSince(Instant oldestInboxRow) {
        return gap.handlersSince(oldestInboxRow);
    }

    @Override
    public boolean reads(Subscriber subscriber) {
        return gap.reads(subscriber);
    }

    @Override
    public boolean includes(Subscriber subscriber) {
        return gap.includes(subscriber);
    }

    @Override
    public boolean includes(Instant time, boolean wasSubscribed) {
        return gap.includes(time, wasSubscribed);
    }

    @Override
    public boolean deliversUnsubscribed() {
        return false;
    }

    @Override
    public boolean keepsOrder() {
        return true;
    }

    /** An event's time precedes its commit, so the snapshot can also lack the work of a slightly earlier one. */
    @Override
    public boolean isUndone(UndoneWork work, Candidate event, Instant time) {
        return time.isAfter(snapshot) ? isOfLostPeriod(event) : work.seemsUndone(event, time, snapshot);
    }

    /** A saga's command and a delayed event are sent again with the same id, which must not look handled. */
    @Override
    public boolean marksUndone(Candidate event) {
        return false;
    }
}
