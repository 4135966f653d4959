package dev.warren.internal.jdbc;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;

/**
 * Ends a migration that waits for a table, so that it can be tried again: whoever comes after it would wait behind it. Only in a transaction,
 * where it leaves nothing behind. What runs outside of one, such as {@code create index concurrently}, waits for others and lets them work.
 */
final class ShortLocks {

    /** Leaves as much again for the change itself, before a second is over. */
    private static final String LONGEST = "500ms";

    private volatile String script = "a migration";

    Callback callback() {
        return FlywayCallbacks.on(Set.of(Event.BEFORE_EACH_MIGRATE), this::limit);
    }

    private void limit(Event event, Context context) {
        script = context.getMigrationInfo().getScript();
        try (Statement statement = context.getConnection().createStatement()) {
            if (!context.getConnection().getAutoCommit()) {
                MigrationSessions.liftTimeoutsInTransaction(context.getConnection());
                statement.execute("set local lock_timeout = '" + LONGEST + "'");
            }
        } catch (SQLException e) {
            throw new IllegalStateException("Could not set lock_timeout for the migration", e);
        }
    }

    /** What to say once a migration was ended so. */
    MigrationsDelayed delay() {
        return new MigrationsDelayed(("TABLE_IN_USE: %s could not lock a table within %s."
                        + " It was rolled back so that it does not block other queries, and will be"
                        + " retried. Look for long-running transactions in pg_stat_activity")
                .formatted(script, LONGEST));
    }
}
