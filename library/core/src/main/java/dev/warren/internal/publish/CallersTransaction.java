package dev.warren.internal.publish;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.events.Message;
import dev.warren.internal.jdbc.Schema;
import dev.warren.internal.jdbc.TableLocation;
import dev.warren.internal.jdbc.TableOwner;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Refuses a transaction of the application from which Warren would never send anything: one that is read-only, or that
 * does not see the service's own tables. Thread-safe.
 *
 * @param location returns {@link TableOwner#location}
 */
public record CallersTransaction(Schema schema, Supplier<Optional<TableLocation>> location) {
    private static final String READ_ONLY =
            "Cannot write to Warren's tables, because the transaction is read-only. Use a read-write transaction on the primary";

    private static final String ELSEWHERE = """
            Cannot write to Warren's tables, because the transaction is on another database or schema than the one that \
            Warren started on, for example behind a routing DataSource, so nothing would be sent. With a schema for \
            each tenant, set messaging.schema. With a database for each tenant, start a Warren instance for each""";

    private static final String ON_COPY = """
            Cannot write to Warren's tables, because the transaction is on a copy of the database on another server, \
            so nothing would be sent. Use a connection from the DataSource that Warren started on. With a database \
            for each tenant, start a Warren instance for each""";

    private static final String INSERT_IF_HERE = OutboxTable.INSERT_IF + TableLocation.IS_HERE;

    /** Runs work on Warren's tables, and explains its failure if the transaction is the cause. */
    public <T> T write(Connection transaction, Sql.Work<T> work) throws SQLException {
        if (transaction.isReadOnly()) {
            throw new IllegalStateException(READ_ONLY);
        }
        try {
            return work.in(transaction);
        } catch (SQLException e) {
            if (Failures.isReadOnly(e)) {
                throw new SQLException(READ_ONLY, e.getSQLState(), e);
            }
            if (List.of("42P01", "3F000").contains(String.valueOf(e.getSQLState()))
                    && location.get().isPresent()) {
                throw new SQLException(ELSEWHERE + " (" + Failures.reason(e) + ")", e.getSQLState(), e);
            }
            throw e;
        }
    }

    /** Like {@link #write}, for work that does not end in {@link #insert}. The check takes a round trip. */
    public <T> T checkAndWrite(Connection transaction, Sql.Work<T> work) throws SQLException {
        return write(transaction, it -> {
            TableLocation own = location.get().orElse(null);
            if (own != null) {
                requireOwnTables(it, own);
            }
            return work.in(it);
        });
    }

    /** Returns the transaction's server. */
    private String requireOwnTables(Connection transaction, TableLocation own) throws SQLException {
        String server = own.serverOf(schema.on(transaction)).orElseThrow(() -> new IllegalStateException(ELSEWHERE));
        if (own.isCopy(server)) {
            throw new IllegalStateException(ON_COPY);
        }
        return server;
    }

    /**
     * Checks the transaction and inserts a message into the outbox, in one statement. The message has a new id, which
     * saves the check for a conflict.
     *
     * @param returning SQL expressions, of which the first is a Boolean
     * @return the value of the first expression
     */
    boolean insert(Connection transaction, Message message, Instant now, String returning) throws SQLException {
        TableLocation own = location.get().orElse(null);
        String sql = (own == null ? OutboxTable.INSERT_NEW : INSERT_IF_HERE) + " returning " + returning;
        Object[] columns = Outbox.columns(message, now, now);
        List<Boolean> inserted =
                execute(transaction, sql, columns, own == null ? List.of() : List.of(own.tables(), own.server()));
        if (inserted.isEmpty() && own != null) {
            // The server also differs for the first event after a restart or a failover.
            inserted = execute(transaction, sql, columns, List.of(own.tables(), requireOwnTables(transaction, own)));
        }
        if (inserted.isEmpty()) {
            throw new IllegalStateException(ELSEWHERE);
        }
        return inserted.getFirst();
    }

    private List<Boolean> execute(Connection transaction, String insert, Object[] columns, List<String> place)
            throws SQLException {
        Object[] values = Stream.concat(Stream.of(columns), place.stream()).toArray();
        Sql.Reader<Boolean> first = row -> row.columns().getBoolean(1);
        return Sql.select(schema.on(transaction), insert, first, values);
    }
}
