package dev.warren.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.internal.jdbc.Migrations.Series;
import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A table that holds many rows is changed while the release before writes to it.
 *
 * <p>With {@code -Dwarren.migrated-rows=3000000 -Dwarren.benchmark=true} on two busy virtual cores, no other
 * transaction waited longer than 0.6 s while a column was added, filled and indexed.
 */
@Tag("slow")
class FullTableIT {

    private static final Logger log = LoggerFactory.getLogger(FullTableIT.class);

    private static final int ROWS = Integer.getInteger("warren.migrated-rows", 100_000);

    private static final int FEW = 1_000;

    /** The number of rows that the migration V003 fills in one transaction. */
    private static final int FILLED_AT_ONCE = 10_000;

    private static final String INDEX_IS_BEING_BUILT = """
            select count(*) > 0 from pg_stat_progress_create_index
            where datname = current_database() and phase = 'waiting for old snapshots'""";

    private static final String INDEX_IS_WHOLE =
            "select indisvalid from pg_index where indexrelid = 'parcels_by_label'::regclass";

    private final TestDatabase tables = Migrated.database();
    private final HikariDataSource ordinary = ordinaryConnections();

    @AfterEach
    void close() {
        ordinary.close();
    }

    @Test
    void it_is_changed_by_instances_that_start_at_once_while_others_write_to_it() throws SQLException {
        parcels(ROWS);
        try (var writer = new Writer(tables);
                var report = inTransaction("set transaction isolation level repeatable read; select now()")) {
            var one = start(migrations("db/parcels"));
            var other = start(migrations("db/parcels"));

            // The open snapshot keeps the migration from ending, so the writer cannot be waiting for its end.
            await().atMost(Await.LIMIT.multipliedBy(1 + ROWS / 1_000_000)).until(() -> isTrue(INDEX_IS_BEING_BUILT));
            writer.awaitProgress();
            report.commit();
            one.join();
            other.join();

            log.info("{} rows: longest wait {} of {} written", ROWS, writer.longestWait(), writer.written());
        }
        assertThat(isTrue("select count(label) >= %s from parcels".formatted(ROWS)))
                .isTrue();
        assertThat(isTrue("select max(n) <= %s from (select count(*) n from parcels group by xmin::text) counted"
                        .formatted(FILLED_AT_ONCE)))
                .as("no transaction locked more than one batch of rows")
                .isTrue();
        assertThat(isTrue(INDEX_IS_WHOLE)).isTrue();
    }

    @Test
    void the_batched_update_fills_rows_with_large_and_sparse_ids() throws SQLException {
        parcels(FEW);
        try (var insert = inTransaction("""
                insert into parcels (id, weight) overriding system value
                values (3000000000, 1), (3000010000, 1), (7000000000000000000, 1)""")) {
            insert.commit();
        }

        migrations("db/parcels").run();

        assertThat(isTrue("select count(label) = %s from parcels".formatted(FEW + 3)))
                .isTrue();
    }

    @Test
    void while_somebody_has_it_for_long_a_change_lets_others_pass_and_is_tried_again() throws SQLException {
        parcels(FEW);
        try (var writer = new Writer(tables)) {
            try (var reader = inTransaction("select from parcels limit 1")) {
                assertThatThrownBy(() -> migrations("db/parcels").run())
                        .isInstanceOf(MigrationsDelayed.class)
                        .hasMessageStartingWith("TABLE_IN_USE: then/V002__add_label_to_parcels.sql could not lock")
                        .hasMessageContaining("within 500ms");
                writer.awaitProgress();
                reader.rollback();
            }
            migrations("db/parcels").run();
        }
    }

    @Test
    void an_instance_waits_for_another_whatever_else_uses_flyway_in_its_jvm() throws SQLException {
        parcels(FEW);
        var impatient = Flyway.configure()
                .dataSource(ordinary)
                .table("somebody_elses_history")
                .lockRetryCount(0)
                .load();
        var first = migrations("db/parcels");
        try (var report = inTransaction("set transaction isolation level repeatable read; select now()")) {
            var one = start(first);
            await().until(() -> first.underway().isPresent());
            var other = start(migrations("db/parcels"));

            await().during(Duration.ofSeconds(3)).until(() -> {
                impatient.info();
                return !other.isDone();
            });

            report.commit();
            one.join();
            other.join();
        }
    }

