package dev.warren.messaging.outbox;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.TransactionLease;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import org.apiguardian.api.API;

/**
 * When any instance of the service could last publish: one row that they share.
 *
 * <p>Stateless; the caller owns the transaction.
 */
@API(status = INTERNAL)
public class Publishing {

    /** Until when it went well; locks the row. Without the row, as after a test has emptied all tables, that is now. */
    public Instant lastAt(Connection transaction) throws SQLException {
        String lock =
                "select last_at" + TransactionLease.of(transaction).column() + " from /*warren.*/publishing for update";
        var rows = Sql.select(transaction, lock, row -> row.time("last_at"));
        return (rows.isEmpty() ? Sql.select(transaction, "select now()", row -> row.time("now")) : rows).getFirst();
    }

    /** It goes well now. */
    public void at(Connection transaction, Instant now) throws SQLException {
        Sql.defer(transaction, "update /*warren.*/publishing set last_at = ?", now);
    }
}
