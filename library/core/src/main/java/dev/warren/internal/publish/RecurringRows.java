package dev.warren.internal.publish;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.connections.TransactionLease;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Finds the outbox rows that hold the next occurrences of recurring events. The caller owns the transaction. */
final class RecurringRows {

    private static final String NAME = "warren-repeat";
    private static final String INSTANCE_START = "warren-repeat-instance-start";

    /**
     * Recurring events have name-based ids (UUID version 3), and {@code publishAt} uses version 7. The sweep skips the
     * locked rows, so none is published while it is being replaced.
     */
    private static final String SELECT = OutboxTable.LOCK_RECURRING;

    /**
     * An occurrence in the outbox.
     *
     * @param name of the recurring event; null if the row was stored by a version of Warren that had no names
     * @param instanceStart when the instance that stored it started; {@link Instant#MIN} for such a version
     */
    record Pending(UUID id, @Nullable String name, String type, Instant due, Instant instanceStart) {}

    private RecurringRows() {}

    static Map<String, String> headers(String name, Instant instanceStart) {
        return Map.of(NAME, name, INSTANCE_START, instanceStart.toString());
    }

    /** Waits for the other instances of the service, then locks and returns the occurrences that are not due yet. */
    static List<Pending> lock(Connection transaction, String service, Instant now) throws SQLException {
        // With a stricter level, the rows that the previous holder of the lock has committed would be invisible.
        Sql.update(transaction, "set transaction isolation level read committed");
        String lock = "select pg_advisory_xact_lock(hashtext(?))"
                + TransactionLease.of(transaction).column();
        Sql.select(transaction, lock, row -> true, "warren repeats " + service);
        return Sql.select(transaction, SELECT, row -> read(row, service), now).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Pending> read(Row row, String service) throws SQLException {
        var properties = WireProperties.read(row.bytes("properties"));
        Instant due = row.time("said_at");
        if (!isOccurrence(properties, service, due)) {
            return Optional.empty();
        }
        String start = Headers.text(properties, INSTANCE_START);
        return Optional.of(new Pending(
                row.id("id"),
                Headers.text(properties, NAME),
                String.valueOf(properties.getType()),
                due,
                start == null ? Instant.MIN : Instant.parse(start)));
    }

    /**
     * A delayed retry can have the id and the headers of an occurrence, but it is due later than the time of its event,
     * from which the sequence is computed. A message for an existing exchange has no sequence, only a timestamp.
     */
    private static boolean isOccurrence(BasicProperties properties, String service, Instant due) {
        if (!service.equals(properties.getAppId())) {
            return false;
        }
        String sequence = Headers.text(properties, "cloudEvents:sequence");
        if (sequence != null) {
            return sequence.equals(Long.toString(ChronoUnit.MICROS.between(Instant.EPOCH, due)));
        }
        return properties.getTimestamp() != null
                && properties.getTimestamp().toInstant().getEpochSecond() == due.getEpochSecond();
    }
}
