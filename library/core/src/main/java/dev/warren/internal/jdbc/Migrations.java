package dev.warren.internal.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.internal.connections.BorrowedConnection;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.output.MigrateResult;
import org.jspecify.annotations.Nullable;

/**
 * Migrates Warren's tables and then the service's, each with its own history. It uses the owner's role, or else the
 * application's, on connections that exist only for the migration, which may take hours. Other instances use the tables
 * meanwhile.
 */
public final class Migrations {

    /** Scripts, and the table that records which of them have run. */
    record Series(String location, String history) {}

    private static final Series OF_THE_RUNTIME = new Series("classpath:db/messaging", "messaging_schema_history");
    private static final Series OF_THE_SERVICE = new Series("classpath:db/migration", "service_schema_history");

    private static final Duration PROGRESS_TOLD = Duration.ofSeconds(15);

    private static final String INSUFFICIENT_PRIVILEGE = "42501";
    private static final String LOCK_NOT_AVAILABLE = "55P03";

    private static final String DUPLICATE_TABLE = "42P07";

    /** Follows the migrations of new tables, which no service of an earlier release can be using. */
    private static final String ADMIT_NO_GUESTS = "delete from /*warren.*/warren_services where name = '*'";

    private final DataSource database;
    private final MigrationsConfiguration settings;
    private final List<Series> series;
    private final Duration progressTold;
    private volatile String underway = "";
    private @Nullable String service;
    private Sql.@Nullable Work<List<String>> firstCheck;

    /** @param database the connections of the application's role */
    public Migrations(DataSource database, MigrationsConfiguration settings) {
        this(
                database,
                settings,
                settings.applicationScripts() ? List.of(OF_THE_RUNTIME, OF_THE_SERVICE) : List.of(OF_THE_RUNTIME),
                PROGRESS_TOLD);
    }

    Migrations(DataSource database, MigrationsConfiguration settings, List<Series> series, Duration progressTold) {
        this.database = database;
        this.settings = settings;
        this.series = series;
        this.progressTold = progressTold;
    }

    /** Makes {@link #run} refuse new tables if this service has its tables in another schema. */
    public Migrations of(String name) {
        service = name;
        return this;
    }

    /** Makes {@link #run} refuse, before it changes anything, if this check returns a problem. Each is one line. */
    public void checkFirst(Sql.Work<List<String>> problems) {
        firstCheck = problems;
    }

    /**
     * Blocks until the tables are up to date and the application's role is found to fit them. Several processes at once take turns. What was
     * ended half-way is taken up again by the next call, of whatever process.
     *
     * @throws MigrationsRefused {@code NOT_THE_OWNER}, {@code TABLES_WITHHELD}, {@code MORE_THAN_DML}: roles have to be changed first
     * @throws MigrationsRefused {@code UPGRADE_REFUSED}: the result of {@link #checkFirst}
     * @throws UnsupportedDatabaseException {@code NOT_POSTGRESQL}
     * @throws NameClashException {@code TABLE_NAME_IN_USE}, {@code TABLES_IN_ANOTHER_SCHEMA}
     * @throws MigrationsDelayed {@code TABLE_IN_USE}: to be called again
     * @throws RuntimeException Flyway's own and the pool's, when the database cannot be reached or a migration fails
     */
    public void run() throws SQLException {
        checkDatabase();
        List<String> problems = firstCheck == null ? List.of() : Sql.transact(database, firstCheck);
        if (!problems.isEmpty()) {
            throw new MigrationsRefused("UPGRADE_REFUSED: " + String.join(" ", problems));
        }
        var ownPool = MigrationConnections.ownPool(database, settings);
        if (ownPool.isEmpty()) {
            // Reporting the progress would take a third connection from the application's pool.
            migrateInTurn(MigrationSessions.of(MigrationConnections.borrowed(database, settings)));
        } else if (!isKnownToBeComplete()) {
            migrateWithProgress(ownPool.get());
        }
        checkApplicationRole();
    }

    /** A separate login is always tried, so that a wrong one shows before an upgrade needs it. */
    private boolean isKnownToBeComplete() throws SQLException {
        if (!series.equals(List.of(OF_THE_RUNTIME)) || settings.username() != null || settings.url() != null) {
            return false;
        }
        try (var borrowed = BorrowedConnection.forReading(database)) {
            return CompleteHistories.contains(borrowed.connection(), Schema.of(database));
        }
    }

    /** @throws MigrationsRefused {@code TABLES_WITHHELD}, {@code MORE_THAN_DML} */
    public void checkApplicationRole() throws SQLException {
        try (var borrowed = BorrowedConnection.forReading(database)) {
            ApplicationRole.of(borrowed.connection(), series.contains(OF_THE_SERVICE))
                    .check(settings.byOwnerOnly());
        }
    }

    /** Runs a transaction on a connection that is opened as those of the migrations are. */
    public <T> T asMigrationRole(Sql.Work<T> work) throws SQLException {
        try (var ownPool = MigrationConnections.ownPool(database, settings).orElse(null)) {
            return Sql.transact(ownPool != null ? ownPool : MigrationConnections.borrowed(database, settings), work);
        }
    }

