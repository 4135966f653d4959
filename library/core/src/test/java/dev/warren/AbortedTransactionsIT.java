package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.internal.connections.TransactionState;
import dev.warren.internal.jdbc.Migrated;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Filter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** PostgreSQL answers the commit of an aborted transaction with a rollback, and the driver reports no error. */
@WithBrokerAndDatabase
class AbortedTransactionsIT {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Event("till.sold.v1")
    record Sold(String item) {}

    @Event("till.counted.v1")
    record Counted(String item) {}

    /** What a handler does after it has caught an SQL error. */
    enum Reaction {
        RETURNS("aborted", connection -> 0),
        CONTINUES("aborted", connection -> store(connection, "after the error")),
        ROLLS_BACK("rolled back", connection -> {
            connection.rollback();
            return 0;
        });

        private final String reason;
        private final Sql.Work<?> work;

        Reaction(String reason, Sql.Work<?> work) {
            this.reason = reason;
            this.work = work;
        }
    }

    @AutoClose
    private final HikariDataSource database = Migrated.pool();

    @ParameterizedTest
    @EnumSource
    void a_handler_that_catches_an_sql_error_fails_only_its_own_event(Reaction reaction, TestVhost vhost)
            throws Exception {
        createTable(database);
        try (var till = Warren.service("till")
                .database(database)
                .broker(vhost.amqpUri().toString())
                .meterRegistry(new SimpleMeterRegistry())
                .publishes(Sold.class, Counted.class)
                .on(Sold.class, (sold, transaction) -> {
                    transaction.publish(new Counted(sold.item()));
                    if (!tryToStore(transaction.connection(), sold.item())) {
                        reaction.work.in(transaction.connection());
                    }
                })
                .on(Counted.class, (counted, transaction) -> store(transaction.connection(), counted.item() + "!"))
                .retries(Sold.class, Retries.NONE)
                .start()) {
            till.awaitBroker(LIMIT);
            Sql.transact(database, transaction -> {
                for (String item : List.of("a", "b", "taken", "c")) {
                    till.publish(transaction, new Sold(item));
                }
                return 0;
            });

            await().atMost(LIMIT).until(() -> till.deadLetters().parked() == 1);
            assertThat(till.deadLetters().list(Filter.PARKED, Optional.empty(), 10))
                    .singleElement()
                    .satisfies(letter -> assertThat(letter.reason()).contains(reaction.reason));
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(items(database))
                            .containsExactlyInAnyOrder("taken", "a", "b", "c", "a!", "b!", "c!"));
        }
    }

    @Test
    void work_that_catches_an_sql_error_is_not_reported_as_committed() throws SQLException {
        createTable(database);

        assertThatThrownBy(() -> Sql.transact(database, it -> tryToStore(it, "lost") && tryToStore(it, "taken")))
                .hasMessageContaining("aborted");
        assertThat(items(database)).containsExactly("taken");
    }

    @Test
    void work_that_rolls_back_to_a_savepoint_is_committed() throws SQLException {
        createTable(database);

        Sql.transact(database, transaction -> {
            var savepoint = transaction.setSavepoint();
            assertThat(tryToStore(transaction, "taken")).isFalse();
            transaction.rollback(savepoint);
            return store(transaction, "kept");
        });

        assertThat(items(database)).containsExactlyInAnyOrder("taken", "kept");
    }

    @Test
    void an_aborted_transaction_is_found_behind_a_wrapper_that_hides_the_driver() throws SQLException {
        createTable(database);
        try (var connection = database.getConnection()) {
            connection.setAutoCommit(false);
            TransactionState.requireNotAborted(opaque(connection));
            tryToStore(connection, "taken");

            assertThatThrownBy(() -> TransactionState.requireNotAborted(opaque(connection)))
                    .hasFieldOrPropertyWithValue("SQLState", "25P02");
        }
    }

    private static Connection opaque(Connection connection) {
        return (Connection) Proxy.newProxyInstance(
                Connection.class.getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                    try {
                        return method.getName().equals("isWrapperFor") ? false : method.invoke(connection, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private static void createTable(DataSource database) throws SQLException {
        Sql.transact(database, it -> Sql.update(it, "create table items (name text primary key)") + store(it, "taken"));
    }

    private static int store(Connection connection, String item) throws SQLException {
        return Sql.update(connection, "insert into items values (?)", item);
    }

    private static boolean tryToStore(Connection connection, String item) {
        try {
            return store(connection, item) == 1;
        } catch (SQLException duplicateKey) {
            return false;
        }
    }

    private static List<String> items(DataSource database) throws SQLException {
        return Sql.select(database, "select name from items", row -> row.text("name"));
    }
}
