package dev.warren.messaging.database;

import static org.apiguardian.api.API.Status.STABLE;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.UUID;
import org.apiguardian.api.API;
import org.jspecify.annotations.NullUnmarked;

/**
 * One row of an answer, by the names of its columns; to be read before the next one is. What is null there is null here, and 0 or false: whoever
 * asks knows which columns may be.
 */
@NullUnmarked
@API(status = STABLE)
public record Row(ResultSet columns) {

    public UUID id(String column) throws SQLException {
        return columns.getObject(column, UUID.class);
    }

    public String text(String column) throws SQLException {
        return columns.getString(column);
    }

    public <E extends Enum<E>> E constant(Class<E> type, String column) throws SQLException {
        return Enum.valueOf(type, columns.getString(column));
    }

    public byte[] bytes(String column) throws SQLException {
        return columns.getBytes(column);
    }

    public long number(String column) throws SQLException {
        return columns.getLong(column);
    }

    public boolean flag(String column) throws SQLException {
        return columns.getBoolean(column);
    }

    public Instant time(String column) throws SQLException {
        var time = columns.getObject(column, OffsetDateTime.class);
        return time == null ? null : time.toInstant();
    }
}
