package dev.warren.messaging.database;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.UUID;
import org.jspecify.annotations.NullUnmarked;

/**
 * The current row of a query result, with access by column name. It is valid only until the {@link Sql.Reader} returns.
 * SQL {@code NULL} is returned as null, or as 0 by {@link #number} and false by {@link #flag}. Not thread-safe.
 *
 * @param columns the underlying result set, for column types that have no method here
 * @since 0.1.0
 */
@NullUnmarked
public record Row(ResultSet columns) {

    /** Reads a {@code uuid} column. */
    public UUID id(String column) throws SQLException {
        return columns.getObject(column, UUID.class);
    }

    public String text(String column) throws SQLException {
        return columns.getString(column);
    }

    /** Reads a text column as the enum constant with that name. The value must not be {@code NULL}. */
    public <E extends Enum<E>> E constant(Class<E> type, String column) throws SQLException {
        return Enum.valueOf(type, columns.getString(column));
    }

    public byte[] bytes(String column) throws SQLException {
        return columns.getBytes(column);
    }

    /** Reads an integer column. */
    public long number(String column) throws SQLException {
        return columns.getLong(column);
    }

    /** Reads a {@code boolean} column. */
    public boolean flag(String column) throws SQLException {
        return columns.getBoolean(column);
    }

    /** Reads a {@code timestamptz} column. */
    public Instant time(String column) throws SQLException {
        var time = columns.getObject(column, OffsetDateTime.class);
        return time == null ? null : time.toInstant();
    }
}
