package dev.warren.internal.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.TestDatabase;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.jdbc.PgConnection;

/** How a lease meets the session's own timeout. {@code LostInstanceIT} covers its purpose. */
@Tag("slow")
class TransactionLeaseIT {
    private static final String SETTING = "idle_in_transaction_session_timeout";
    private static final TestDatabase DATABASE = TestDatabase.fresh();

    private static Connection connect(String ownTimeout) throws SQLException {
        var connection = DriverManager.getConnection(DATABASE.jdbcUrl(), DATABASE.owner(), DATABASE.password());
        Sql.update(connection, "set %s = '%s'".formatted(SETTING, ownTimeout));
        connection.setAutoCommit(false);
        return connection;
    }

    private static String timeout(Connection connection) throws SQLException {
        return Sql.select(connection, "show " + SETTING, row -> row.text(SETTING))
                .getFirst();
    }

    @ParameterizedTest
    @CsvSource({"0, 20s", "30500ms, 30500ms", "45s, 45s", "1min, 1min", "61s, 20s", "5min, 20s", "2h, 20s", "1d, 20s"})
    void it_replaces_only_a_long_timeout_and_only_for_its_transaction(String own, String during) throws Exception {
        try (var connection = connect(own)) {
            TransactionLease.begin(connection);
            Sql.update(connection, "set transaction isolation level serializable");
            assertThat(timeout(connection)).isEqualTo(during);

            connection.commit();
            assertThat(timeout(connection)).isEqualTo(own);
        }
    }

    @Test
    void the_lease_of_a_background_job_is_not_mistaken_for_the_timeout_of_its_session() throws Exception {
        try (var connection = connect("0")) {
            TransactionLease.beginJob(connection);
            TransactionLease.begin(connection);
            connection.commit();

            TransactionLease.begin(connection);

            assertThat(timeout(connection)).isEqualTo("20s");
        }
    }

    @Test
    void an_old_transaction_gets_the_timeout_of_its_session_back() throws Exception {
        try (var connection = connect("4s")) {
            var lease = TransactionLease.start(connection.unwrap(PgConnection.class), Duration.ofSeconds(4));
            Sql.select(connection, "select true" + lease.column(), row -> true);
            assertThat(timeout(connection)).isEqualTo("20s");

            await().until(() -> timeout(connection).equals("4s"));
        }
    }
}
