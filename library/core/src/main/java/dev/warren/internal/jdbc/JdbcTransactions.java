package dev.warren.internal.jdbc;

import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Transactions that no transaction manager controls, so their last statements may include the commit. */
public record JdbcTransactions(DataSource database) implements Transactions {

    @Override
    public void run(Sql.Work<?> work) throws SQLException {
        Sql.transactWithoutLease(database, work);
    }
}
