package dev.warren.internal.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.internal.jdbc.Availability;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pipelined transaction that sends its own {@code begin} behaves like one that the driver has begun. */
class PipelineBeginIT {

    private final HikariDataSource pool = new HikariDataSource();

    @BeforeEach
    void createTable() throws SQLException {
        var database = TestDatabase.fresh();
        pool.setJdbcUrl(database.jdbcUrl());
        pool.setUsername(database.owner());
        pool.setPassword(database.password());
        pool.setMaximumPoolSize(1);
        pool.addDataSourceProperty("prepareThreshold", "1");
        try (var connection = DriverManager.getConnection(database.jdbcUrl(), database.owner(), database.password())) {
            Sql.update(connection, "create table seats (number bigint primary key)");
        }
    }

    @AfterEach
    void closePool() {
        pool.close();
    }

    @Test
    void the_begin_is_sent_with_the_first_statement() throws SQLException {
        String prepared = "select trim(e' \\n' from statement) as sql from pg_prepared_statements";

        List<String> statements = transact(pool, it -> Sql.select(it, prepared, row -> row.text("sql")));

        assertThat(statements).contains("begin");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void all_round_trips_are_rolled_back_together(boolean poolAutoCommit) throws SQLException {
        pool.setAutoCommit(poolAutoCommit);

        assertThatThrownBy(() -> transact(pool, it -> book(it, 1) + book(it, 2) + book(it, 1)))
                .hasMessageContaining("duplicate key");
        transact(pool, it -> book(it, 3) + book(it, 4));

        assertThat(seats()).containsExactly(3L, 4L);
    }

    @Test
    void a_failure_of_the_first_statement_aborts_the_transaction_even_if_it_is_caught() throws SQLException {
        assertThatThrownBy(() -> transact(pool, it -> {
                    assertThatThrownBy(() -> Sql.update(it, "delete from missing"))
                            .isInstanceOf(SQLException.class);
                    return book(it, 1);
                }))
                .hasMessageContaining("transaction is aborted");

        assertThat(seats()).isEmpty();
    }

    @Test
    void a_lost_connection_is_reported_with_its_cause() {
        String terminate = "select pg_terminate_backend(pg_backend_pid())";

        assertThatThrownBy(() -> transact(pool, it -> Sql.select(it, terminate, row -> true)))
                .hasMessageContaining("terminating connection");
    }

    @Test
    void a_read_only_pool_stays_read_only() {
        pool.setReadOnly(true);

        assertThatThrownBy(() -> transact(pool, it -> book(it, 1))).hasMessageContaining("read-only transaction");
    }

    @Test
    void a_setting_that_a_wrapper_makes_before_each_statement_is_part_of_the_transaction() throws SQLException {
        DataSource wrapper = Forwarding.to(pool, DataSource.class, call -> {
            Object result = call.proceed();
            return result instanceof Connection connection ? settingTenant(connection) : result;
        });

        List<String> tenants = transact(
                wrapper, it -> Sql.select(it, "select current_setting('app.tenant') as id", row -> row.text("id")));

        assertThat(tenants).containsExactly("north");
    }

    private static Connection settingTenant(Connection connection) {
        return Forwarding.to(connection, Connection.class, call -> {
            Object result = call.proceed();
            return result instanceof PreparedStatement statement
                    ? Forwarding.to(statement, PreparedStatement.class, inner -> {
                        if (inner.name().equals("execute")) {
                            Sql.update(connection, "set local app.tenant = 'north'");
                        }
                        return inner.proceed();
                    })
                    : result;
        });
    }

    private static <T> T transact(DataSource database, Sql.Work<T> work) throws SQLException {
        return Availability.callPipelined(Transactions.of(database), work);
    }

    private static int book(Connection transaction, long seat) throws SQLException {
        return Sql.update(transaction, "insert into seats values (?)", seat);
    }

    private List<Long> seats() throws SQLException {
        return Sql.select(pool, "select number from seats order by number", row -> row.number("number"));
    }
}
