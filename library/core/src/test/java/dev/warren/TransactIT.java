package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.fixtures.RecordingDriver;
import dev.warren.internal.publish.Publisher;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.database.Sql;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Transactions that Warren commits itself. The outbox's sweep is too late to deliver any of these events. */
class TransactIT {

    private static final TestDatabase DATABASE = TestDatabase.fresh();
    private static final HikariDataSource POOL = (HikariDataSource) DATABASE.pool();
    private static final TestVhost VHOST = TestBroker.freshVhost();
    private static final List<String> RECEIVED = new CopyOnWriteArrayList<>();

    private static Warren warren;

    private long checksBefore;

    @Event("library.lent.v1")
    record Lent(String book) {}

    @BeforeAll
    static void start() throws InterruptedException {
        POOL.setDriverClassName(RecordingDriver.class.getName());
        warren = Warren.service("library")
                .database(POOL)
                .broker(VHOST.amqpUri().toString())
                .meterRegistry(new SimpleMeterRegistry())
                .set("messaging.outbox.claim-age", Duration.ofMinutes(10))
                .publishes(Lent.class)
                .on(Lent.class, (lent, transaction) -> RECEIVED.add(lent.book()))
                .start();
        warren.awaitBroker(Await.LIMIT);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        warren.close();
        POOL.close();
        VHOST.close();
    }

    @BeforeEach
    void reset() {
        RECEIVED.clear();
        checksBefore = RecordingDriver.count(DATABASE, "select id, said_at");
    }

    @Test
    void committed_events_are_sent_without_a_query_on_the_outbox() throws SQLException {
        String result = warren.transact(connection -> {
            warren.publish(connection, new Lent("atlas"));
            var savepoint = connection.setSavepoint();
            connection.rollback(savepoint);
            connection.releaseSavepoint(savepoint);
            warren.publish(connection, new Lent("novel"));
            return "two books";
        });

        assertThat(result).isEqualTo("two books");
        assertReceivedOnly("atlas", "novel");
        assertThat(checks()).isZero();
    }

    @Test
    void a_rollback_sends_nothing_and_needs_no_query() throws SQLException {
        assertThatThrownBy(() -> warren.transact(connection -> {
                    warren.publish(connection, new Lent("atlas"));
                    throw new SQLException("overdue");
                }))
                .hasMessage("overdue");

        assertReceivedOnly();
        assertThat(checks()).isZero();
    }

    @Test
    void an_event_that_a_savepoint_rolls_back_is_not_sent() throws SQLException {
        warren.transact(connection -> {
            warren.publish(connection, new Lent("atlas"));
            Sql.update(connection, "savepoint second_book");
            warren.publish(connection, new Lent("novel"));
            return Sql.update(connection, "rollback to second_book");
        });

        assertReceivedOnly("atlas");
        assertThat(checks()).isOne();
    }

    @Test
    void an_event_is_not_sent_if_the_work_rolls_back_and_continues() throws SQLException {
        warren.transact(connection -> {
            warren.publish(connection, new Lent("atlas"));
            connection.rollback();
            return Sql.update(connection, "set local lock_timeout = 1000");
        });
        warren.transact(connection -> {
            warren.publish(connection, new Lent("novel"));
            connection.rollback();
            warren.publish(connection, new Lent("poems"));
            return 0;
        });

        assertReceivedOnly("poems");
    }

    @Test
    void publishing_does_not_make_this_or_the_next_transaction_read_only() throws SQLException {
        try (var connection = POOL.getConnection()) {
            connection.setAutoCommit(false);
            try (var transaction =
                    warren.unwrap(Publisher.class).reportCommit(connection).orElseThrow()) {
                warren.publish(connection, new Lent("atlas"));
                Sql.update(connection, "create table loans (book text)");
                transaction.beforeCommit();
                connection.commit();
                transaction.afterCommit();
            }

            assertThat(Sql.update(connection, "insert into loans values ('atlas')"))
                    .isOne();
        }
        assertReceivedOnly("atlas");
    }

    @Test
    void the_outbox_is_polled_for_a_transaction_that_other_code_commits() throws SQLException {
        Sql.transact(POOL, connection -> {
            warren.publish(connection, new Lent("atlas"));
            await().until(() -> checks() > 1);
            return 0;
        });

        assertReceivedOnly("atlas");
    }

    private long checks() {
        return RecordingDriver.count(DATABASE, "select id, said_at") - checksBefore;
    }

    /** An event that was sent by mistake arrives before the last one. */
    private static void assertReceivedOnly(String... books) throws SQLException {
        await().until(() -> RECEIVED.containsAll(List.of(books)));
        warren.transact(connection -> {
            warren.publish(connection, new Lent("last"));
            return 0;
        });
        await().until(() -> RECEIVED.remove("last"));
        assertThat(RECEIVED).containsExactlyInAnyOrder(books);
    }
}
