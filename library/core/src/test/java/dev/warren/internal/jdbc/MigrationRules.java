package dev.warren.internal.jdbc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;

/**
 * Refuses a migration that would make others wait for long where its tables are full. What it does is not read from its text but seen: whether it
 * reads or writes anew a whole table while it has one locked against writers, or leaves all rows of one locked.
 */
final class MigrationRules extends BaseCallback {

    /** @param scans how often this transaction has read all of it */
    private record Table(String name, long file, long scans, boolean closedToWriters, boolean written) {}

    private static final String TABLES = """
            select oid, relname, relfilenode, pg_stat_get_xact_numscans(oid),
                (select coalesce(bool_or(mode in ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock')), false)
                    from pg_locks where pid = pg_backend_pid() and relation = pg_class.oid),
                (select coalesce(bool_or(mode = 'RowExclusiveLock'), false)
                    from pg_locks where pid = pg_backend_pid() and relation = pg_class.oid)
            from pg_class
            where relnamespace = current_schema()::regnamespace and relkind = 'r' and relname not like '%schema\\_history%'""";

    private static final Pattern COMMENT = Pattern.compile("--.*");

    /** Outside of a transaction nothing is rolled back and no time to wait for a lock is set: only what can run twice and lets others work. */
    private static final Pattern OUTSIDE_OF_TRANSACTION = Pattern.compile("""
            (?isx) \\s* (?: (?:
                create \\s+ (?:unique\\s+)? index \\s+ concurrently \\s+ if \\s+ not \\s+ exists \\s [^;]+
                | drop \\s+ index \\s+ concurrently \\s+ if \\s+ exists \\s [^;]+
                | do \\s+ (\\$\\w*\\$) .*? \\bcommit\\b .*? \\1
            ) \\s* ; \\s* )+""");

    private static final Map<String, String> INSTEAD = instead();

    private final List<String> exempt;
    private Map<Long, Table> before = Map.of();

    /** @param exempt scripts that were released before there were these rules */
    MigrationRules(List<String> exempt) {
        this.exempt = exempt;
    }

    private static Map<String, String> instead() {
        var words = new LinkedHashMap<String, String>();
        words.put(
                "create (unique )?index (?!concurrently)",
                "create index concurrently if not exists, in a migration of its own");
        words.put(
                "set not null",
                "add constraint … check (… is not null) not valid; in the next migration validate constraint …; in a third set not null and drop the constraint");
        words.put("\\btype\\b", "add another column, fill it in batches, and read it from the next release on");
        words.put(
                "\\b(check|references)\\b",
                "add constraint … not valid, and in the next migration validate constraint …");
        words.put(
                "\\b(unique|primary key)\\b",
                "create unique index concurrently if not exists …, and in the next migration add constraint … using index …");
        words.put(
                "\\b(default|generated)\\b",
                "add column without a default, then alter column … set default …, and fill the older rows in batches");
        words.put(
                "\\b(update|delete)\\b", "do $$ … loop … commit; end loop … $$, in batches, outside of a transaction");
        return words;
    }

    @Override
    public boolean supports(Event event, Context context) {
        return event == Event.BEFORE_EACH_MIGRATE || event == Event.AFTER_EACH_MIGRATE;
    }

    @Override
    public void handle(Event event, Context context) {
        MigrationInfo migration = context.getMigrationInfo();
        if (exempt.contains(migration.getScript())) {
            return;
        }
        try {
            String sql = COMMENT.matcher(Files.readString(Path.of(migration.getPhysicalLocation())))
                    .replaceAll("");
            if (context.getConnection().getAutoCommit()) {
                checkOutsideOfTransaction(migration, sql);
            } else if (event == Event.BEFORE_EACH_MIGRATE) {
                before = tables(context.getConnection());
            } else {
                checkLocks(migration, sql, tables(context.getConnection()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void checkOutsideOfTransaction(MigrationInfo migration, String sql) {
        if (!OUTSIDE_OF_TRANSACTION.matcher(sql).matches()) {
            throw new IllegalStateException(
                    "%s is not in a transaction, and may only create index concurrently if not exists, drop index concurrently if exists, or do $$ … $$ in batches that commit"
                            .formatted(migration.getScript()));
        }
    }

    private void checkLocks(MigrationInfo migration, String sql, Map<Long, Table> after) {
        // What the migration has made itself nobody else knows yet.
        after.keySet().retainAll(before.keySet());
        List<String> closed = after.values().stream()
                .filter(Table::closedToWriters)
                .map(Table::name)
                .toList();
        List<Long> read = after.keySet().stream()
                .filter(it -> after.get(it).scans() > before.get(it).scans()
                        || after.get(it).file() != before.get(it).file())
                .toList();
        boolean rowsLocked = read.stream().anyMatch(it -> after.get(it).written());
        if (!read.isEmpty() && (!closed.isEmpty() || rowsLocked)) {
            throw new IllegalStateException(
                    "%s goes through all of %s while others cannot write to %s. Instead: %s (see the Javadoc of MigrationRulesIT)"
                            .formatted(
                                    migration.getScript(),
                                    read.stream()
                                            .map(it -> after.get(it).name())
                                            .toList(),
                                    closed.isEmpty() ? "its rows" : closed,
                                    insteadOf(sql)));
        }
    }

    private static String insteadOf(String sql) {
        return INSTEAD.entrySet().stream()
                .filter(it -> Pattern.compile(it.getKey(), Pattern.CASE_INSENSITIVE)
                        .matcher(sql.replaceAll("\\s+", " "))
                        .find())
                .map(Map.Entry::getValue)
                .collect(Collectors.joining("; or "));
    }

    private static Map<Long, Table> tables(Connection connection) throws SQLException {
        var tables = new LinkedHashMap<Long, Table>();
        try (var statement = connection.createStatement();
                var row = statement.executeQuery(TABLES)) {
            while (row.next()) {
                tables.put(
                        row.getLong(1),
                        new Table(
                                row.getString(2),
                                row.getLong(3),
                                row.getLong(4),
                                row.getBoolean(5),
                                row.getBoolean(6)));
            }
        }
        return tables;
    }
}
