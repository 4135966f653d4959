package dev.warren.messaging.database;

import static org.apiguardian.api.API.Status.STABLE;

import java.sql.SQLException;
import javax.sql.DataSource;
import org.apiguardian.api.API;

/**
 * Who begins and ends the transactions in which events are handled. Whatever manages an application's own can: handlers then work as all its code
 * does, such as with {@code work -> jdbi.useTransaction(handle -> work.in(handle.getConnection()))}.
 */
@FunctionalInterface
@API(status = STABLE)
public interface Transactions {

    /** Does it in a transaction of its own, on the calling thread: whole or not at all. What it throws is thrown on, or is the cause of that. */
    void run(Sql.Work<?> work) throws SQLException;

    /** By JDBC itself. */
    static Transactions of(DataSource database) {
        return work -> Sql.transact(database, work);
    }
}
