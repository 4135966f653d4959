package dev.warren.internal.recovery;

import dev.warren.internal.recovery.OpenGap.Hold;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.recovery.Gap.Cause;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code warren_markers}, whose migration describes the columns.
 *
 * @param brokers those that have had this database's markers, the latest first; earlier releases add none
 * @param foreignMarker one that an instance has found and has not replaced
 * @param hasMoved whether the database server or the tables' storage has changed since the last check
 * @param isDismissed whether an operator has set {@code ignored_until} since the last check
 * @param isDisposable whether the session has the parameter {@code warren.disposable}
 */
record MarkerRow(
        List<UUID> written,
        @Nullable UUID confirmed,
        List<UUID> brokers,
        @Nullable UUID foreignMarker,
        boolean hasMoved,
        boolean isDismissed,
        boolean isDisposable,
        Instant completeUntil,
        @Nullable Instant ignoredUntil,
        @Nullable OpenGap gap) {

    /** @param isUndone whether missing events may have been handled before, or were purged on purpose */
    record Finding(Cause cause, boolean isUndone) {}

    /**
     * What an instance has seen on the broker.
     *
     * @param marker null if the broker has none
     * @param ownMarker the last one that this instance has written, or null
     * @param isUnused whether the broker lacked even the marker's exchange
     * @param hasKeptQueue whether any queue still has its witness
     */
    record Observation(
            @Nullable UUID marker,
            @Nullable UUID ownMarker,
            boolean isUnused,
            boolean hasLostQueue,
            boolean hasKeptQueue) {}

    static MarkerRow of(Row row) throws SQLException {
        // Earlier releases have stored DATABASE_RESTARTED as null, and MARKER_LOST as REQUESTED with a broker.
        Cause cause =
                Optional.ofNullable(row.text("gap_cause")).map(Cause::valueOf).orElse(Cause.DATABASE_RESTARTED);
        return new MarkerRow(
                List.of((UUID[]) row.columns().getArray("written").getArray()),
                row.id("confirmed"),
                List.of((UUID[]) row.columns().getArray("brokers").getArray()),
                row.id("foreign_marker"),
                row.flag("has_moved"),
                row.flag("is_dismissed"),
                row.flag("is_disposable"),
                row.time("complete_until"),
                row.time("ignored_until"),
                row.id("gap_id") == null || row.flag("is_dismissed")
                        ? null
                        : new OpenGap(
                                row.id("gap_id"),
                                cause == Cause.REQUESTED && row.id("gap_broker") != null ? Cause.MARKER_LOST : cause,
                                row.time("gap_noticed_at"),
                                row.flag("gap_undone"),
                                row.id("gap_broker"),
                                Set.of((String[])
                                        row.columns().getArray("gap_queues").getArray()),
                                row.text("gap_approved_by"),
                                row.number("gap_offset"),
                                Hold.valueOf(row.text("hold"))));
    }

    Hold hold() {
        return gap == null ? Hold.NONE : gap.hold();
    }

    boolean knows(UUID marker) {
        return marker.equals(confirmed) || written.contains(marker);
    }

    boolean isOnBrokerOf(Marker marker) {
        return brokers.isEmpty() || brokers.getFirst().equals(marker.broker());
    }

    boolean hasUsedBrokerOf(Marker marker) {
        return brokers.isEmpty() || brokers.contains(marker.broker());
    }

    /** The database's last marker can be up to one interval older than its last commit. */
    boolean isLessThanMinuteBehind(Marker marker, Duration interval) {
        return !written.isEmpty()
                && isOnBrokerOf(marker)
                && Marker.timeOf(written.getFirst())
                        .plus(interval.plusMinutes(1))
                        .isAfter(Marker.timeOf(marker.id()));
    }

    /** During a rolling move, an instance that stays on its broker still finds its own marker or a later one. */
    private boolean isOutdated(UUID marker, @Nullable UUID own) {
        if (confirmed == null || !written.contains(confirmed)) {
            return false;
        }
        // The ids of version 7 begin with their time. Those of earlier releases are random.
        return written.contains(marker)
                ? written.indexOf(marker) > Math.max(written.indexOf(confirmed), own == null ? 0 : written.indexOf(own))
                : marker.version() == 7
                        && written.stream().allMatch(it -> it.version() == 7 && it.compareTo(marker) > 0);
    }

    Instant dismissedUntil() {
        return ignoredUntil == null ? Instant.EPOCH : ignoredUntil;
    }

    /** Compares the two halves of the marker. */
    Optional<Finding> diagnose(Observation seen, Participant service) {
        // A service that catches up may be given an empty database on purpose.
        if (isDismissed || (written.isEmpty() && (isDisposable || service.catchesUp()))) {
            return Optional.empty();
        }
        if (seen.marker() != null && isOutdated(seen.marker(), seen.ownMarker())) {
            return Optional.of(new Finding(Cause.NEW_BROKER, true));
        }
        if (seen.marker() != null && !knows(seen.marker())) {
            // A database that still has this instance's last marker has not gone back, so another one is in use.
            boolean isShared = !hasMoved && seen.ownMarker() != null && written.contains(seen.ownMarker());
            return Optional.of(new Finding(isShared ? Cause.SHARED_QUEUE : Cause.RESTORED, true));
        }
        // An operator who restores a database may also purge or delete its queues, and with them the evidence.
        boolean isGone = seen.marker() == null && confirmed != null;
        if (isGone && !seen.hasKeptQueue() && (seen.isUnused() || seen.hasLostQueue())) {
            return Optional.of(new Finding(Cause.NEW_BROKER, hasMoved && !seen.isUnused()));
        }
        if (seen.hasLostQueue()) {
            return Optional.of(new Finding(Cause.QUEUE_REPLACED, hasMoved || isGone));
        }
        // A fail-over can lose less than one interval, which leaves the markers equal.
        return isGone || hasMoved
                ? Optional.of(new Finding(isGone ? Cause.MARKER_LOST : Cause.DATABASE_RESTARTED, true))
                : Optional.empty();
    }
}
