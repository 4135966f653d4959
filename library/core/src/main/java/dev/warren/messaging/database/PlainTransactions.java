package dev.warren.messaging.database;

import dev.warren.internal.connections.JdbcTransactions;
import java.sql.SQLException;
import javax.sql.DataSource;

/** The result of {@link Transactions#of}. */
record PlainTransactions(DataSource database) implements Transactions, JdbcTransactions {

    @Override
    public void run(Sql.Work<?> work) throws SQLException {
        Sql.transactWithoutLease(database, work);
    }
}
