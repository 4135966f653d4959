package dev.warren.internal.jdbc;

import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import org.postgresql.PGConnection;

/** Imitates a migration by a newer instance during a rolling release. */
public final class AddedColumns {

    private AddedColumns() {}

    /** The block hides the DDL from the driver, which would otherwise discard its plans. */
    public static void add(Connection transaction, String table) throws SQLException {
        Sql.update(transaction, "do $$ begin alter table " + table + " add column added text; end $$");
    }

    /** Prepares the statements of the work on the server, adds a column to each table, and runs the work again. */
    public static void runBeforeAndAfter(Sql.Work<?> work, String... tables) throws SQLException {
        try (var pool = Migrated.pool()) {
            Sql.transact(pool, transaction -> {
                transaction.unwrap(PGConnection.class).setPrepareThreshold(1);
                work.in(transaction);
                for (String table : tables) {
                    add(transaction, table);
                }
                return work.in(transaction);
            });
        }
    }
}
