package dev.warren.internal.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.internal.connections.SessionProbe.Verdict;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.database.Sql;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.jdbc.PgConnection;

@Tag("slow")
class StalledRequestIT {

    @Test
    void a_background_job_stops_waiting_for_a_hidden_session_after_a_minute() throws Exception {
        var database = TestDatabase.fresh();
        try (var connection = DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password())) {
            var driver = connection.unwrap(PgConnection.class);
            var statement = new FutureTask<>(() -> Sql.select(connection, "select pg_sleep(600)", row -> true));
            Thread user = Thread.ofPlatform().daemon().start(statement);
            await().until(() -> Driver.isWaiting(driver));
            long began = System.nanoTime() - Duration.ofSeconds(61).toNanos();

            new StalledRequest(driver, work -> {}, user, true, began, Driver.INTERNALS).probed(Verdict.HIDDEN);

            await().until(statement::isDone);
            assertThat(statement.exceptionNow()).isInstanceOf(SQLException.class);
        }
    }
}
