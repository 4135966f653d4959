package dev.warren.internal.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.fixtures.DatabaseTemplate;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.local.TestDatabase;

/** Creates databases that are migrated already. A test of migrations uses {@link TestDatabase#fresh} instead. */
public final class Migrated {

    /** Otherwise a service would take the age of the template for an outage. */
    private static final String AS_IF_JUST_MIGRATED = "update publishing set last_at = now()";

    private static final DatabaseTemplate WARREN = template(false);
    private static final DatabaseTemplate WITH_TALLIES = template(true);

    private Migrated() {}

    /** Returns a new database with Warren's tables. */
    public static TestDatabase database() {
        return WARREN.copy();
    }

    /** Returns the owner's pool of a new database with Warren's tables. It opens only the connections that are used. */
    public static HikariDataSource pool() {
        var pool = (HikariDataSource) database().pool();
        pool.setMinimumIdle(1);
        return pool;
    }

    /** Returns a new database with Warren's tables and those of {@code db/migration}. */
    public static TestDatabase withTallies() {
        return WITH_TALLIES.copy();
    }

    private static DatabaseTemplate template(boolean applicationScripts) {
        var settings = new MigrationsConfiguration(null, null, false, false, applicationScripts, null);
        return new DatabaseTemplate(
                database -> {
                    try (var pool = (HikariDataSource) database.pool()) {
                        new Migrations(pool, settings).run();
                    }
                },
                AS_IF_JUST_MIGRATED);
    }
}
