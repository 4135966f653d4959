package dev.warren.internal.jdbc;

import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * A transaction manager that can also work on a connection that Warren has borrowed. Warren can then send each commit
 * together with the next message's inbox row.
 */
public interface ChainedTransactions extends Transactions {

    /** Returns whether {@link #runOn} has the same result as {@link #run}. */
    boolean acceptsConnection();

    /**
     * Like {@link #run}, on a connection whose auto-commit mode is off and whose transaction may have begun.
     *
     * @param endsWithCommit to be run before the commit if no application code will use the connection after it
     */
    void runOn(Connection connection, Sql.Work<?> work, Runnable endsWithCommit) throws SQLException;
}
