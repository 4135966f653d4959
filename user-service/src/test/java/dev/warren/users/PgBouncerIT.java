package dev.warren.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.fixtures.LocalPgBouncer;
import dev.warren.internal.connections.Failures;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The service behaves the same behind PgBouncer in transaction mode as on a direct connection. */
@Tag("slow")
class PgBouncerIT {

    private static final String TIMEOUTS = """
            select concat_ws(' ', current_setting('statement_timeout'), current_setting('lock_timeout'),
                current_setting('idle_in_transaction_session_timeout')) as timeouts""";

    @ParameterizedTest(name = "behind PgBouncer: {0}")
    @ValueSource(booleans = {true, false})
    void the_service_works_with_its_time_outs_and_discards_read_only_connections(boolean pooled) throws SQLException {
        var database = TestDatabase.fresh();
        try (var pooler = LocalPgBouncer.inFrontOf(database);
                var surroundings = new Infrastructure(database)) {
            var settings = new HashMap<>(database.settings());
            if (pooled) {
                // Without prepareThreshold=0: the service has to detect the pooler.
                settings.put(
                        "datasources.default.url",
                        pooler.jdbcUrl(database.name()).replaceFirst("\\?.*", ""));
                settings.put("messaging.migrations.url", database.jdbcUrl());
            }
            var service = surroundings.startService(settings);
            var pool = service.bean(DataSource.class);

            for (int i = 0; i < 10; i++) {
                var user = service.client().post("/users", """
                        {"name":"Ada","email":"ada%s@example.org","creditLimit":{"amount":"5.00","currency":"EUR"}}""".formatted(i));
                assertThat(service.client()
                                .get("/users/" + user.id())
                                .json()
                                .path("name")
                                .asText())
                        .isEqualTo("Ada");
            }
            await().until(() ->
                    Sql.select(pool, "select from outbox", row -> true).isEmpty());

            assertThat(Sql.transact(pool, PgBouncerIT::timeouts)).isEqualTo("30s 10s 30s");
            try (var connection = pool.getConnection()) {
                assertThat(timeouts(connection)).as("in auto-commit mode").isEqualTo("30s 10s 30s");

                connection.setAutoCommit(false);
                var statement = connection.createStatement();
                assertThatThrownBy(() -> statement.execute("set transaction read only; delete from inbox"))
                        .matches(Failures::isReadOnly);
                assertThat(connection.isClosed()).isTrue();
            }
            try (var other = DriverManager.getConnection(
                    pooler.jdbcUrl(database.name()), database.user(), database.password())) {
                for (int i = 0; i < 10; i++) {
                    assertThat(timeouts(other)).as("of another client").isEqualTo("0 0 0");
                }
            }
        }
    }

    private static String timeouts(Connection connection) throws SQLException {
        return Sql.select(connection, TIMEOUTS, row -> row.text("timeouts")).getFirst();
    }
}
