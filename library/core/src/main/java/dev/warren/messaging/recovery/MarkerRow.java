package dev.warren.messaging.recovery;

import dev.warren.messaging.Participant;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.recovery.Gap.Cause;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code warren_markers}, whose migration describes the columns.
 *
 * @param hasMoved whether the database server or the tables' storage has changed since the last check
 * @param isDismissed whether an operator has set {@code ignored_until} since the last check
 */
record MarkerRow(
        List<UUID> written,
        @Nullable UUID confirmed,
        boolean hasMoved,
        boolean isDismissed,
        Instant completeUntil,
        @Nullable Instant ignoredUntil,
        @Nullable OpenGap gap) {

    /**
     * @param cause null while it is only suspected
     * @param queues the only ones that have lost events; empty if all may have
     */
    record OpenGap(
            UUID id,
            @Nullable Cause cause,
            Instant noticedAt,
            boolean isUndone,
            @Nullable UUID broker,
            Set<String> queues,
            @Nullable String approvedBy,
            long offset) {

        boolean includes(Subscriber subscriber) {
            return queues.isEmpty() || queues.contains(subscriber.queue());
        }
    }

    /**
     * @param cause null if only the journal can show whether anything is wrong
     * @param isUndone whether missing events may have been handled before
     */
    record Finding(@Nullable Cause cause, boolean isUndone) {}

    /**
     * What an instance has seen on the broker.
     *
     * @param marker null if the broker has none
     * @param ownMarker the last one that this instance has written, or null
     * @param isNewBroker whether nothing shows that the service has ever used this broker
     */
    record Observation(@Nullable UUID marker, @Nullable UUID ownMarker, boolean isNewBroker, boolean hasLostQueue) {}

    static MarkerRow of(Row row) throws SQLException {
        String cause = row.text("gap_cause");
        return new MarkerRow(
                List.of((UUID[]) row.columns().getArray("written").getArray()),
                row.id("confirmed"),
                row.flag("has_moved"),
                row.flag("is_dismissed"),
                row.time("complete_until"),
                row.time("ignored_until"),
                row.id("gap_id") == null || row.flag("is_dismissed")
                        ? null
                        : new OpenGap(
                                row.id("gap_id"),
                                cause == null ? null : Cause.valueOf(cause),
                                row.time("gap_noticed_at"),
                                row.flag("gap_undone"),
                                row.id("gap_broker"),
                                Set.of((String[])
                                        row.columns().getArray("gap_queues").getArray()),
                                row.text("gap_approved_by"),
                                row.number("gap_offset")));
    }

    /** Compares the two halves of the marker. */
    Optional<Finding> diagnose(Observation seen, Participant service) {
        // A service that catches up may be given an empty database on purpose.
        if (isDismissed || (written.isEmpty() && service.catchesUp())) {
            return Optional.empty();
        }
        if (seen.marker() != null && !seen.marker().equals(confirmed) && !written.contains(seen.marker())) {
            // A database that still has this instance's last marker has not gone back, so another one is in use.
            boolean isShared = !hasMoved && seen.ownMarker() != null && written.contains(seen.ownMarker());
            return Optional.of(new Finding(isShared ? Cause.SHARED_QUEUE : Cause.RESTORED, true));
        }
        // An operator who restores a database may also purge or delete its queues, and with them the evidence.
        if (seen.marker() == null && confirmed != null) {
            return Optional.of(new Finding(Cause.NEW_BROKER, hasMoved && !seen.isNewBroker()));
        }
        if (seen.hasLostQueue()) {
            return Optional.of(new Finding(Cause.QUEUE_REPLACED, hasMoved));
        }
        // A fail-over can lose less than one interval, which leaves the markers equal.
        return hasMoved ? Optional.of(new Finding(null, true)) : Optional.empty();
    }
}
