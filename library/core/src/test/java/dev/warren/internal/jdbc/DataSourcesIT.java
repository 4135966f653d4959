package dev.warren.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.fixtures.LocalPgBouncer;
import dev.warren.internal.connections.Forwarding;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.internal.jdbc.Migrations.Series;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Migrations work with any data source and behind PgBouncer, and leave sessions as they found them. */
@Tag("slow")
class DataSourcesIT {

    /** Takes longer than the time-out of the role, and then builds an index outside of a transaction. */
    private static final List<Series> SLOW_SCRIPTS = List.of(
            new Series("classpath:db/messaging", "messaging_schema_history"),
            new Series("classpath:db/slow", "slow_schema_history"));

    private static final String SESSION_STATE = """
            select concat_ws(', ', current_setting('statement_timeout'), current_setting('search_path'),
                current_setting('role'), (select count(*) from pg_prepared_statements where name <> ''),
                (select count(*) from pg_locks where locktype = 'advisory' and pid = pg_backend_pid())) as state""";

    private static final String UNTOUCHED = "1s, \"$user\", public, none, 0, 0";

    private final TestDatabase fresh = TestDatabase.fresh();
    private final DataSource owner = plain(fresh.jdbcUrl(), fresh.owner());

    @AutoClose
    private final HikariDataSource pool = new HikariDataSource();

    @ParameterizedTest(name = "by class name: {0}")
    @ValueSource(booleans = {true, false})
    void a_hikari_pool_without_a_url_migrates_as_the_owner(boolean byClassName) throws SQLException {
        if (byClassName) {
            pool.setDataSourceClassName(PGSimpleDataSource.class.getName());
            pool.addDataSourceProperty("url", fresh.jdbcUrl());
            pool.setUsername(fresh.user());
            pool.setPassword(fresh.password());
        } else {
            pool.setDataSource(plain(fresh.jdbcUrl(), fresh.user()));
        }
        pool.setMaximumPoolSize(1);

        new Migrations(pool, asOwner(null)).run();

        assertThat(select(pool, "select tableowner from pg_tables where tablename = 'inbox'"))
                .isEqualTo(fresh.owner());
    }

    @Test
    void another_kind_of_pool_gets_its_connections_back_with_their_time_outs() throws SQLException {
        limitTheOwner();
        pool.setDataSource(plain(fresh.jdbcUrl() + "?prepareThreshold=0", fresh.owner()));
        pool.setMaximumPoolSize(2);

        slowMigrations(disguised(pool)).run();

        assertThat(statesOfSessions(pool, 2)).containsOnly(UNTOUCHED);
    }

    @Test
    void a_pool_that_cannot_log_in_as_the_owner_needs_a_url() throws SQLException {
        pool.setDataSource(plain(fresh.jdbcUrl(), fresh.user()));
        pool.setMaximumPoolSize(1);

        assertThatThrownBy(() -> new Migrations(disguised(pool), asOwner(null)).run())
                .hasMessageStartingWith("NO_MIGRATIONS_URL")
                .hasMessageEndingWith("set messaging.migrations.url");
        new Migrations(disguised(pool), asOwner(fresh.jdbcUrl())).run();
    }

    @Test
    void instances_that_migrate_through_pgbouncer_at_once_leave_nothing_in_its_sessions() throws Exception {
        limitTheOwner();
        try (var pooler = LocalPgBouncer.inFrontOf(fresh);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var pooled = plain(pooler.jdbcUrl(fresh.name()), fresh.owner());
            // With several sessions, consecutive statements of one client run in different ones.
            statesOfSessions(pooled, 6);
            Callable<Object> start = () -> {
                slowMigrations(pooled).run();
                return Sql.transact(pooled, it -> Sql.selectBytes(it, "select ''::bytea", 1, row -> true));
            };

            for (var started : threads.invokeAll(List.of(start, start))) {
                started.get();
            }
            start.call();

            assertThat(select(owner, "select count(*) from slow_schema_history where type = 'SQL' and success"))
                    .isEqualTo("2");
            assertThat(statesOfSessions(pooled, 10)).containsOnly(UNTOUCHED);
        }
    }

    @Test
    void a_url_that_is_not_for_jdbc_is_refused_without_its_password() {
        assertThatThrownBy(() -> asOwner("postgres://ann:secret@db/shop"))
                .hasMessageStartingWith("messaging.migrations.url must be a JDBC URL")
                .hasMessageEndingWith("began with 'postgres'");
    }

    private void limitTheOwner() throws SQLException {
        Sql.transact(owner, it -> Sql.update(it, """
                alter role current_user set statement_timeout = '1s';
                alter role current_user set idle_in_transaction_session_timeout = '1s'"""));
    }

    private static Migrations slowMigrations(DataSource database) {
        return new Migrations(database, MigrationsConfiguration.BY_APPLICATION, SLOW_SCRIPTS, Duration.ofMinutes(1));
    }

    private MigrationsConfiguration asOwner(String url) {
        return new MigrationsConfiguration(fresh.owner(), fresh.password(), true, false, true, url);
    }

    /** Holds that many transactions open at once, so that each is in another session. */
    private static List<String> statesOfSessions(DataSource database, int sessions) throws SQLException {
        if (sessions == 0) {
            return new ArrayList<>();
        }
        return Sql.transact(database, transaction -> {
            Sql.update(transaction, "set local idle_in_transaction_session_timeout = 0");
            var states = statesOfSessions(database, sessions - 1);
            states.addAll(Sql.select(transaction, SESSION_STATE, row -> row.text("state")));
            return states;
        });
    }

    private static DataSource disguised(DataSource database) {
        return Forwarding.to(
                database, DataSource.class, call -> call.name().equals("isWrapperFor") ? false : call.proceed());
    }

    private DataSource plain(String url, String role) {
        var source = new PGSimpleDataSource();
        source.setUrl(url);
        source.setUser(role);
        source.setPassword(fresh.password());
        return source;
    }

    private static String select(DataSource database, String sql) throws SQLException {
        return Sql.select(database, sql, row -> row.columns().getString(1)).getFirst();
    }
}