    @Test
    void a_migration_counts_as_running_although_its_session_is_hidden() throws SQLException {
        parcels(FEW);
        var migrations = migrations("db/parcels");
        try (var report = inTransaction("set transaction isolation level repeatable read; select now()")) {
            var migrating = start(migrations);
            await().until(() ->
                    migrations.underway().filter(it -> it.contains("index")).isPresent());

            var seen = new CopyOnWriteArrayList<String>();
            try (var ofOtherRole = new MigrationProgress(ordinary)) {
                ofOtherRole.tell(Duration.ofMillis(100), seen::add);
                await().until(() -> seen.stream().anyMatch(it -> it.contains(tables.owner())));
            }
            report.commit();
            migrating.join();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"pg_cancel_backend", "pg_terminate_backend"})
    void an_index_that_was_left_half_made_is_made_again(String end) throws SQLException {
        parcels(FEW);
        var ended = migrations("db/parcels");
        try (var report = inTransaction("set transaction isolation level repeatable read; select now()")) {
            var migrating = start(ended);
            await().until(() -> ended.underway()
                    .filter(it -> it.endsWith("waiting for old snapshots"))
                    .isPresent());
            execute("select %s(pid) from pg_stat_activity where query like 'create index%%'".formatted(end));

            assertThatThrownBy(migrating::join).isInstanceOf(CompletionException.class);
            report.commit();
        }
        assertThat(isTrue(INDEX_IS_WHOLE)).isFalse();

        migrations("db/parcels").run();

        assertThat(isTrue(INDEX_IS_WHOLE)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "statement_timeout",
                "lock_timeout",
                "idle_in_transaction_session_timeout",
                "idle_session_timeout"
            })
    void changes_may_take_hours_whatever_the_service_and_the_role_are_allowed(String limit) throws SQLException {
        execute("alter role %s set %s = '20s'".formatted(tables.owner(), limit));

        try (var patient = MigrationConnections.ownPool(
                                ordinary,
                                new MigrationsConfiguration(tables.owner(), tables.password(), true, false, true, null))
                        .orElseThrow();
                var connection = MigrationSessions.of(patient).getConnection();
                var statement = connection.createStatement();
                var setting = statement.executeQuery("show " + limit)) {
            setting.next();
            assertThat(setting.getString(1)).isEqualTo("0");
            assertThat(connection.getNetworkTimeout()).isZero();
        }
    }

    private void parcels(int rows) throws SQLException {
        migrations("db/parcels/first").run();
        execute("insert into parcels (weight) select n %% 1000 from generate_series(1, %s) n".formatted(rows));
    }

    private static CompletableFuture<Void> start(Migrations migrations) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        migrations.run();
                    } catch (SQLException e) {
                        throw new IllegalStateException(e);
                    }
                },
                Thread::startVirtualThread);
    }

    private Migrations migrations(String folder) {
        return new Migrations(
                ordinary,
                new MigrationsConfiguration(tables.owner(), tables.password(), true, false, true, null),
                List.of(
                        new Series("classpath:db/messaging", "messaging_schema_history"),
                        new Series("classpath:" + folder, "parcels_schema_history")),
                Duration.ofSeconds(1));
    }

    /** As a service has them. */
    private HikariDataSource ordinaryConnections() {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(tables.jdbcUrl());
        pool.setUsername(tables.user());
        pool.setPassword(tables.password());
        pool.setMaximumPoolSize(2);
        pool.setInitializationFailTimeout(-1);
        pool.addDataSourceProperty(
                "options", "-c statement_timeout=30s -c idle_in_transaction_session_timeout=30s -c lock_timeout=10s");
        pool.addDataSourceProperty("socketTimeout", "35");
        return pool;
    }

    private Connection owners() throws SQLException {
        return DriverManager.getConnection(tables.jdbcUrl(), tables.owner(), tables.password());
    }

    /** Whose transaction has begun with that, for the caller to end. */
    private Connection inTransaction(String sql) throws SQLException {
        var connection = owners();
        connection.setAutoCommit(false);
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
        return connection;
    }

    private void execute(String sql) throws SQLException {
        try (var connection = owners();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private boolean isTrue(String question) throws SQLException {
        try (var connection = owners();
                var statement = connection.createStatement()) {
            var answer = statement.executeQuery(question);
            return answer.next() && answer.getBoolean(1);
        }
    }
}
