package dev.warren.internal.jdbc;

import dev.warren.internal.connections.BorrowedConnection;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Waits;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cleans old rows on a thread of its own, table after table, in transactions small enough to be in nobody's way. A table that cannot
 * be cleaned is logged once and tried again in every round; the others do not wait for it.
 */
public final class Cleaner implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Cleaner.class);

    /** Between two full batches: a large backlog goes at some 50,000 rows a second and leaves the database to the others. */
    private static final Duration BREATH = Duration.ofMillis(100);

    private static final Duration AT_STOP = Duration.ofSeconds(5);

    private final ProblemLog problems = new ProblemLog(log);
    private final DataSource database;
    private final List<AgedRows> tables;
    private final RetentionSettings settings;
    private final Clock clock;
    private final MeterRegistry meters;
    private final CompletableFuture<String> stopping = new CompletableFuture<>();
    private @Nullable Thread thread;

    /** Whether the last round has cleaned a row or has failed. Only on the cleaner's thread. */
    private boolean hadWork = true;

    public Cleaner(
            DataSource database, List<AgedRows> tables, RetentionSettings settings, Clock clock, MeterRegistry meters) {
        this.database = database;
        this.tables = List.copyOf(tables);
        this.settings = settings;
        this.clock = clock;
        this.meters = meters;
        tables.forEach(this::counter);
    }

    /**
     * Starts cleaning in the background and returns at once; to be called once.
     *
     * @param databaseIsReady whether the tables are there and can be reached; asked before every round
     */
    public void start(BooleanSupplier databaseIsReady) {
        thread = Waits.thread("cleaning", stopping::isDone, () -> run(databaseIsReady));
        thread.start();
    }

    private void run(BooleanSupplier databaseIsReady) throws InterruptedException {
        do {
            if (databaseIsReady.getAsBoolean()) {
                round();
            }
        } while (!Waits.happens(stopping, settings.interval()));
    }

    void round() throws InterruptedException {
        if (hadWork || mayHaveWork()) {
            hadWork = false;
            for (AgedRows table : tables) {
                clean(table);
            }
        }
    }

    /** Tries all tables in one transaction, which is rolled back, instead of one transaction for each. */
    private boolean mayHaveWork() {
        try (var borrowed = BorrowedConnection.forTransactions(database)) {
            for (AgedRows table : tables) {
                if (table.clean(borrowed.connection(), clock.instant(), 1) > 0) {
                    return true;
                }
            }
            return false;
        } catch (SQLException | RuntimeException e) {
            log.debug("Could not check all tables for old rows, so each is cleaned separately: {}", e.getMessage());
            return true;
        }
    }

    private void clean(AgedRows table) throws InterruptedException {
        try {
            int limit = settings.batchSize();
            do {
                try {
                    if (batch(table, limit) < limit) {
                        break;
                    }
                } catch (SQLException e) {
                    if (!Failures.isCancelled(e) || limit == 1) {
                        throw e;
                    }
                    // A batch of this size would exceed the server's statement_timeout in every round.
                    limit = Math.max(1, limit / 4);
                }
            } while (!Waits.happens(stopping, BREATH));
            problems.ended(table.what(), "Retention cleanup of %s is working again".formatted(table.what()));
        } catch (SQLException | RuntimeException e) {
            hadWork = true;
            problems.occurred(
                    table.what(),
                    "Retention cleanup of %s failed and will be retried every %s: %s"
                            .formatted(table.what(), settings.interval(), e.getMessage()));
        }
    }

    private int batch(AgedRows table, int limit) throws SQLException {
        try (var borrowed = BorrowedConnection.inAutoCommit(database)) {
            int cleaned = table.clean(borrowed.connection(), clock.instant(), limit);
            counter(table).increment(cleaned);
            hadWork |= cleaned > 0;
            return cleaned;
        }
    }

    private Counter counter(AgedRows table) {
        return Counter.builder("warren.retention.cleaned")
                .description("Rows that were deleted or cleared because their retention period had ended")
                .tag("table", table.what())
                .register(meters);
    }

    /** Stops after the batch at work; blocks for at most 5 s. */
    @Override
    public void close() throws InterruptedException {
        stopping.complete("the service stops");
        if (thread != null) {
            thread.join(AT_STOP);
        }
    }
}
