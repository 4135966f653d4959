package dev.warren.system.check.collect;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import dev.warren.local.errors.LocalException;
import dev.warren.system.check.Amount;
import java.lang.reflect.RecordComponent;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One service's database as it was at one moment: a read-only transaction at repeatable read. Not thread-safe. */
final class Snapshot implements AutoCloseable {

    private static final int AT_ONCE = 2_000;
    private static final ObjectReader NUMBERS = new ObjectMapper().readerForMapOf(Long.class);

    private final String service;
    private final Connection connection;

    private Snapshot(String service, Connection connection) {
        this.service = service;
        this.connection = connection;
    }

    static Snapshot of(String service, LiveSystem system) {
        try {
            var connection = system.databases().connect(service);
            try (var settings = connection.createStatement()) {
                // The transaction stays idle while other parts of the evidence are read.
                settings.execute("set idle_in_transaction_session_timeout = 0; set statement_timeout = 0");
            }
            connection.setReadOnly(true);
            connection.setAutoCommit(false);
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            return new Snapshot(service, connection);
        } catch (SQLException e) {
            throw unreadable(service, e);
        }
    }

    /** Returns all rows, as {@link #each} reads them. */
    <T> List<T> rows(Class<T> type, String query, Object... values) {
        try (var statement = connection.prepareStatement(query)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            var rows = new ArrayList<T>();
            new Cursor<>(statement.executeQuery(), type).forEachRemaining(rows::add);
            return rows;
        } catch (SQLException e) {
            throw unreadable(service, e);
        }
    }

    /**
     * The rows one by one, of which the driver holds some at a time.
     *
     * @param type of the first column, or a record that has a component for each column in their order; an amount takes two, its minor units and
     *     its currency, and a map is read from a JSON object of numbers
     */
    <T> Iterator<T> each(Class<T> type, String query) {
        try {
            var statement = connection.createStatement();
            statement.closeOnCompletion();
            statement.setFetchSize(AT_ONCE);
            return new Cursor<>(statement.executeQuery(query), type);
        } catch (SQLException e) {
            throw unreadable(service, e);
        }
    }

    private final class Cursor<T> implements Iterator<T> {

        private final ResultSet result;
        private final Class<T> type;
        private final Class<?>[] components;
        private boolean isOnNext;

        private Cursor(ResultSet result, Class<T> type) throws SQLException {
            this.result = result;
            this.type = type;
            this.components = type.isRecord()
                    ? Stream.of(type.getRecordComponents())
                            .map(RecordComponent::getType)
                            .toArray(Class<?>[]::new)
                    : new Class<?>[0];
            advance();
        }

        private void advance() throws SQLException {
            isOnNext = result.next();
            if (!isOnNext) {
                result.close();
            }
        }

        @Override
        public boolean hasNext() {
            return isOnNext;
        }

        @Override
        public T next() {
            if (!isOnNext) {
                throw new NoSuchElementException();
            }
            try {
                T row = type.isRecord() ? row() : type.cast(Objects.requireNonNull(value(type, 1)));
                advance();
                return row;
            } catch (SQLException e) {
                throw unreadable(service, e);
            }
        }

        private T row() throws SQLException {
            var values = new Object[components.length];
            int column = 1;
            for (int i = 0; i < values.length; i++) {
                values[i] = value(components[i], column);
                column += components[i] == Amount.class ? 2 : 1;
            }
            try {
                var constructor = type.getDeclaredConstructor(components);
                constructor.setAccessible(true);
                return constructor.newInstance(values);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(
                        "Cannot create a %s from the row %s".formatted(type, Arrays.toString(values)), e);
            }
        }

        private @Nullable Object value(Class<?> wanted, int column) throws SQLException {
            if (wanted == Amount.class) {
                long minor = result.getLong(column);
                return result.wasNull() ? null : new Amount(minor, result.getString(column + 1));
            }
            if (wanted == Instant.class) {
                var time = result.getObject(column, OffsetDateTime.class);
                return time == null ? null : time.toInstant();
            }
            return wanted == Map.class ? numbers(result.getString(column)) : result.getObject(column);
        }

        private @Nullable Map<String, Long> numbers(@Nullable String json) throws SQLException {
            try {
                return json == null ? null : NUMBERS.readValue(json);
            } catch (JsonProcessingException e) {
                throw new SQLException("A column is not a JSON object of numbers: " + json, e);
            }
        }
    }

    boolean has(String table) {
        return count("select count(to_regclass('%s'))".formatted(table)) > 0;
    }

    /** Returns the database's time. The first query of a snapshot fixes the moment that it shows. */
    Instant now() {
        return time("select clock_timestamp()");
    }

    Instant time(String query) {
        return rows(Instant.class, query).getFirst();
    }

    long count(String query) {
        return rows(Number.class, query).getFirst().longValue();
    }

    private static LocalException unreadable(String service, SQLException e) {
        return new LocalException(
                "DATABASE_UNREADABLE", "the database of %s cannot be read: %s".formatted(service, e.getMessage()), e);
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            throw unreadable(service, e);
        }
    }
}
