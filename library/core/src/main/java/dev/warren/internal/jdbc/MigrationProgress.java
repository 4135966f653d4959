package dev.warren.internal.jdbc;

import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks now and then which migrations have been running for a second or more, here or in another instance, for how long and how far they are, and
 * logs it.
 */
final class MigrationProgress implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(MigrationProgress.class);

    // An index is first filled with what there is, block by block, and then with what has come meanwhile.
    // A session's state is hidden from another user, after SET ROLE, and with track_activities off. Its locks are not,
    // and only objects outside the system catalogs have ids from 16384.
    private static final String SQL = """
            select format('%%s, for %%s s%%s',
                left(regexp_replace(query, '\\s+', ' ', 'g'), 120),
                extract(epoch from clock_timestamp() - query_start)::int,
                ': ' || phase || coalesce(', ' || 100 * done / nullif(total, 0) || ' %%', ''))
            from pg_stat_activity left join (
                select pid, phase,
                    case when phase like '%%tuples%%' then tuples_done when phase like '%%scanning%%' then blocks_done end,
                    case when phase like '%%tuples%%' then tuples_total else blocks_total end
                from pg_stat_progress_create_index) as made (pid, phase, done, total) using (pid)
            where application_name = '%s' and state = 'active' and datname = current_database()
                and query_start < clock_timestamp() - interval '1 second'
            union all
            select distinct format('a statement of role %%s whose progress is hidden', usename)
            from pg_stat_activity join pg_locks using (pid)
            where application_name = '%1$s' and (state is null or state = 'disabled') and datname = current_database()
                and relation >= 16384""".formatted(MigrationSessions.NAME);

    private static final int LONGEST_LOOK_MILLIS = 10_000;

    private final DataSource database;
    private final ScheduledExecutorService looks = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("migrations-progress").daemon().factory());

    MigrationProgress(DataSource database) {
        this.database = database;
    }

    /** @param listener receives what is running at each interval, or an empty text */
    void tell(Duration interval, Consumer<String> listener) {
        looks.scheduleWithFixedDelay(
                () -> listener.accept(look()), interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    private String look() {
        try (var connection = database.getConnection()) {
            connection.setNetworkTimeout(Runnable::run, LONGEST_LOOK_MILLIS);
            String underway = String.join("; ", Sql.select(connection, SQL, row -> row.text("format")));
            if (!underway.isEmpty()) {
                log.info("Database migrations are running: {}", underway);
            }
            return underway;
        } catch (SQLException e) {
            // The migration has its own connection, and reports it if that is lost.
            log.info("Could not query the progress of the database migrations: {}", e.getMessage());
            return "";
        }
    }

    /** Blocks until the last look is over. */
    @Override
    public void close() {
        looks.close();
    }
}
