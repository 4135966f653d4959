package dev.warren.internal.consume;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.connections.TransactionLease;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;

/**
 * Counts the attempts of messages that were redelivered so often that handling them may be what crashes the process.
 * Each is handled alone, and the attempt is recorded before it is made. After several attempts that ended in a crash,
 * only that message is parked.
 *
 * <p>Stateless; the caller commits each attempt before it is made.
 */
public class CrashCounters {

    /** The header in which a copy keeps the {@link #returns} of its original. */
    public static final String EARLIER_RETURNS = "warren-returns";

    /** Restarts and lost connections bring healthy messages back too, but hardly this often. */
    private static final int OFTEN = 10;

    private static final int MOST_ATTEMPTS = 3;

    private static final String RECORD = """
            insert into /*warren.*/suspects (message_id, attempts, last_at) values (?, 1, ?)
            on conflict (message_id) do update set attempts = suspects.attempts + 1, last_at = excluded.last_at
            returning attempts""";

    /** Whether a delivery came back so often that it is to be handled alone; quorum queues count. */
    public static boolean isSuspect(Delivery delivery) {
        return returns(delivery) >= OFTEN;
    }

    /** How often the message has returned to a queue, including the times before it was copied. */
    public static long returns(Delivery delivery) {
        return count(delivery, EARLIER_RETURNS) + deliveryCount(delivery);
    }

    /** The count that a quorum queue compares with its delivery limit. */
    public static long deliveryCount(Delivery delivery) {
        return count(delivery, "x-delivery-count");
    }

    private static long count(Delivery delivery, String header) {
        return Headers.of(delivery.properties()).get(header) instanceof Number times
                ? Math.clamp(times.longValue(), 0, Integer.MAX_VALUE)
                : 0;
    }

    /** Records one more attempt; false if there were enough already. */
    public boolean mayBeTried(Connection connection, UUID message, Instant now) throws SQLException {
        TransactionLease.begin(connection);
        return Sql.select(connection, RECORD, row -> row.number("attempts"), message, now)
                        .getFirst()
                <= MOST_ATTEMPTS;
    }

    /** Clears the counter of a message that was handled or parked. */
    public void clear(Connection connection, UUID message) throws SQLException {
        TransactionLease.begin(connection);
        Sql.update(connection, "delete from /*warren.*/suspects where message_id = ?", message);
    }
}
