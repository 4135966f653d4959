package dev.warren.messaging.database;

import dev.warren.internal.connections.BorrowedConnection;
import dev.warren.internal.connections.Eviction;
import dev.warren.internal.connections.Pipeline;
import dev.warren.internal.connections.TableMarkers;
import dev.warren.internal.connections.TransactionLease;
import dev.warren.internal.connections.TransactionState;
import dev.warren.internal.support.Waits;
import java.io.ByteArrayInputStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGStatement;

/**
 * Runs SQL statements and transactions over JDBC. Methods that take a connection or data source block on the database.
 * Thread-safe.
 *
 * <p>Values are bound to the {@code ?} placeholders in order. In addition to the JDBC types, a value can be an
 * {@link Instant}, an enum constant (bound as its name) or an {@linkplain Values array}. If a statement fails because
 * the server is read-only, the connection is closed, so that the pool replaces it after a failover.
 *
 * @since 0.1.0
 */
public final class Sql {

    private static final int FROM_THE_FIRST_TIME_ON = -1;

    /**
     * An SQL array that is bound to one placeholder.
     *
     * @param type the PostgreSQL type of the elements, such as {@code text}
     */
    public record Values(String type, Object[] elements) {}

    /** Converts one row of a query result to an object. */
    @FunctionalInterface
    public interface Reader<T> {
        T read(Row row) throws SQLException;
    }

    /** Code that runs in a transaction. It must not commit or close the connection. */
    @FunctionalInterface
    public interface Work<T> {
        T in(Connection transaction) throws SQLException;
    }

    /** The result of a statement that may not have been sent yet. It is valid until the transaction ends. */
    @FunctionalInterface
    public interface Deferred<T> {
        /** Sends the statement if necessary, and blocks until its result is known. */
        T get() throws SQLException;
    }

    /** A value that is always bound as text, even if it is null, so that a prepared statement stays valid. */
    record Text(@Nullable String value) {}

    private Sql() {}

    /** Returns a {@code uuid} array, for a condition such as {@code id = any(?)}. */
    public static Values ids(Collection<UUID> ids) {
        return new Values("uuid", ids.toArray());
    }

    /**
     * Returns an array with one element for each row.
     *
     * @param type the PostgreSQL type of the elements
     * @param value returns the element for a row, which can be null
     */
    public static <T> Values array(String type, Collection<T> rows, Function<? super T, ?> value) {
        return new Values(type, rows.stream().map(value).toArray());
    }

    /**
     * Runs the work in a new transaction, commits it, and returns the work's result. If the work throws an exception,
     * the transaction is rolled back and the exception is rethrown. The connection returns to the pool with the
     * auto-commit mode, isolation level, read-only flag, schema and network timeout that it had.
     *
     * @throws SQLException if the work or the commit fails, or if the work caught an SQL error that aborted the
     *     transaction
     */
    public static <T> T transact(DataSource database, Work<T> work) throws SQLException {
        return transactWithoutLease(database, transaction -> {
            if (Waits.isBackgroundJob()) {
                TransactionLease.beginJob(transaction);
            }
            return work.in(transaction);
        });
    }

    /** For work that starts its lease with one of its own statements, which saves a round trip. */
    static <T> T transactWithoutLease(DataSource database, Work<T> work) throws SQLException {
        try (var borrowed = BorrowedConnection.forTransactions(database)) {
            Connection transaction = borrowed.connection();
            try {
                T result = work.in(transaction);
                TransactionState.requireNotAborted(transaction);
                borrowed.commit();
                return result;
            } catch (Throwable e) {
                Eviction.discardIfReadOnly(transaction, e);
                throw e;
            }
        }
    }

    /** Runs a statement such as an insert, update or delete, and returns the number of affected rows. */
    public static int update(Connection connection, String sql, @Nullable Object... values) throws SQLException {
        if (connection instanceof Pipeline.Pipelined pipelined) {
            return pipelined.pipeline().add(sql, parameters(values), null).count();
        }
        try (var statement = TableMarkers.prepare(connection, sql)) {
            bind(statement, 1, values);
            return statement.executeUpdate();
        } catch (SQLException e) {
            Eviction.discardIfReadOnly(connection, e);
            throw e;
        }
    }

