package dev.warren.internal.recovery;

import dev.warren.messaging.recovery.Gap;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Selects the events of an open gap, whose period Warren has derived from the markers.
 *
 * @param lost null unless an operator has stated the time of a restored snapshot
 */
record GapSelection(OpenGap gap, Scope scope, @Nullable LostPeriod lost) implements Selection {

    /** The UUID version of the ids of sagas' commands. */
    private static final int SAGA_COMMAND = 8;

    static GapSelection of(MarkerRow row) {
        OpenGap gap = Objects.requireNonNull(row.gap());
        boolean isOtherBroker = gap.broker() != null;
        // The progress on the old broker does not apply to the journal of the new one.
        Instant complete = isOtherBroker ? Instant.EPOCH : row.completeUntil();
        Instant start =
                Collections.max(List.of(complete, row.dismissedUntil().minus(MarkerTable.MARGIN), Instant.EPOCH));
        return new GapSelection(
                gap,
                new Scope(
                        start,
                        row.completeUntil(),
                        gap.noticedAt(),
                        row.dismissedUntil(),
                        isOtherBroker,
                        gap.isUndone()),
                /* lost= */ null);
    }

    /** Returns a selection that leaves out the service's own events of that period. */
    GapSelection without(LostPeriod period) {
        return new GapSelection(gap, scope, period);
    }

    /** The markers are equal then, so the database knows when each handler was added or removed. */
    private boolean isRestart() {
        return gap.cause() == Gap.Cause.DATABASE_RESTARTED;
    }

    @Override
    public Instant neededSince(Instant firstSubscription) {
        return Collections.max(List.of(scope.completeUntil(), firstSubscription, scope.dismissedUntil()));
    }

    @Override
    public Instant handlersSince(Instant oldestInboxRow) {
        return isRestart() ? scope.completeUntil().plus(MarkerTable.MARGIN) : oldestInboxRow;
    }

    @Override
    public boolean reads(Subscriber subscriber) {
        return gap.includes(subscriber);
    }

    @Override
    public boolean includes(Subscriber subscriber) {
        return gap.includes(subscriber);
    }

    @Override
    public boolean includes(Instant time, boolean wasSubscribed) {
        return time.isAfter(scope.dismissedUntil()) && (!isRestart() || wasSubscribed);
    }

    @Override
    public boolean deliversUnsubscribed() {
        return false;
    }

    @Override
    public boolean keepsOrder() {
        return lost != null;
    }

    @Override
    public boolean isUndone(UndoneWork work, Candidate event, Instant time) {
        if (lost == null) {
            return work.isUndone(event, time, gap.noticedAt());
        }
        // An event's time precedes its commit, so the snapshot can also lack the work of a slightly earlier one.
        return time.isAfter(lost.snapshot()) ? lost.includes(event) : work.seemsUndone(event, time, lost.snapshot());
    }

    /** A saga's command, or a delayed event of a lost period, is sent again with its id, and must not look handled. */
    @Override
    public boolean marksUndone(Candidate event) {
        return lost == null && event.id().version() != SAGA_COMMAND;
    }
}
