package dev.warren.messaging.database;

import static org.apiguardian.api.API.Status.INTERNAL;

import java.sql.SQLException;
import javax.sql.DataSource;
import org.apiguardian.api.API;

/** Transactions that no transaction manager controls, so their last statements may include the commit. */
@API(status = INTERNAL)
public record JdbcTransactions(DataSource database) implements Transactions {

    @Override
    public void run(Sql.Work<?> work) throws SQLException {
        Sql.transactWithoutLease(database, work);
    }
}