    /**
     * Like {@link #update}, but in a {@linkplain dev.warren.messaging.States#isPipelined pipelined} transaction, the
     * statement is sent together with the next one or with the commit, which then throws if this one fails.
     */
    public static void defer(Connection connection, String sql, @Nullable Object... values) throws SQLException {
        if (connection instanceof Pipeline.Pipelined pipelined) {
            pipelined.pipeline().add(sql, parameters(values), null);
        } else {
            update(connection, sql, values);
        }
    }

    /**
     * Like {@code select}, but in a {@linkplain dev.warren.messaging.States#isPipelined pipelined} transaction, the
     * query is sent together with the next statement, or when its result is requested.
     */
    public static <T> Deferred<List<T>> deferSelect(
            Connection connection, String sql, Reader<T> reader, @Nullable Object... values) throws SQLException {
        if (connection instanceof Pipeline.Pipelined pipelined) {
            return pipelined.pipeline().add(sql, parameters(values), it -> rows(it, reader))::get;
        }
        var rows = select(connection, sql, reader, values);
        return () -> rows;
    }

    /** Runs a query on a connection from the data source, closes the connection, and returns all rows. */
    public static <T> List<T> select(DataSource database, String sql, Reader<T> reader, @Nullable Object... values)
            throws SQLException {
        try (var borrowed = BorrowedConnection.forReading(database)) {
            return select(borrowed.connection(), sql, reader, values);
        }
    }

    /** Runs a query on the given connection and returns all rows. */
    public static <T> List<T> select(Connection connection, String sql, Reader<T> reader, @Nullable Object... values)
            throws SQLException {
        if (connection instanceof Pipeline.Pipelined) {
            return deferSelect(connection, sql, reader, values).get();
        }
        try (var statement = TableMarkers.prepare(connection, sql)) {
            return read(statement, reader, values);
        } catch (SQLException e) {
            Eviction.discardIfReadOnly(connection, e);
            throw e;
        }
    }

    /**
     * Like {@code select}, for queries that return large {@code bytea} values. It requests binary transfer, which needs
     * a third of the memory of the driver's default text transfer.
     *
     * @param atOnce the JDBC fetch size: the number of rows that the driver holds in memory, or 0 for all
     */
    public static <T> List<T> selectBytes(
            Connection connection, String sql, int atOnce, Reader<T> reader, @Nullable Object... values)
            throws SQLException {
        try (var statement = TableMarkers.prepare(connection, sql)) {
            preferBinary(statement);
            statement.setFetchSize(atOnce);
            return read(statement, reader, values);
        } catch (SQLException e) {
            Eviction.discardIfReadOnly(connection, e);
            throw e;
        }
    }

    /** Binary transfer needs a named statement, which {@code prepareThreshold=0} rules out for the sake of a pooler. */
    private static void preferBinary(PreparedStatement statement) throws SQLException {
        if (statement.isWrapperFor(PGStatement.class)) {
            var driver = statement.unwrap(PGStatement.class);
            if (driver.getPrepareThreshold() != 0) {
                driver.setPrepareThreshold(FROM_THE_FIRST_TIME_ON);
            }
        }
    }

    private static <T> List<T> read(PreparedStatement statement, Reader<T> reader, @Nullable Object... values)
            throws SQLException {
        bind(statement, 1, values);
        return rows(statement.executeQuery(), reader);
    }

    private static <T> List<T> rows(ResultSet rows, Reader<T> reader) throws SQLException {
        var all = new ArrayList<T>();
        try (rows) {
            while (rows.next()) {
                all.add(reader.read(new Row(rows)));
            }
        }
        return all;
    }

    private static Pipeline.Parameters parameters(@Nullable Object[] values) {
        return (statement, first) -> bind(statement, first, values);
    }

    /** Returns the index of the next placeholder. */
    private static int bind(PreparedStatement statement, int first, @Nullable Object[] values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            switch (values[i]) {
                case Instant time -> statement.setObject(first + i, time.atOffset(ZoneOffset.UTC));
                case Text text -> statement.setString(first + i, text.value());
                case Enum<?> constant -> statement.setString(first + i, constant.name());
                case byte[] bytes ->
                    statement.setBinaryStream(first + i, new ByteArrayInputStream(bytes), bytes.length);
                case Values array ->
                    statement.setArray(
                            first + i, statement.getConnection().createArrayOf(array.type(), array.elements()));
                case null, default -> statement.setObject(first + i, values[i]);
            }
        }
        return first + values.length;
    }
}
