package dev.warren.internal.recovery;

import dev.warren.messaging.database.Sql;
import dev.warren.messaging.recovery.Gap;
import dev.warren.messaging.recovery.Recovery;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;

/**
 * A service's gap as its database has it, for tools that cannot reach the service. A running instance acts on a decision
 * at its next check. All methods block on the database.
 */
public record StoredGap(DataSource database, String service) {

    /** @param state what the gap is waiting for, as a clause for people */
    public record Summary(UUID id, Gap.Cause cause, Instant noticedAt, String state) {}

    /** Returns empty if no gap is open. */
    public Optional<Summary> find() throws SQLException {
        // The service may use a release of the library without that table.
        String hasTable = "select where to_regclass(/*warren.*/'warren_markers') is not null";
        if (Sql.select(database, hasTable, row -> true).isEmpty()) {
            return Optional.empty();
        }
        return Sql.transact(database, new MarkerTable(service)::find)
                .map(MarkerRow::gap)
                .filter(OpenGap::isReported)
                .map(gap -> new Summary(gap.id(), gap.cause(), gap.noticedAt(), describe(gap)));
    }

    private static String describe(OpenGap gap) {
        if (gap.awaitsOperator()) {
            return "the service holds its queues and delayed events until the gap is recovered or dismissed";
        }
        return switch (gap.state()) {
            case NOTICED -> "the service has not compared it with the journal yet";
            case WAITING -> "it waits for a decision";
            case DELIVERING -> "its events are being delivered";
            case DELIVERED -> "the journal's events are delivered, but others may be missing";
        };
    }

    /** Opens a gap that holds delayed events and deadlines, or widens the open one, as {@link Recovery} describes. */
    public void holdForNewBroker(String actor) throws SQLException {
        var table = new MarkerTable(service);
        Sql.transact(database, transaction -> {
            MarkerRow row = table.lock(transaction);
            Instant now = Sql.select(transaction, "select now()", it -> it.time("now"))
                    .getFirst();
            var found = new OpenGap(
                    UUID.randomUUID(),
                    Gap.Cause.NEW_BROKER,
                    now,
                    /* isUndone= */ false,
                    null,
                    Set.of(),
                    null,
                    OpenGap.NOT_STARTED,
                    OpenGap.Hold.DELAYED_EVENTS);
            table.apply(transaction, row.gap(), new GapRules.Found(found));
            table.audit(transaction, "REPORTED", "lost broker", actor);
            return true;
        });
    }

    /**
     * Approves the delivery of the missing events, or dismisses the gap, as {@link Recovery} describes.
     *
     * @return false if this gap is closed or has grown
     */
    public boolean decide(boolean isApproved, UUID gap, String actor) throws SQLException {
        var table = new MarkerTable(service);
        return Sql.transact(database, transaction -> {
            OpenGap open = table.lock(transaction, gap);
            if (open == null) {
                return false;
            }
            if (isApproved) {
                table.apply(transaction, open, new GapRules.Approved(actor));
            } else {
                table.dismiss(transaction, open);
            }
            table.audit(transaction, isApproved ? "RECOVERED" : "DISMISSED", "gap " + gap, actor);
            return true;
        });
    }
}
