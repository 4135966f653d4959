package dev.warren.messaging.database;

import static org.apiguardian.api.API.Status.STABLE;

import java.io.ByteArrayInputStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import javax.sql.DataSource;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGStatement;

/**
 * Statements, each with its values in their order: what JDBC takes, and instants, constants by their name, bytes without a further copy, and
 * {@link Values arrays}. Stateless, and blocks on the database. A connection that refuses a write because its server is
 * read-only is closed, so that a pool replaces it after a fail-over.
 */
@API(status = STABLE)
public final class Sql {

    private static final int FROM_THE_FIRST_TIME_ON = -1;

    /**
     * An array as one value.
     *
     * @param type of its elements, as PostgreSQL calls it
     */
    public record Values(String type, Object[] elements) {}

    @FunctionalInterface
    public interface Reader<T> {
        T read(Row row) throws SQLException;
    }

    @FunctionalInterface
    public interface Work<T> {
        T in(Connection transaction) throws SQLException;
    }

    private Sql() {}

    public static Values ids(Collection<UUID> ids) {
        return new Values("uuid", ids.toArray());
    }

    /** @param value what the array holds of each row, or null */
    public static <T> Values array(String type, Collection<T> rows, Function<? super T, ?> value) {
        return new Values(type, rows.stream().map(value).toArray());
    }

    /**
     * Runs the work in a new transaction, and returns only if that is committed.
     *
     * @throws SQLException also if the work caught an SQL error that aborted the transaction
     */
    public static <T> T transact(DataSource database, Work<T> work) throws SQLException {
        try (Connection transaction = database.getConnection()) {
            transaction.setAutoCommit(false);
            try {
                T result = work.in(transaction);
                TransactionState.requireNotAborted(transaction);
                transaction.commit();
                return result;
            } catch (SQLException | RuntimeException | Error e) {
                Availability.discardIfReadOnly(transaction, e);
                rollback(transaction, e);
                throw e;
            }
        }
    }

    private static void rollback(Connection transaction, Throwable cause) {
        try {
            transaction.rollback();
        } catch (SQLException e) {
            // The connection is gone, and the transaction with it.
            cause.addSuppressed(e);
        }
    }

    /** @return how many rows there were to change */
    public static int update(Connection connection, String sql, @Nullable Object... values) throws SQLException {
        try (var statement = connection.prepareStatement(sql)) {
            bind(statement, values);
            return statement.executeUpdate();
        } catch (SQLException e) {
            Availability.discardIfReadOnly(connection, e);
            throw e;
        }
    }

    /** On a connection of its own. */
    public static <T> List<T> select(DataSource database, String sql, Reader<T> reader, @Nullable Object... values)
            throws SQLException {
        try (var connection = database.getConnection()) {
            return select(connection, sql, reader, values);
        }
    }

    public static <T> List<T> select(Connection connection, String sql, Reader<T> reader, @Nullable Object... values)
            throws SQLException {
        try (var statement = connection.prepareStatement(sql)) {
            return read(statement, reader, values);
        } catch (SQLException e) {
            Availability.discardIfReadOnly(connection, e);
            throw e;
        }
    }

    /**
     * As the other, of rows with bytes: as text, which the driver asks for until it knows a statement better, they take three times the memory.
     *
     * @param atOnce rows that the driver holds at a time; 0 for all
     */
    public static <T> List<T> selectBytes(
            Connection connection, String sql, int atOnce, Reader<T> reader, @Nullable Object... values)
            throws SQLException {
        try (var statement = connection.prepareStatement(sql)) {
            preferBinary(statement);
            statement.setFetchSize(atOnce);
            return read(statement, reader, values);
        } catch (SQLException e) {
            Availability.discardIfReadOnly(connection, e);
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
        bind(statement, values);
        var all = new ArrayList<T>();
        try (var rows = statement.executeQuery()) {
            while (rows.next()) {
                all.add(reader.read(new Row(rows)));
            }
        }
        return all;
    }

    private static void bind(PreparedStatement statement, @Nullable Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            switch (values[i]) {
                case Instant time -> statement.setObject(i + 1, time.atOffset(ZoneOffset.UTC));
                case Enum<?> constant -> statement.setString(i + 1, constant.name());
                case byte[] bytes -> statement.setBinaryStream(i + 1, new ByteArrayInputStream(bytes), bytes.length);
                case Values array ->
                    statement.setArray(i + 1, statement.getConnection().createArrayOf(array.type(), array.elements()));
                case null, default -> statement.setObject(i + 1, values[i]);
            }
        }
    }
}
