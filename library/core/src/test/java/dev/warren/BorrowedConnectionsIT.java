package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.local.Await;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.tomcat.jdbc.pool.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tomcat's pool resets nothing when a connection returns, so it shows whatever Warren leaves behind. */
class BorrowedConnectionsIT {
    private static final int JOBS = 30;

    private final Workshop workshop = new Workshop();
    private final DataSource pool = new DataSource();

    BorrowedConnectionsIT() throws SQLException {
        pool.setDriverClassName("org.postgresql.Driver");
        pool.setUrl(workshop.database.getJdbcUrl());
        pool.setUsername(workshop.database.getUsername());
        pool.setPassword(workshop.database.getPassword());
        pool.setInitialSize(1);
        workshop.execute("create schema tenant; create table tenant.done (position serial, name text unique)");
    }

    @AfterEach
    void stop() throws InterruptedException {
        workshop.close();
        pool.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_connection_returns_as_it_was_after_a_commit_and_after_any_throwable(boolean autoCommit) throws Exception {
        pool.setDefaultAutoCommit(autoCommit);
        pool.setMaxActive(1);
        List<Object> before = state();

        Sql.transact(pool, BorrowedConnectionsIT::changeEverything);
        assertThat(state()).isEqualTo(before);

        for (Throwable failure : List.of(new IOException(), new AssertionError(), new SQLException())) {
            assertThatThrownBy(() -> Sql.transact(pool, transaction -> {
                        changeEverything(transaction);
                        transaction.commit();
                        transaction.setReadOnly(false);
                        Sql.update(transaction, "insert into public.done (name) values ('failed')");
                        Workshop.<RuntimeException>throwUndeclared(failure);
                        return true;
                    }))
                    .isSameAs(failure);
            assertThat(state()).isEqualTo(before);
        }

        Sql.select(pool, "select 1", row -> true);
        assertThat(workshop.texts("select query from pg_stat_activity where usename = current_user"
                        + " and state = 'idle in transaction'"))
                .isEmpty();
        Sql.transact(pool, transaction -> true);
        assertThat(workshop.done()).isEmpty();
    }

    @Test
    void work_that_closes_its_connection_leaves_no_open_transaction_in_the_pool() throws Exception {
        pool.setMaxActive(1);
        List<Object> before = state();

        assertThatThrownBy(() -> Sql.transact(pool, transaction -> {
                    try (transaction) {
                        return Sql.update(transaction, "insert into done (name) values ('closed')");
                    }
                }))
                .isInstanceOf(SQLException.class);

        assertThat(state()).isEqualTo(before);
        assertThat(workshop.done()).isEmpty();
    }

    private static boolean changeEverything(Connection connection) throws SQLException {
        connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        connection.setReadOnly(true);
        connection.setNetworkTimeout(Runnable::run, 123_000);
        connection.setSchema("tenant");
        return true;
    }

    private List<Object> state() throws SQLException {
        try (Connection connection = pool.getConnection()) {
            List<Object> state = List.of(
                    connection.getAutoCommit(),
                    connection.getTransactionIsolation(),
                    connection.isReadOnly(),
                    connection.getNetworkTimeout(),
                    Sql.select(connection, "show search_path", row -> row.text("search_path")));
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
            return state;
        }
    }

    @Test
    void a_handler_that_sets_the_schema_affects_no_other_message() throws Exception {
        handleBacklog((job, transaction) -> {
            assertThat(transaction.connection().getSchema()).isEqualTo("public");
            transaction.connection().setSchema("tenant");
            Workshop.store(transaction, job.name());
        });

        assertThat(workshop.texts("select name from tenant.done")).hasSize(JOBS);
    }

    @Test
    void a_handler_that_changes_the_search_path_by_sql_gets_no_dead_letter() throws Exception {
        // Warren aborts such a connection, and Tomcat's pool would hand it out again.
        pool.setTestOnBorrow(true);
        pool.setValidationInterval(0);
        handleBacklog((job, transaction) -> {
            Workshop.store(transaction, job.name());
            if (job.name().endsWith("5")) {
                Sql.update(transaction.connection(), "set search_path = tenant");
            }
        });

        assertThat(workshop.done()).hasSize(JOBS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"autosave=always;cleanupSavepoints=true", "autosave=conservative", "preferQueryMode=simple"})
    void the_options_of_the_driver_change_no_result(String options) throws Exception {
        pool.setConnectionProperties(options);

        handleBacklog((job, transaction) -> Workshop.store(transaction, job.name()));

        assertThat(workshop.done()).hasSize(JOBS);
    }

    @Test
    void a_failure_that_is_reported_after_the_commit_makes_no_dead_letter() throws Exception {
        var handled = new ThreadLocal<Boolean>();
        var service = workshop.service().transactions(work -> {
            handled.set(false);
            Sql.transact(pool, work);
            if (handled.get()) {
                throw new IllegalStateException("A callback of the transaction manager failed after the commit");
            }
        });

        handleBacklog(service, (job, transaction) -> {
            Workshop.store(transaction, job.name());
            handled.set(true);
        });

        assertThat(workshop.done()).hasSize(JOBS);
    }

    private void handleBacklog(Warren.Handler<Job> handler) throws Exception {
        handleBacklog(workshop.service(), handler);
    }

    /** With a backlog, each commit may be sent together with the next message's first statement. */
    private void handleBacklog(WarrenBuilder service, Warren.Handler<Job> handler) throws Exception {
        var waiting = new CountDownLatch(1);
        var gate = new CountDownLatch(1);
        Warren warren = workshop.start(service.database(pool)
                .retries(Job.class, Retries.NONE)
                .on(Job.class, handler)
                .on(Note.class, (note, transaction) -> {
                    waiting.countDown();
                    Workshop.pass(gate);
                }));
        workshop.publish(new Note("gate"));
        waiting.await();
        workshop.publish(Workshop.jobs(JOBS));
        await().until(() -> workshop.texts("select id from outbox").isEmpty());
        gate.countDown();

        await().ignoreExceptions().untilAsserted(() -> warren.awaitIdle(Await.LIMIT));
        assertThat(workshop.texts("select reason from dead_letters")).isEmpty();
    }
}
