package dev.warren;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.internal.jdbc.Migrated;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;

/**
 * A settable clock for a whole service, which takes its time from the database. A busy service notices a change within
 * a second, and an idle one within 30 seconds. {@code now()} keeps the real time.
 */
final class DatabaseTime {

    /** These hide PostgreSQL's own functions, because its schema comes last in the search path. */
    private static final String FUNCTIONS = """
            create table clock_offset as select interval '0' as ahead;
            create function clock_timestamp() returns timestamptz language sql
                as 'select pg_catalog.clock_timestamp() + ahead from public.clock_offset';
            create function statement_timestamp() returns timestamptz language sql stable
                as 'select pg_catalog.statement_timestamp() + ahead from public.clock_offset'""";

    private DatabaseTime() {}

    /** Returns the pool of a new database whose clock can be set. It starts at the real time. */
    static HikariDataSource settable() throws SQLException {
        var pool = Migrated.pool();
        pool.setConnectionInitSql("set search_path = public, pg_catalog");
        Sql.transact(pool, it -> Sql.update(it, FUNCTIONS));
        return pool;
    }

    /** Returns the statement that sets the clock this far ahead of the real time. */
    static String aheadBy(Duration offset) {
        return "update clock_offset set ahead = '%s'".formatted(offset);
    }
}
