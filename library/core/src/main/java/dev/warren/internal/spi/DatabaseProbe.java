package dev.warren.internal.spi;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.support.Supervisor;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Finds out within seconds whether the database answers. The service's health knows that only when the pool gives up,
 * which by default takes 30 seconds. All callers share one query. Thread-safe.
 */
final class DatabaseProbe {

    private static final int TIMEOUT_SECONDS = 5;

    private final DataSource database;
    private @Nullable Thread running;
    private CompletableFuture<Optional<String>> result = new CompletableFuture<>();

    DatabaseProbe(DataSource database) {
        this.database = database;
    }

    Optional<String> problem() {
        return current().join();
    }

    private synchronized CompletableFuture<Optional<String>> current() {
        if (running == null || !running.isAlive()) {
            var next = new CompletableFuture<Optional<String>>()
                    .completeOnTimeout(
                            Optional.of("no response within %s seconds: it is down, or its connection pool is exhausted"
                                    .formatted(TIMEOUT_SECONDS)),
                            TIMEOUT_SECONDS,
                            TimeUnit.SECONDS);
            result = next;
            running = Thread.ofVirtual()
                    .name("console-probe")
                    .start(Supervisor.PROCESS.once("console-probe", () -> next.complete(query())));
        }
        return result;
    }

    private Optional<String> query() {
        try {
            Sql.select(database, "select", row -> true);
            return Optional.empty();
        } catch (SQLException | RuntimeException e) {
            return Optional.of(Failures.reason(e));
        }
    }
}
