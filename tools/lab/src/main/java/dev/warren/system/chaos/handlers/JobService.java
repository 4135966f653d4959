package dev.warren.system.chaos.handlers;

import static dev.warren.system.chaos.handlers.HandlerKind.BATCHED;
import static dev.warren.system.chaos.handlers.HandlerKind.CONCURRENT;
import static dev.warren.system.chaos.handlers.HandlerKind.DEFAULT;
import static dev.warren.system.chaos.handlers.HandlerKind.NON_TRANSACTIONAL;
import static dev.warren.system.chaos.handlers.HandlerKind.ORDERED;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.local.Await;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.system.chaos.handlers.JobEvents.FollowedUp;
import dev.warren.system.chaos.handlers.JobEvents.Noted;
import dev.warren.system.chaos.handlers.JobEvents.Sequenced;
import dev.warren.system.chaos.handlers.JobEvents.Submitted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** The process under test. Its arguments are the run's folder, and the name of a handler that only it has. */
final class JobService {

    static final String NAME = "jobs";

    // The settings are environment variables, because the addresses contain passwords.
    static final String DATABASE_URL = "JOBS_DATABASE_URL";
    static final String BROKER_URI = "JOBS_BROKER_URI";
    static final String SEED = "JOBS_SEED";
    static final String BURST_INTERVAL_MILLIS = "JOBS_BURST_INTERVAL_MILLIS";
    static final String RUNNER_PID = "JOBS_RUNNER_PID";

    private static final Retries RETRIES = Retries.times(Script.ATTEMPTS - 1, Duration.ofMillis(100));
    private static final int THREADS = 4;
    private static final Duration MARKER_INTERVAL = Duration.ofSeconds(3);

    private JobService() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path folder = Path.of(arguments[0]);
        String worker = arguments[1];
        var pool = new HikariDataSource();
        pool.setJdbcUrl(variable(DATABASE_URL));
        Warren warren = service(new ScriptedHandlers(new Script(number(SEED)), CallLog.in(folder)))
                .set("messaging.handlers.worker", worker)
                .handler(
                        worker,
                        Submitted.class,
                        it -> it.transactional((event, transaction) -> Sql.update(
                                transaction.connection(),
                                "insert into receipts values (?, ?)",
                                worker,
                                event.message())))
                .database(pool)
                .broker(variable(BROKER_URI))
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> close(warren)));
        warren.awaitBroker(Await.LIMIT);
        var unused = Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(
                        new JobPublisher(warren, pool, folder),
                        0,
                        number(BURST_INTERVAL_MILLIS),
                        TimeUnit.MILLISECONDS);
        var unusedToo = Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(
                        new GapOperator(warren, pool, Alarms.in(folder)),
                        0,
                        GapOperator.INTERVAL.toMillis(),
                        TimeUnit.MILLISECONDS);
        Files.createFile(readyFile(folder, ProcessHandle.current().pid()));
        // A killed run must leave no instance behind.
        ProcessHandle.of(number(RUNNER_PID)).ifPresent(runner -> runner.onExit().join());
        System.exit(0);
    }

    private static WarrenBuilder service(ScriptedHandlers handlers) {
        return Warren.service(NAME)
                .publishes(Submitted.class, Sequenced.class, FollowedUp.class, Noted.class)
                .set("messaging.handlers.timeout", ScriptedHandlers.TIMEOUT)
                .set("messaging.recovery.interval", MARKER_INTERVAL)
                .retries(Submitted.class, RETRIES)
                .retries(Sequenced.class, RETRIES)
                .on(
                        Noted.class,
                        (it, transaction) ->
                                Sql.update(transaction.connection(), "insert into notes values (?)", it.message()))
                .on(FollowedUp.class, handlers::handleFollowUp)
                .on(Submitted.class, submitted(handlers, DEFAULT))
                .handler(
                        CONCURRENT.name(),
                        Submitted.class,
                        it -> it.concurrency(THREADS).transactional(submitted(handlers, CONCURRENT)))
                .handler(
                        BATCHED.name(),
                        Submitted.class,
                        it -> it.concurrency(1)
                                .batch(16, Duration.ofMillis(100))
                                .transactional(submitted(handlers, BATCHED)))
                .handler(
                        NON_TRANSACTIONAL.name(),
                        Submitted.class,
                        it -> it.concurrency(THREADS)
                                .nonTransactional((event, message) -> handlers.handleWithoutTransaction(
                                        new Job(event.message(), NON_TRANSACTIONAL), message)))
                .handler(
                        ORDERED.name(),
                        Sequenced.class,
                        it -> it.concurrency(THREADS)
                                .transactional((event, transaction) ->
                                        handlers.handle(new Job(event.message(), ORDERED), transaction)));
    }

    private static Warren.Handler<Submitted> submitted(ScriptedHandlers handlers, HandlerKind kind) {
        return (event, transaction) -> handlers.handle(new Job(event.message(), kind), transaction);
    }

    /** Returns the file that the process creates once it consumes. */
    static Path readyFile(Path folder, long pid) {
        return folder.resolve(pid + ".ready");
    }

    private static long number(String name) {
        return Long.parseLong(variable(name));
    }

    private static String variable(String name) {
        return Objects.requireNonNull(System.getenv(name), name + " is not set; run ./warren chaos --handlers");
    }

    private static void close(Warren warren) {
        try {
            warren.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
