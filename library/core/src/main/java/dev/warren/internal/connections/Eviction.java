package dev.warren.internal.connections;

import java.sql.Connection;
import java.sql.SQLException;
import org.postgresql.jdbc.PgConnection;

/**
 * Removes a connection from its pool. JDBC has {@link Connection#abort} for that, but Tomcat's pool hands an aborted
 * connection out again unless it validates, and Agroal never replaces it.
 */
public final class Eviction {
    private static final String TOMCAT_ENTRY = "org.apache.tomcat.jdbc.pool.PooledConnection";
    private static final String AGROAL_WRAPPER = "io.agroal.pool.wrapper.ConnectionWrapper";

    private Eviction() {}

    /** Returns whether the driver has closed the connection, which some pools do not reveal. */
    public static boolean isBroken(Connection connection) {
        try {
            if (connection.isClosed()) {
                return true;
            }
            PgConnection physical = Driver.physical(connection);
            return physical != null && physical.isClosed();
        } catch (SQLException e) {
            // The driver refuses to unwrap a closed connection.
            return "08003".equals(e.getSQLState());
        }
    }

    /** Closes the physical connection. The borrower still closes the pool's connection. */
    public static void abort(Connection pooled) throws SQLException {
        try {
            if (pooled.getClass().getName().equals(AGROAL_WRAPPER)) {
                Object handler = pooled.getClass().getMethod("getHandler").invoke(pooled);
                handler.getClass().getMethod("setFlushOnly").invoke(handler);
                if (!isBroken(pooled)) {
                    Driver.abort(pooled.unwrap(PgConnection.class));
                }
                return;
            }
            Driver.abort(pooled);
            if (pooled instanceof javax.sql.PooledConnection && !pooled.isClosed()) {
                Class<?> entry =
                        Class.forName(TOMCAT_ENTRY, false, pooled.getClass().getClassLoader());
                entry.getMethod("setDiscarded", boolean.class).invoke(pooled.unwrap(entry), true);
            }
        } catch (ReflectiveOperationException e) {
            throw new SQLException(
                    "Could not remove a connection from its pool: "
                            + pooled.getClass().getName(),
                    e);
        }
    }

    /**
     * Closes the physical connection if the failure shows that it is read-only. After a fail-over a pool would keep
     * handing it out, because it still passes validation. A connection that the application set to read-only is kept.
     */
    public static void discardIfReadOnly(Connection connection, Throwable failure) {
        try {
            if (Failures.isReadOnly(failure) && !connection.isClosed() && !connection.isReadOnly()) {
                abort(connection);
            }
        } catch (SQLException | RuntimeException e) {
            failure.addSuppressed(e);
        }
    }
}
