package dev.warren;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.Workshop.Step;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaDefinition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Scanner;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A process in which every thread of the engine has work once a second. It keeps its health in a file. */
final class BusyService {
    @Event("workshop.tick.v1")
    record Tick(Instant due) {}

    @Event("workshop.answer.v1")
    record Answer(String name) {}

    /** No answer comes, so each instance ends by its deadline. */
    private static final SagaDefinition<Answer> SAGA = SagaDefinition.of("question", Answer.class, Answer::name)
            .step("wait", step -> step.completesOn(Answer.class).timeout(Duration.ofSeconds(1)));

    private BusyService() {}

    /** @param arguments the JDBC URL, its user and password, the AMQP URI, the stall threshold and the file */
    public static void main(String[] arguments) throws Exception {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(arguments[0]);
        pool.setUsername(arguments[1]);
        pool.setPassword(arguments[2]);
        Warren warren = Warren.service("workshop")
                .database(pool)
                .broker(arguments[3])
                .set("messaging.health.stall-threshold", Duration.parse(arguments[4]))
                .set("messaging.outbox.claim-age", Duration.ofSeconds(1))
                .publishes(Job.class, Note.class, Step.class, Tick.class)
                .on(Job.class, BusyService::handle)
                .retries(Job.class, Retries.times(1, Duration.ofSeconds(1)))
                .on(Step.class, (step, it) -> Workshop.store(it, "step " + step.number()))
                .on(Tick.class, (tick, it) -> {})
                .handler("notes", Note.class, it -> it.concurrency(2).transactional((note, in) -> {}))
                .saga(SAGA)
                .recurring(after -> after.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1), Tick::new)
                .start();
        warren.awaitBroker(Duration.ofMinutes(2));

        var round = new AtomicInteger();
        var unused = Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().name("application").daemon().factory())
                .scheduleWithFixedDelay(() -> publish(warren, pool, round.incrementAndGet()), 0, 1, TimeUnit.SECONDS);
        Path next = Path.of(arguments[5] + ".next");
        // The test closes the input when it ends, however that happens.
        Thread parent = Thread.ofVirtual().start(BusyService::awaitEndOfInput);
        while (!parent.join(Duration.ofMillis(100))) {
            var health = warren.health();
            Files.writeString(next, health.get("progress") + "\n" + health.get("oldestWorkSeconds"));
            Files.move(next, Path.of(arguments[5]), StandardCopyOption.ATOMIC_MOVE);
        }
        System.exit(0);
    }

    private static void awaitEndOfInput() {
        new Scanner(System.in).tokens().forEach(System.out::println);
    }

    private static void handle(Job job, Warren.Transaction transaction) throws SQLException {
        if (job.name().startsWith("parked")) {
            throw new NonRetryableException("on purpose");
        }
        if (job.name().startsWith("retried") && transaction.message().attempt() == 1) {
            throw new IllegalStateException("on purpose");
        }
        Workshop.store(transaction, job.name());
    }

    private static void publish(Warren warren, HikariDataSource pool, int round) {
        try {
            warren.transact(it -> {
                warren.publish(it, new Job("parked " + round));
                warren.publish(it, new Job("retried " + round));
                warren.publish(it, new Note("note " + round));
                warren.publish(it, new Step("subject", round));
                warren.publishAt(Instant.now().plusMillis(500), it, new Job("delayed " + round));
                return warren.startSaga(it, SAGA, new Answer("saga " + round));
            });
            try (Connection own = pool.getConnection()) {
                own.setAutoCommit(false);
                warren.publish(own, new Job("own " + round));
                Sql.update(own, "insert into done (name) values (?)", "published " + round);
                own.commit();
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
