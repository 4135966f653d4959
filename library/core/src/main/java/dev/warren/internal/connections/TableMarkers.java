package dev.warren.internal.connections;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** The SQL comment that stands before each of Warren's tables in its statements, in place of their schema. */
public final class TableMarkers {
    public static final String MARKER = "/*warren.*/";

    /** A connection that replaces the markers with a schema. */
    public interface Resolving {}

    private TableMarkers() {}

    /** Removes the markers if no schema replaces them, so that logs and monitoring tools see ordinary statements. */
    public static PreparedStatement prepare(Connection connection, String sql) throws SQLException {
        boolean isPlain = sql.contains(MARKER) && !connection.isWrapperFor(Resolving.class);
        return connection.prepareStatement(isPlain ? sql.replace(MARKER, "") : sql);
    }
}
