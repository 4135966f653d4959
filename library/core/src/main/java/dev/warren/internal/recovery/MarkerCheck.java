package dev.warren.internal.recovery;

import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.recovery.Gap.Cause;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Compares the markers before a deployment, and changes neither. */
public record MarkerCheck(Participant service, DataSource database) {

    /** Returns the cause of the gap that is open, or that a start would open. */
    public Optional<Cause> run(com.rabbitmq.client.Connection broker)
            throws IOException, SQLException, InterruptedException {
        if (!MarkerQueue.exists(broker, service.name())) {
            return diagnose(null, true, Set.of());
        }
        // The database is read while no instance can exchange the markers.
        try (var queue = MarkerQueue.open(broker, service.name())) {
            return diagnose(
                    queue.marker().map(Marker::id).orElse(null),
                    false,
                    new QueueWitnesses(broker, service.name())
                            .find(service.queues().keySet()));
        }
    }

    private Optional<Cause> diagnose(@Nullable UUID marker, boolean isUnused, Set<String> watched) throws SQLException {
        return Sql.transact(database, transaction -> {
            Sql.update(transaction, "set local lock_timeout = '10s'");
            String exists =
                    "select from (select to_regclass(/*warren.*/'warren_markers') as id) as it where id is not null";
            boolean hasTable = !Sql.select(transaction, exists, row -> true).isEmpty();
            boolean isDisposable = !Sql.select(transaction, "select where " + MarkerTable.IS_DISPOSABLE, it -> true)
                    .isEmpty();
            var empty = new MarkerRow(
                    List.of(), null, List.of(), null, false, false, isDisposable, Instant.EPOCH, null, null);
            MarkerRow row =
                    hasTable ? new MarkerTable(service.name()).find(transaction).orElse(empty) : empty;
            boolean hasLostQueue = hasTable
                    && !Subscriptions.read(transaction, service.name())
                            .lost(List.of(), service.queues().keySet(), watched)
                            .isEmpty();
            var seen = new MarkerRow.Observation(marker, null, isUnused, hasLostQueue, !watched.isEmpty());
            return row.diagnose(seen, service)
                    .map(MarkerRow.Finding::cause)
                    .filter(it -> it != Cause.DATABASE_RESTARTED)
                    .or(() -> Optional.ofNullable(row.gap())
                            .filter(OpenGap::isReported)
                            .map(OpenGap::cause));
        });
    }
}