    private void checkDatabase() throws SQLException {
        try (var borrowed = BorrowedConnection.forReading(database)) {
            var connection = borrowed.connection();
            String product = connection.getMetaData().getDatabaseProductName();
            if (!"PostgreSQL".equals(product)) {
                throw new UnsupportedDatabaseException(product);
            }
            SchemaCheck.requireFreeNames(connection, Schema.of(database));
            if (service != null) {
                SchemaCheck.requireNoOtherTables(connection, Schema.of(database), service);
            }
        }
    }

    private void migrateWithProgress(HikariDataSource pool) throws SQLException {
        try (pool;
                var progress = new MigrationProgress(pool)) {
            progress.tell(progressTold, it -> underway = it);
            migrateInTurn(MigrationSessions.of(pool));
        } finally {
            underway = "";
        }
    }

    private void migrateInTurn(DataSource as) throws SQLException {
        var turn = MigrationLock.await(as);
        try {
            for (Series scripts : series) {
                if (scripts.equals(OF_THE_RUNTIME)) {
                    migrateRuntime(as);
                } else {
                    migrate(as, scripts);
                }
            }
        } finally {
            turn.end();
        }
    }

    private void migrateRuntime(DataSource as) throws SQLException {
        var history = new EmptiedHistory(Schema.of(database));
        Sql.transact(as, history::restore);
        var applied = migrate(as, OF_THE_RUNTIME).migrations.stream()
                .map(it -> Integer.valueOf(it.version))
                .toList();
        if (applied.contains(1)) {
            Sql.transact(as, it -> Sql.update(it, Schema.of(database).resolve(ADMIT_NO_GUESTS)));
        }
        if (applied.isEmpty()) {
            Sql.transact(as, it -> CompleteHistories.add(it, Schema.of(database)));
        } else {
            Sql.transact(as, it -> history.remember(it, applied.getLast()));
        }
    }

    /** What has been migrating for a while, here or in an instance that this one waits for, and how far it is; empty if nothing has. */
    public Optional<String> underway() {
        return Optional.of(underway).filter(it -> !it.isEmpty());
    }

    private MigrateResult migrate(DataSource as, Series scripts) {
        var locks = new ShortLocks();
        String schema = scripts.equals(OF_THE_RUNTIME) ? Schema.of(database).name() : null;
        try {
            Flyway flyway = Flyway.configure()
                    .defaultSchema(schema)
                    .dataSource(as)
                    .locations(scripts.location())
                    .table(scripts.history())
                    .baselineOnMigrate(true)
                    .baselineVersion("0")
                    // A transaction that is open while others migrate would keep "create index concurrently" waiting
                    // for good. With the
                    // session's lock Flyway also migrates on the connection that holds it: no second one begins before
                    // the first has ended.
                    .configuration(Map.of("flyway.postgresql.transactional.lock", "false"))
                    .lockRetryCount(-1)
                    .callbacks(locks.callback(), MigrationRepair.callback(), inSchema(schema))
                    .load();
            return FlywayLog.migrate(flyway);
        } catch (RuntimeException e) {
            throw refusal(e, LOCK_NOT_AVAILABLE)
                    .<RuntimeException>map(it -> locks.delay())
                    .or(() -> refusal(e, INSUFFICIENT_PRIVILEGE).map(it -> notTheOwner(it, scripts)))
                    .or(() -> refusal(e, DUPLICATE_TABLE)
                            .filter(it -> scripts.equals(OF_THE_RUNTIME))
                            .map(it -> new NameClashException(Failures.reason(it))))
                    .orElse(e);
        }
    }

    /** Behind a pooler, Flyway cannot set the search path for the session. */
    private static Callback inSchema(@Nullable String schema) {
        return FlywayCallbacks.on(schema == null ? Set.of() : Set.of(Event.BEFORE_EACH_MIGRATE), (event, context) -> {
            try {
                Sql.select(
                        context.getConnection(),
                        "select set_config('search_path', quote_ident(?), true)",
                        row -> true,
                        schema);
            } catch (SQLException e) {
                throw new IllegalStateException("Could not set search_path for the migration", e);
            }
        });
    }

    private RuntimeException notTheOwner(SQLException refusal, Series scripts) {
        String byAdministrator =
                " If an administrator owns Warren's tables, have them apply the output of dev.warren.Tables VERSION,"
                        + " with the highest version in messaging_schema_history or 0, and grant this role access."
                        + " Otherwise Warren must migrate them.";
        String role = settings.username() == null
                ? "the role of datasources.default"
                : "role " + settings.username() + " (messaging.migrations.username)";
        return new MigrationsRefused(("NOT_THE_OWNER: %s is not allowed to run the migrations (%s)."
                        + (scripts.equals(OF_THE_RUNTIME) ? byAdministrator : "")
                        + " Set messaging.migrations.username and messaging.migrations.password to the credentials"
                        + " of the database owner")
                .formatted(
                        role,
                        String.valueOf(refusal.getMessage()).lines().findFirst().orElse("")));
    }

    private static Optional<SQLException> refusal(Throwable e, String state) {
        return Failures.causes(e).stream()
                .filter(SQLException.class::isInstance)
                .map(SQLException.class::cast)
                .filter(it -> state.equals(it.getSQLState()))
                .findFirst();
    }
}
