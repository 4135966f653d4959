package dev.warren.internal.recovery;

import dev.warren.internal.recovery.MarkerRow.Finding;
import dev.warren.messaging.recovery.Gap.Cause;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What an instance does about a marker that its database never wrote. It consumes only after it has replaced that
 * marker, so a database that has to wait leaves no trace that would stop the other one.
 *
 * @param finding the gap to open, or null
 * @param holds whether that gap holds the service's work
 * @param isAllowed whether the instance replaces the marker
 */
record Takeover(@Nullable Finding finding, boolean holds, boolean isAllowed) {

    private static final Finding SHARED = new Finding(Cause.SHARED_QUEUE, true);

    /**
     * @param finding the result of {@link MarkerRow#diagnose}
     * @param isOwner whether this instance has replaced the marker at its last exchange
     * @param isConsumed whether other instances consume the queues, while this one is not the owner
     */
    static Takeover of(
            MarkerRow row,
            Marker found,
            @Nullable Finding finding,
            boolean isOwner,
            boolean isConsumed,
            Duration interval) {
        if (row.foreignMarker() != null && !row.isDismissed()) {
            Cause undecided =
                    row.gap() != null && row.gap().awaitsOperator() ? row.gap().cause() : null;
            if (found.id().equals(row.foreignMarker())) {
                return new Takeover(null, false, undecided == null && !isConsumed);
            }
            // A database that was replaced writes no further marker.
            return new Takeover(undecided == Cause.SHARED_QUEUE ? null : SHARED, true, false);
        }
        Cause cause = finding == null ? null : finding.cause();
        boolean isClose = row.isLessThanMinuteBehind(found, interval);
        if ((cause == Cause.NEW_BROKER && !row.hasUsedBrokerOf(found))
                || (cause == Cause.SHARED_QUEUE && !row.isOnBrokerOf(found))) {
            return new Takeover(SHARED, true, false);
        }
        boolean holds = cause == Cause.RESTORED && !isClose;
        // Only the consumers distinguish a fresh copy from a failover. An unmoved database is neither.
        return new Takeover(finding, holds, !holds && (isOwner || !isConsumed || (isClose && !row.hasMoved())));
    }
}
