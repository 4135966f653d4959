package dev.warren.internal.publish;

import dev.warren.internal.connections.TransactionLease;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;

/**
 * When any instance of the service could last publish: one row that they share.
 *
 * <p>Stateless; the caller owns the transaction.
 */
public class LastPublish {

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
