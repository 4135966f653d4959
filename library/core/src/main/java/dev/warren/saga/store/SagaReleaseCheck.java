package dev.warren.saga.store;

import dev.warren.messaging.broker.Waits;
import dev.warren.messaging.database.Failures;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks at startup that this release can continue the stored sagas. The start waits only for a sample. After a change of
 * a definition, the other instances are then checked in the background. Thread-safe.
 */
@ApiStatus.Internal
public final class SagaReleaseCheck {

    private static final Logger log = LoggerFactory.getLogger(ReleaseCheck.class);
    private static final Duration RETRY = Duration.ofMinutes(1);

    private final ReleaseCheck check;
    private final SagaEngine engine;
    private final DataSource database;
    private final CompletableFuture<Void> stopping = new CompletableFuture<>();
    private final AtomicBoolean isBegun = new AtomicBoolean();
    private volatile @Nullable String problem;

    public SagaReleaseCheck(ReleaseCheck check, SagaEngine engine, DataSource database) {
        this.check = check;
        this.engine = engine;
        this.database = database;
    }

    public List<String> beforeStart(Connection transaction) throws SQLException {
        ReleaseCheck.Result result = check.sample(transaction, engine.clock().instant());
        if (result.problems().isEmpty() && !engine.programs().names().isEmpty()) {
            boolean isRestart = engine.services().definitions().ranLast(transaction);
            engine.services().definitions().register(transaction);
            if (!result.isComplete() && !isRestart && isBegun.compareAndSet(false, true)) {
                Waits.thread("saga-check", this::checkAll).start();
            }
        }
        return result.problems();
    }

    private void checkAll() throws InterruptedException {
        // The first pause lets the start's own transaction commit.
        for (Duration pause = Duration.ofSeconds(1); !Waits.happens(stopping, pause); pause = RETRY) {
            try {
                List<String> problems = Sql.transact(
                        database, it -> check.beforeStart(it, engine.clock().instant()));
                problem = problems.isEmpty() ? null : String.join("; ", problems);
                problems.forEach(
                        it -> log.error("This release cannot continue all sagas. Correct it or roll it back. {}", it));
                return;
            } catch (SQLException | RuntimeException e) {
                problem = "the check of stored sagas failed and will be retried: " + Failures.reason(e);
                log.warn("The check of stored sagas failed and will be retried in a minute: {}", Failures.reason(e));
            }
        }
    }

    /** Adds a problem that was found after the start to the service's health details. */
    public void describe(Map<String, Object> health) {
        Optional.ofNullable(problem).ifPresent(it -> health.put("storedSagas", it));
    }

    public void close() {
        stopping.complete(null);
    }
}
