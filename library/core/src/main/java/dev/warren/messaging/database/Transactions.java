package dev.warren.messaging.database;

import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * Starts and commits the transactions in which events are handled. Implement it with the application's transaction
 * manager, so that handlers can use the same data access code as the rest of the application. For example, with Jdbi:
 * {@code work -> jdbi.useTransaction(handle -> work.in(handle.getConnection()))}. Implementations must be thread-safe.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface Transactions {

    /**
     * Runs the work in a new transaction on the calling thread, and returns after the commit. If the work throws an
     * exception, this method must roll back and then throw that exception or one that has it as its cause.
     */
    void run(Sql.Work<?> work) throws SQLException;

    /** Returns an implementation that uses plain JDBC; see {@link Sql#transact}. */
    static Transactions of(DataSource database) {
        return new PlainTransactions(database);
    }
}
