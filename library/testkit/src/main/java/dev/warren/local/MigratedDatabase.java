package dev.warren.local;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A new database with the tables of the service whose migrations are on the class path, for the user who reads and writes them. As an extension
 * of a test class it is empty before each test.
 */
public final class MigratedDatabase extends HikariDataSource implements BeforeEachCallback, AfterAllCallback {

    private static final String EMPTY = """
            do $$ declare it text; begin
                for it in select tablename from pg_tables where schemaname = 'public' and tablename not like 'flyway%' loop
                    execute format('truncate %I cascade', it);
                end loop;
            end $$""";

    private static final DatabaseTemplate TEMPLATE = new DatabaseTemplate(MigratedDatabase::migrate);

    private final TestDatabase database = create();

    public MigratedDatabase() {
        setJdbcUrl(database.jdbcUrl());
        setUsername(database.user());
        setPassword(database.password());
        setMinimumIdle(0);
    }

    /** A copy gets the default privileges, and the migrations of other projects may set their own. */
    private static TestDatabase create() {
        if (System.getenv(BuildPostgres.VARIABLE) != null) {
            return TEMPLATE.copy();
        }
        TestDatabase database = TestDatabase.fresh();
        migrate(database);
        return database;
    }

    private static void migrate(TestDatabase database) {
        Flyway.configure()
                // An index that is made concurrently would wait for ever for the transaction that holds the lock.
                .configuration(Map.of("flyway.postgresql.transactional.lock", "false"))
                .dataSource(database.jdbcUrl(), database.owner(), database.password())
                .locations("classpath:db/migration")
                .load()
                .migrate();
    }

    @Override
    public void beforeEach(ExtensionContext test) throws SQLException {
        executeAsOwner(EMPTY);
    }

    /** For what the user may not do. */
    public void executeAsOwner(String sql) throws SQLException {
        try (var owner = DriverManager.getConnection(database.jdbcUrl(), database.owner(), database.password());
                var statement = owner.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void afterAll(ExtensionContext tests) {
        close();
    }
}
