package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Workshop.Job;
import dev.warren.fixtures.LocalPgBouncer;
import dev.warren.fixtures.TestTool;
import dev.warren.internal.connections.ConnectionWatchdog;
import dev.warren.internal.jdbc.Availability;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.internal.jdbc.Migrations;
import dev.warren.internal.support.Waits;
import dev.warren.local.internal.servers.LocalPostgres;
import dev.warren.local.internal.servers.TestFolders;
import dev.warren.local.internal.system.DatabaseRole;
import dev.warren.local.internal.system.Ports;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ServerSocketFactory;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.postgresql.ds.PGSimpleDataSource;
import org.slf4j.LoggerFactory;

/** Pools whose user changes while they run, and roles from which PostgreSQL hides the state of a session. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class DatabaseRolesIT {
    private static final String PASSWORD = "secret";

    /** Longer than the watchdog waits and then probes. */
    private static final String SLOW_STATEMENT = "select pg_sleep(20)";

    private static final AtomicInteger NEXT = new AtomicInteger();
    private static final ListAppender<ILoggingEvent> LOGGED = new ListAppender<>();
    private static LocalPostgres server;

    private final List<AutoCloseable> opened = new CopyOnWriteArrayList<>();

    /** The users {@code NAME_old} and {@code NAME_new} are members of the role {@code NAME}, which owns the database. */
    private record Database(String name) {
        void administer(String sql) throws SQLException {
            try (var superuser = server.connectAsSuperuser(name)) {
                Sql.update(superuser, sql.replace("NAME", name));
            }
        }
    }

    private record Setup(String name, String sql) {}

    private static final Setup UNRELATED = new Setup("the new user may not see the session", "");
    private static final Setup MEMBER = new Setup("the new user is a member of the old", "grant NAME_old to NAME_new");
    private static final Setup READS_STATISTICS =
            new Setup("the new user may see but not end the session", "grant pg_read_all_stats to NAME_new");
    private static final Setup UNTRACKED = new Setup(
            "track_activities is off", "grant NAME_old to NAME_new; alter database NAME set track_activities = off");

    @BeforeAll
    static void start(@TempDir Path folder) {
        server = LocalPostgres.in(folder.resolve("server"), TestFolders.postgresPrograms())
                .start(Ports.anyFree());
        LOGGED.list = new CopyOnWriteArrayList<>();
        LOGGED.start();
        ((Logger) LoggerFactory.getLogger(ConnectionWatchdog.class)).addAppender(LOGGED);
    }

    @AfterAll
    static void stop() {
        ((Logger) LoggerFactory.getLogger(ConnectionWatchdog.class)).detachAppender(LOGGED);
        server.close();
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : opened.reversed()) {
            resource.close();
        }
    }

    @TestFactory
    Stream<DynamicTest> a_slow_statement_continues_after_the_user_has_changed() throws SQLException {
        var cases = new ArrayList<DynamicTest>();
        for (Setup setup : List.of(UNRELATED, MEMBER, READS_STATISTICS, UNTRACKED)) {
            var database = database(setup.sql());
            cases.add(slow(setup.name(), database, server.port(), "", false));
            cases.add(slow(setup.name() + ", in a background job", database, server.port(), "", true));
        }
        cases.add(slow("the old user is dropped", database(""), server.port(), "drop role NAME_old", false));
        return cases.stream();
    }

    @TestFactory
    Stream<DynamicTest> behind_a_pooler_a_slow_statement_continues_after_the_user_has_changed() throws SQLException {
        TestTool.PGBOUNCER.orLeaveOut();
        var cases = new ArrayList<DynamicTest>();
        for (String change : List.of("", "grant NAME_old to NAME_new", "drop role NAME_old")) {
            var database = database("");
            var users = Stream.of("_old", "_new").map(it -> new DatabaseRole(database.name() + it, PASSWORD));
            var pooler = keep(LocalPgBouncer.start(server.port(), users.toList()));
            cases.add(slow("after: " + change, database, pooler.port(), change, false));
        }
        return cases.stream();
    }

    @Test
    void a_background_job_keeps_waiting_for_a_lock_although_its_session_is_hidden() throws Exception {
        var database = database("create table locked (); grant all on locked to NAME");
        var pool = pool(database, server.port());
        try (var holder = server.connectAsSuperuser(database.name())) {
            holder.setAutoCommit(false);
            Sql.update(holder, "lock table locked");
            var result = transact(database.name(), pool, true, connection -> {
                rotate(pool, database);
                return Sql.update(connection, "lock table locked");
            });

            Sql.select(holder, SLOW_STATEMENT, row -> true);
            holder.commit();

            assertThat(outcome(result)).isEqualTo("committed");
        }
    }

    private DynamicTest slow(String name, Database database, int port, String change, boolean isBackground) {
        var pool = pool(database, port);
        var result = transact(name, pool, isBackground, connection -> {
            rotate(pool, database);
            database.administer(change);
            return Sql.select(connection, SLOW_STATEMENT, row -> true);
        });
        return DynamicTest.dynamicTest(name, () -> assertThat(outcome(result)).isEqualTo("committed"));
    }

    @TestFactory
    Stream<DynamicTest> a_silent_connection_is_closed() throws SQLException {
        var member = database(MEMBER.sql());
        var readsStatistics = database(READS_STATISTICS.sql());
        var unrelated = database(UNRELATED.sql());
        var untracked = database(UNTRACKED.sql());
        var setsRole = database("alter role NAME_old set role = NAME");
        var inUrl = database(MEMBER.sql());
        var proxy = proxy();
        var source = new PGSimpleDataSource() {
            volatile String user = inUrl.name() + "_old";

            @Override
            public String getUrl() {
                return url(inUrl, proxy.port()) + "&user=" + user + "&password=" + PASSWORD;
            }
        };
        var changedUrl = transact("in the URL", source, false, connection -> {
            Sql.update(connection, "set local application_name = 'lost'");
            source.user = inUrl.name() + "_new";
            proxy.stall();
            return Sql.select(connection, "select 1", row -> true);
        });
        return Stream.of(
                closed(MEMBER.name(), silent(member, true, false), member, true),
                closed(READS_STATISTICS.name(), silent(readsStatistics, true, false), readsStatistics, false),
                closed(UNRELATED.name() + ", in a background job", silent(unrelated, true, true), unrelated, false),
                closed(UNTRACKED.name() + ", in a background job", silent(untracked, true, true), untracked, true),
                closed("the connections use SET ROLE", silent(setsRole, false, false), setsRole, true),
                closed("the user is part of the URL", changedUrl, inUrl, true));
    }

    private static DynamicTest closed(String name, CompletableFuture<String> result, Database database, boolean ends) {
        return DynamicTest.dynamicTest(name, () -> {
            assertThat(outcome(result)).isEqualTo("08006");
            if (ends) {
                String count = "select count(*) from pg_stat_activity where datname = ? and application_name = 'lost'";
                try (var superuser = server.connectAsSuperuser("postgres")) {
                    await().until(() -> Sql.select(superuser, count, row -> row.number("count"), database.name())
                            .equals(List.of(0L)));
                }
            } else {
                assertThat(warnings(database)).anyMatch(it -> it.contains("pg_signal_backend"));
            }
        });
    }

    @Test
    void a_silent_connection_of_the_application_is_reported_if_its_session_is_hidden() throws Exception {
        var database = database(UNRELATED.sql());
        var result = silent(database, true, false);

        await().untilAsserted(() -> assertThat(warnings(database)).anyMatch(it -> it.contains("pg_read_all_stats")));
        assertThat(result).isNotDone();

        database.administer(READS_STATISTICS.sql());
        assertThat(outcome(result)).isEqualTo("08006");
    }

    @Test
    void one_check_discards_all_read_only_connections_although_they_use_set_role() throws Exception {
        var database = database("alter role NAME_old set role = NAME");
        var pool = pool(database, server.port());
        new Migrations(pool, MigrationsConfiguration.BY_APPLICATION).run();
        try (var a = pool.getConnection();
                var b = pool.getConnection();
                var c = pool.getConnection()) {
            for (Connection connection : List.of(a, b, c)) {
                Sql.update(connection, "set default_transaction_read_only = on");
            }
        }

        Availability.require(Transactions.of(pool));
    }

    @Test
    void tables_outlive_the_user_that_created_them_only_if_it_has_set_a_lasting_role() throws Exception {
        var database = database("alter role NAME_old set role = NAME; alter role NAME_new set role = NAME");
        var shop = keep(new Workshop(pool(database, server.port())));
        shop.start(shop.service().on(Job.class, (job, transaction) -> Workshop.store(transaction, job.name())));
        rotate(shop.database, database);
        database.administer("drop role NAME_old");

        shop.publish(new Job("after"));

        await().untilAsserted(() -> assertThat(shop.done()).containsExactly("after"));

        var without = database("");
        var pool = pool(without, server.port());
        new Migrations(pool, MigrationsConfiguration.BY_APPLICATION).run();
        rotate(pool, without);
        assertThatThrownBy(new Migrations(pool, MigrationsConfiguration.BY_APPLICATION)::run)
                .hasMessageContaining("NOT_THE_OWNER");
    }

    private CompletableFuture<String> silent(Database database, boolean rotates, boolean isBackground) {
        var proxy = proxy();
        var pool = pool(database, proxy.port());
        return transact(database.name(), pool, isBackground, connection -> {
            Sql.update(connection, "set local application_name = 'lost'");
            if (rotates) {
                rotate(pool, database);
            }
            proxy.stall();
            return Sql.select(connection, "select 1", row -> true);
        });
    }

    /** Starts at once, so that all cases wait for the watchdog together. Completes with "committed" or an SQLSTATE. */
    private static CompletableFuture<String> transact(
            String thread, DataSource pool, boolean isBackground, Sql.Work<?> work) {
        return CompletableFuture.supplyAsync(
                () -> {
                    if (isBackground) {
                        Waits.runsBackgroundJob();
                    }
                    try {
                        Sql.transact(pool, work);
                        return "committed";
                    } catch (SQLException e) {
                        return e.getSQLState();
                    }
                },
                task -> Thread.ofPlatform().name(thread).daemon().start(task));
    }

    private static String outcome(CompletableFuture<String> result) {
        await().until(result::isDone);
        return result.join();
    }

    private static Stream<String> warnings(Database database) {
        return LOGGED.list.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .filter(it -> it.contains(" " + database.name() + " "));
    }

    /** New connections get the new user, and those in use finish their work. */
    private static void rotate(HikariDataSource pool, Database database) {
        pool.getHikariConfigMXBean().setUsername(database.name() + "_new");
        pool.getHikariPoolMXBean().softEvictConnections();
    }

    private static Database database(String setup) throws SQLException {
        var database = new Database("roles_" + NEXT.incrementAndGet());
        server.createDatabase(
                database.name(),
                new DatabaseRole(database.name(), PASSWORD),
                new DatabaseRole(database.name() + "_unused", PASSWORD));
        for (String user : List.of("NAME_old", "NAME_new")) {
            database.administer("create role %s login password '%s' in role NAME".formatted(user, PASSWORD));
        }
        database.administer(setup);
        return database;
    }

    private HikariDataSource pool(Database database, int port) {
        var pool = keep(new HikariDataSource());
        pool.setJdbcUrl(url(database, port));
        pool.setUsername(database.name() + "_old");
        pool.setPassword(PASSWORD);
        pool.setMaximumPoolSize(5);
        pool.setMinimumIdle(0);
        return pool;
    }

    private static String url(Database database, int port) {
        return "jdbc:postgresql://127.0.0.1:%s/%s?prepareThreshold=0".formatted(port, database.name());
    }

    private StallingProxy proxy() {
        return keep(new StallingProxy("127.0.0.1", server.port(), ServerSocketFactory.getDefault()));
    }

    private <T extends AutoCloseable> T keep(T resource) {
        opened.add(resource);
        return resource;
    }
}
