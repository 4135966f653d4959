package dev.warren.internal.runtime;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.jdbc.FailurePolicy;
import dev.warren.internal.jdbc.Migrations;
import dev.warren.internal.jdbc.MigrationsDelayed;
import dev.warren.internal.jdbc.NameClashException;
import dev.warren.internal.jdbc.UnsupportedDatabaseException;
import dev.warren.internal.support.Backoff;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.UntrustedPeerException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the tables as soon as the database is available. Any thread may call {@link #problem}. */
final class SchemaSetup {

    private static final Logger log = LoggerFactory.getLogger(SchemaSetup.class);

    private final ProblemLog failures = new ProblemLog(log);
    private final Migrations migrations;

    /** Completes if the database is one that waiting cannot fix. */
    final CompletableFuture<Void> refused = new CompletableFuture<>();

    private volatile @Nullable String problem = "database migrations have not finished yet";

    private volatile boolean checking;

    SchemaSetup(Migrations migrations) {
        this.migrations = migrations;
    }

    @Nullable
    String problem() {
        String reason = problem;
        return reason == null
                ? null
                : migrations
                        .underway()
                        .map("database migrations are running: %s"::formatted)
                        .orElse(reason);
    }

    boolean isUnderway() {
        return checking || migrations.underway().isPresent();
    }

    /** Returns the reasons for which the service must not start on these tables. */
    interface Check {
        List<String> problems() throws SQLException;
    }

    /** Retries after any failure, because an operator can fix it while the service reports it. */
    void run(CountDownLatch stopping, Check check) throws InterruptedException {
        run(stopping, check, failure -> true);
    }

    /** @throws IllegalStateException after a failure that waiting does not fix */
    void migrate(CountDownLatch stopping) throws InterruptedException {
        run(stopping, List::of, it -> it instanceof MigrationsDelayed || FailurePolicy.isTransientInMigration(it));
    }

    private void run(CountDownLatch stopping, Check check, Predicate<Throwable> isRetried) throws InterruptedException {
        var backoff = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(5));
        do {
            try {
                migrations.run();
                List<String> problems = problems(check);
                failures.allEnded("The database is set up");
                if (problems.isEmpty()) {
                    problem = null;
                    return;
                }
                problem = String.join("\n", problems);
                refused.complete(null);
            } catch (SQLException | RuntimeException | Error e) {
                // Flyway's own and the pool's: whatever it is, the service waits for it to pass.
                String reason = UntrustedPeerException.of("the database", e)
                        .map(Throwable::getMessage)
                        .orElseGet(() -> "database migrations cannot be applied: " + summary(e) + remedy(e));
                if (!isRetried.test(e)) {
                    throw new IllegalStateException(reason, e);
                }
                failures.occurred(reason, "Database setup failed and will be retried: " + reason);
                problem = reason;
                if (e instanceof UnsupportedDatabaseException || e instanceof NameClashException) {
                    refused.complete(null);
                }
            }
        } while (!stopping.await(backoff.next().toMillis(), TimeUnit.MILLISECONDS));
        throw new InterruptedException("The service stopped before the database was ready");
    }

    /** The check reads every active saga, so like a migration it is not limited by the startup timeout. */
    private List<String> problems(Check check) throws SQLException {
        checking = !refused.isDone();
        try {
            return check.problems();
        } finally {
            checking = false;
        }
    }

    private static String remedy(Throwable e) {
        return switch (Failures.sqlState(Failures.deepest(e)).orElse("")) {
            case "53300" ->
                "; raise the connection limit, or make the pool smaller: migrations need two more connections";
            case "25006" -> "; connect to the primary, and turn off any read-only mode of the role or the pool";
            default -> "";
        };
    }

    /** After a failed validation, only Flyway's second line names the migration and the difference. */
    static String summary(Throwable e) {
        String message = Failures.describe(Failures.deepest(e));
        return String.join(
                ": ",
                message.lines()
                        .limit(message.startsWith("Validate failed") ? 2 : 1)
                        .toList());
    }
}
