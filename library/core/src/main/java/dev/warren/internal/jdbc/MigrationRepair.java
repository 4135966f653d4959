package dev.warren.internal.jdbc;

import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes what an interrupted migration outside a transaction has left, so that it can run again: Flyway's record of
 * the failure, and the unfinished index, which {@code if not exists} would take for a complete one.
 */
final class MigrationRepair {

    private static final Logger log = LoggerFactory.getLogger(MigrationRepair.class);

    private static final Pattern INDEX = Pattern.compile(
            "\\bcreate\\s+(?:unique\\s+)?index\\s+concurrently\\s+if\\s+not\\s+exists\\s+(\\S+)",
            Pattern.CASE_INSENSITIVE);

    private MigrationRepair() {}

    static Callback callback() {
        return FlywayCallbacks.on(Set.of(Event.BEFORE_VALIDATE, Event.BEFORE_EACH_MIGRATE), MigrationRepair::clear);
    }

    private static void clear(Event event, Context context) {
        try {
            if (event == Event.BEFORE_VALIDATE) {
                forgetFailures(
                        context.getConnection(), context.getConfiguration().getTable());
            } else {
                for (String index : indexesOf(context)) {
                    dropUnfinished(context.getConnection(), index);
                }
            }
        } catch (SQLException | IOException e) {
            throw new IllegalStateException("Could not clean up after an earlier migration that failed", e);
        }
    }

    /** Deletes only if there is a row, because a role that has nothing to migrate may lack the permission. */
    private static void forgetFailures(Connection connection, String history) throws SQLException {
        if (hasRow(connection, "select where to_regclass(?) is not null", history)
                && hasRow(connection, "select from %s where not success".formatted(history))) {
            Sql.update(connection, "delete from %s where not success".formatted(history));
        }
    }

    private static List<String> indexesOf(Context context) throws IOException {
        var configuration = context.getConfiguration();
        String script = configuration.getLocations()[0].getRootPath() + "/"
                + context.getMigrationInfo().getScript();
        try (InputStream sql = configuration.getClassLoader().getResourceAsStream(script)) {
            // A migration may be a Java class.
            return sql == null
                    ? List.of()
                    : INDEX.matcher(new String(sql.readAllBytes(), StandardCharsets.UTF_8))
                            .results()
                            .map(it -> it.group(1))
                            .toList();
        }
    }

    /** This connection holds Flyway's lock, so no other instance is building the index. */
    private static void dropUnfinished(Connection connection, String index) throws SQLException {
        if (hasRow(connection, "select from pg_index where indexrelid = to_regclass(?) and not indisvalid", index)) {
            log.info(
                    "Index {} is invalid because an earlier migration was interrupted; it is dropped and created again",
                    index);
            Sql.update(connection, "drop index concurrently " + index);
        }
    }

    private static boolean hasRow(Connection connection, String query, Object... values) throws SQLException {
        return !Sql.select(connection, query, row -> true, values).isEmpty();
    }
}
