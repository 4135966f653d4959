package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Workshop.Job;
import dev.warren.fixtures.LocalPgBouncer;
import dev.warren.fixtures.TestTool;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ServerSocketFactory;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Database connections that stop carrying data, on pools that have no timeout. The server keeps their sessions. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class SilentDatabaseIT {
    /** Longer than the watchdog waits and then probes. */
    private static final String SLOW_STATEMENT = "select pg_sleep(26)";

    enum Pool {
        HIKARI,
        HIKARI_WITH_TRANSACTION_MANAGER,
        TOMCAT,
        TOMCAT_THAT_VALIDATES
    }

    @ParameterizedTest
    @EnumSource
    void a_handler_and_the_outbox_resume_although_the_lost_session_holds_the_inbox_row(Pool kind) throws Exception {
        var shop = new Workshop();
        var direct = URI.create(shop.database.getJdbcUrl().substring("jdbc:".length()));
        var proxy = new StallingProxy(direct.getHost(), direct.getPort(), ServerSocketFactory.getDefault());
        String url = shop.database.getJdbcUrl().replace(":" + direct.getPort() + "/", ":" + proxy.port() + "/");
        DataSource pool = pool(kind, url, shop.database);
        try (AutoCloseable closed = pool instanceof AutoCloseable it
                        ? it
                        : () -> tomcat(pool).close();
                proxy;
                shop) {
            var isFirst = new AtomicBoolean(true);
            var stalled = new CountDownLatch(1);
            var service = shop.service().database(pool).on(Job.class, (job, transaction) -> {
                if (isFirst.getAndSet(false)) {
                    proxy.stall();
                    stalled.countDown();
                }
                Workshop.store(transaction, job.name());
            });
            if (kind == Pool.HIKARI_WITH_TRANSACTION_MANAGER) {
                service.transactions(managerOf(pool));
            }
            Warren warren = shop.start(service);
            fill(pool);

            shop.publish(new Job("caught"));
            Workshop.pass(stalled);
            Sql.transact(shop.database, it -> warren.publishAt(Instant.now().plusSeconds(5), it, new Job("later")));

            await().untilAsserted(() -> assertThat(shop.done()).containsExactlyInAnyOrder("caught", "later"));
            await().untilAsserted(() ->
                    assertThat(shop.texts("select id from outbox")).isEmpty());
            await().until(warren::isReady);
            assertThat(shop.meters.get("warren.messages.retried").counter().count())
                    .as("attempts that were counted")
                    .isZero();
        }
    }

    @Test
    void slow_statements_and_waits_for_locks_are_not_ended_even_without_a_free_connection() throws Exception {
        try (var shop = new Workshop();
                var single = hikari(shop.database.getJdbcUrl(), shop.database)) {
            single.setMaximumPoolSize(1);
            var calls = new AtomicInteger();
            var locked = new CountDownLatch(1);
            shop.start(shop.service().on(Job.class, (job, transaction) -> {
                calls.incrementAndGet();
                Sql.update(transaction.connection(), "lock table outbox");
                locked.countDown();
                Sql.select(transaction.connection(), SLOW_STATEMENT, row -> true);
                Workshop.store(transaction, job.name());
            }));
            shop.publish(new Job("slow"));
            Workshop.pass(locked);

            assertThat(Sql.select(single, SLOW_STATEMENT, row -> true)).hasSize(1);

            await().untilAsserted(() -> assertThat(shop.done()).containsExactly("slow"));
            assertThat(calls).hasValue(1);
        }
    }

    @Test
    void behind_a_pooler_a_slow_statement_is_not_ended_although_its_process_id_is_unknown() throws Exception {
        TestTool.PGBOUNCER.orLeaveOut();
        var database = TestDatabase.fresh();
        try (var pooler = LocalPgBouncer.inFrontOf(database);
                var direct = (HikariDataSource) database.pool();
                var pool = hikari(pooler.jdbcUrl(database.name()), direct)) {
            assertThat(Sql.select(pool, SLOW_STATEMENT, row -> true)).hasSize(1);
        }
    }

    private static DataSource pool(Pool kind, String url, HikariDataSource like) {
        if (kind == Pool.HIKARI || kind == Pool.HIKARI_WITH_TRANSACTION_MANAGER) {
            return hikari(url, like);
        }
        var pool = new org.apache.tomcat.jdbc.pool.DataSource();
        pool.setDriverClassName("org.postgresql.Driver");
        pool.setUrl(url);
        pool.setUsername(like.getUsername());
        pool.setPassword(like.getPassword());
        pool.setInitialSize(1);
        pool.setMaxActive(6);
        if (kind == Pool.TOMCAT_THAT_VALIDATES) {
            pool.setTestOnBorrow(true);
            pool.setValidationQuery("select 1");
            pool.setValidationInterval(0);
        }
        return pool;
    }

    private static org.apache.tomcat.jdbc.pool.DataSource tomcat(DataSource pool) {
        return (org.apache.tomcat.jdbc.pool.DataSource) pool;
    }

    private static HikariDataSource hikari(String url, HikariDataSource like) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setUsername(like.getUsername());
        pool.setPassword(like.getPassword());
        pool.setMaximumPoolSize(6);
        return pool;
    }

    /** Leaves idle connections in the pool, which become half open as well. */
    private static void fill(DataSource pool) throws SQLException {
        // Not through Warren, which would then know these connections.
        try (var a = pool.getConnection();
                var b = pool.getConnection();
                var c = pool.getConnection();
                var d = pool.getConnection()) {
            assertThat(a.isClosed() || b.isClosed() || c.isClosed() || d.isClosed())
                    .isFalse();
        }
        // HikariCP fills itself in the background, and never recovers from a login that stalls: see StalledLoginIT.
        if (pool instanceof HikariDataSource hikari) {
            await().until(() -> hikari.getHikariPoolMXBean().getTotalConnections() == hikari.getMaximumPoolSize());
        }
    }

    private static Transactions managerOf(DataSource pool) {
        return work -> {
            try (Connection connection = pool.getConnection()) {
                connection.setAutoCommit(false);
                work.in(connection);
                connection.commit();
            }
        };
    }
}
