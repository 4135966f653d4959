package dev.warren.internal.publish;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.jdbc.Availability;
import dev.warren.internal.support.ProblemLog;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores what the broker has refused: it postpones a row, or moves it to the dead letters. Not thread-safe. */
final class RefusedMessages {

    private static final Logger log = LoggerFactory.getLogger(OutboxSweep.class);

    private final SweepTransactions sweep;
    private final OutboxSweep.Parking parking;
    private final ProblemLog problems = new ProblemLog(log);
    private final Map<UUID, Duration> postponed = new HashMap<>();
    private final Map<UUID, String> unpublishable = new HashMap<>();

    RefusedMessages(SweepTransactions sweep, OutboxSweep.Parking parking) {
        this.sweep = sweep;
        this.parking = parking;
    }

    void store(Instant now) {
        unpublishable.putAll(sweep.outgoing.takeUnpublishable());
        postponed.putAll(sweep.outgoing.takePostponed());
        if (!postponed.isEmpty()) {
            sweep.attempt(() -> {
                sweep.run(transaction -> {
                    sweep.outbox.postpone(transaction, postponed, now);
                    return true;
                });
                sweep.outgoing.forget(List.copyOf(postponed.keySet()));
                postponed.clear();
            });
        }
        if (postponed.isEmpty()) {
            unpublishable.forEach((id, reason) -> park(id, reason, now));
            unpublishable.clear();
        }
    }

    /** After a failure, the row is published and refused again when its delay has passed. */
    private void park(UUID id, String reason, Instant now) {
        try {
            Availability.call(sweep.transactions, transaction -> {
                parking.park(transaction, id, reason, now);
                return true;
            });
            log.error(
                    "Message {} cannot be published and is parked as a dead letter: {}. Fix the cause, then redrive or"
                            + " discard it",
                    id,
                    reason);
            problems.ended("parking", "Messages that cannot be published are moved to the dead letters again");
        } catch (SQLException | RuntimeException | OutOfMemoryError e) {
            problems.occurred(
                    "parking",
                    ("Message %s cannot be published (%s) and stays in the outbox, because it cannot be parked: %s."
                                    + " Warren retries both; if this persists, fix either cause")
                            .formatted(id, reason, Failures.reason(e)));
        }
    }
}
