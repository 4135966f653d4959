package dev.warren;

import static dev.warren.Workshop.jobs;
import static dev.warren.Workshop.pass;
import static dev.warren.Workshop.store;
import static dev.warren.Workshop.throwUndeclared;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.internal.jdbc.AddedColumns;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.PGStatement;

/** Whatever a handler does affects only its own message. */
@Tag("broker-version")
class HandlerIsolationIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    private final Map<String, Integer> calls = new ConcurrentHashMap<>();

    HandlerIsolationIT() throws SQLException {}

    /** What a handler does after it has stored a row and published an event. */
    private enum Fault {
        CHECKED_EXCEPTION("TimeoutException", it -> throwUndeclared(new TimeoutException("no answer"))),
        PLAIN_THROWABLE(
                "neither exception nor error", it -> throwUndeclared(new Throwable("neither exception nor error"))),
        OUT_OF_MEMORY("OutOfMemoryError", it -> throwUndeclared(new OutOfMemoryError("Java heap space"))),
        INTERRUPTED("InterruptedException", it -> {
            Thread.currentThread().interrupt();
            throwUndeclared(new InterruptedException());
        }),
        CYCLIC_CAUSE("first", it -> {
            var first = new IllegalStateException("first");
            first.initCause(new IllegalStateException("second", first));
            throw first;
        }),
        BROKEN_MESSAGE(
                "cannot be read",
                it -> throwUndeclared(new RuntimeException() {
                    @Override
                    public String getMessage() {
                        throw new NullPointerException();
                    }
                })),
        MISSING_TABLE("42P01", it -> Sql.update(it, "delete from no_such_table")),
        STATEMENT_TIMEOUT("57014", it -> {
            Sql.update(it, "set local statement_timeout = '10ms'");
            Sql.select(it, "select pg_sleep(60)", row -> true);
        }),
        READ_ONLY("25006", it -> {
            Sql.update(it, "set transaction read only");
            Sql.update(it, "delete from done");
        }),
        TERMINATES_ITS_CONNECTION(
                "57P01", it -> Sql.select(it, "select pg_terminate_backend(pg_backend_pid())", row -> true)),
        CLOSES_ITS_CONNECTION("closed", Connection::close),
        COMMITS("must not commit", Connection::commit),
        TURNS_AUTO_COMMIT_ON("setAutoCommit", it -> it.setAutoCommit(true)),
        ROLLS_BACK_AND_CONTINUES("rolled back", it -> {
            it.rollback();
            Sql.update(it, "insert into done (name) values ('after the rollback')");
        }),
        ANOTHER_DATABASE_IS_DOWN("refused", it -> throwUndeclared(new SQLException("Connection refused", "08001"))),
        SQL_EXCEPTION_WITHOUT_STATE("no state", it -> throwUndeclared(new SQLException("no state"))),
        FAILS_AT_COMMIT(
                "checked_at_commit",
                it -> Sql.update(
                        it,
                        "create temp table checked_at_commit (id int unique deferrable initially deferred); insert into checked_at_commit values (1), (1)")),
        ENDLESS_CONFLICT("conflict", it -> throwUndeclared(new SQLException("conflict", "40001")));

        private interface Action {
            void in(Connection transaction) throws SQLException;
        }

        private final String reason;
        private final Action action;

        Fault(String reason, Action action) {
            this.reason = reason;
            this.action = action;
        }
    }

    @Test
    void each_fault_parks_its_own_message_and_no_neighbour_is_called_twice() throws Exception {
        Warren warren = workshop.start(workshop.service()
                .retries(Job.class, Retries.NONE)
                .on(Note.class, (note, transaction) -> store(transaction, "note on " + note.name()))
                .on(Job.class, (job, transaction) -> {
                    calls.merge(job.name(), 1, Integer::sum);
                    store(transaction, job.name());
                    transaction.publish(new Note(job.name()));
                    if (!job.name().startsWith("after")) {
                        Fault.valueOf(job.name()).action.in(transaction.connection());
                    }
                }));
        var healthy = Stream.of(Fault.values()).map(it -> "after " + it).toList();

        workshop.publish(Stream.of(Fault.values())
                .flatMap(it -> Stream.of(new Job(it.name()), new Job("after " + it)))
                .toArray());

        var letters = workshop.awaitDeadLetters(Fault.values().length);
        for (Fault fault : Fault.values()) {
            assertThat(letters)
                    .filteredOn(it -> new String(it.body(), StandardCharsets.UTF_8).contains('"' + fault.name() + '"'))
                    .singleElement()
                    .satisfies(it -> assertThat(it.reason()).as(fault.name()).contains(fault.reason));
        }
        await().untilAsserted(() -> assertThat(workshop.done())
                .containsExactlyInAnyOrderElementsOf(healthy.stream()
                        .flatMap(it -> Stream.of(it, "note on " + it))
                        .toList()));
        assertThat(healthy).allSatisfy(name -> assertThat(calls).containsEntry(name, 1));
        assertThat(warren.health()).containsEntry("database", "up").containsEntry("consuming", "yes");
    }

    @Test
    void an_interrupt_flag_a_savepoint_and_a_commit_statement_lose_and_invent_nothing() throws Exception {
        workshop.start(workshop.service()
                .retries(Job.class, Retries.times(1, Duration.ofMillis(1)))
                .on(Note.class, (note, transaction) -> store(transaction, note.name()))
                .on(Job.class, (job, transaction) -> {
                    Connection connection = transaction.connection();
                    if (job.name().equals("savepoint")) {
                        var savepoint = connection.setSavepoint();
                        transaction.publish(new Note("rolled back"));
                        connection.rollback(savepoint);
                    } else if (job.name().equals("commit")) {
                        store(transaction, "commit");
                        Sql.update(connection, "commit");
                        throw new IllegalStateException("after its own commit");
                    }
                    transaction.publish(
                            new Note(job.name() + (Thread.currentThread().isInterrupted() ? " was interrupted" : "")));
                    Thread.currentThread().interrupt();
                }));

        workshop.publish(new Job("savepoint"), new Job("commit"), new Job("last"));

        var letter = workshop.awaitDeadLetters(1).getFirst();
        assertThat(letter.reason()).contains("Remove the commit", "after its own commit");
        assertThat(letter.attempts()).isOne();
        await().untilAsserted(
                        () -> assertThat(workshop.done()).containsExactlyInAnyOrder("savepoint", "commit", "last"));
    }

    @Test
    void a_batch_that_is_committed_by_a_statement_and_then_fails_is_parked_as_a_whole() throws Exception {
        workshop.start(workshop.service()
                .handler(
                        Job.class,
                        handler -> handler.batch(10, Duration.ofMinutes(1)).transactional((job, transaction) -> {
                            calls.merge(job.name(), 1, Integer::sum);
                            Sql.update(transaction.connection(), "commit");
                            throw new IllegalStateException("after its own commit");
                        })));

        workshop.publish(
                IntStream.range(0, 30).mapToObj(it -> new Job("job " + it)).toArray());

        assertThat(workshop.awaitDeadLetters(30)).allMatch(it -> it.reason().contains("Remove the commit"));
        assertThat(calls.values()).containsOnly(1);
    }

    @Test
    void a_plan_that_a_migration_has_made_stale_costs_no_attempt() throws Exception {
        workshop.execute("create table prices (amount int)");
        workshop.start(workshop.service().retries(Job.class, Retries.NONE).on(Job.class, (job, transaction) -> {
            try (var query = transaction.connection().prepareStatement("select * from prices")) {
                query.unwrap(PGStatement.class).setPrepareThreshold(1);
                query.execute();
                // HikariCP discards the connection, and the next one in the pool may have the same plan.
                if (calls.merge(job.name(), 1, Integer::sum) <= 5) {
                    AddedColumns.add(transaction.connection(), "prices");
                    query.execute();
                }
            }
            throw new IllegalStateException("the query has succeeded");
        }));

        workshop.publish(new Job("job"));

        assertThat(workshop.awaitDeadLetters(1).getFirst().reason()).contains("the query has succeeded");
        assertThat(calls).containsEntry("job", 6);
    }

    @Test
    void a_dead_letter_has_a_bounded_stack_trace_without_the_values_of_the_statement() throws Exception {
        workshop.execute("insert into done (name) values ('jane@example.com')");
        workshop.start(
                workshop.service().on(Job.class, (job, transaction) -> storeAtDepth(transaction, job.name(), 500)));

        workshop.publish(new Job("jane@example.com"));

        assertThat(workshop.awaitDeadLetters(1).getFirst().stackTrace().orElseThrow())
                .contains(
                        "HandlerIsolationIT.storeAtDepth",
                        "Caused by: org.postgresql.util.PSQLException",
                        "done_name_key")
                .doesNotContain("jane")
                .hasSizeLessThanOrEqualTo(8_000);
    }

    private static void storeAtDepth(Warren.Transaction transaction, String name, int depth) {
        if (depth > 0) {
            storeAtDepth(transaction, name, depth - 1);
            return;
        }
        try {
            store(transaction, name);
        } catch (SQLException e) {
            throw new IllegalStateException("Not stored: " + e.getMessage(), e);
        }
    }

    @Test
    void a_handler_that_hangs_is_reported_while_the_rest_of_the_service_continues() throws Exception {
        var gate = new CountDownLatch(1);
        Warren warren = workshop.start(workshop.service()
                .handler(
                        Job.class,
                        it -> it.timeout(Duration.ofMillis(50)).transactional((job, transaction) -> pass(gate)))
                .handler(
                        Note.class,
                        it -> it.concurrency(1).transactional((note, transaction) -> store(transaction, note.name()))));
        var overdue = workshop.meters
                .get("warren.handler.overdue")
                .tag("handler", "workshop.job.v1")
                .gauge();

        workshop.publish(new Job("hangs"));
        await().until(() -> overdue.value() == 1);
        Sql.transact(workshop.database, it -> warren.publishAt(Instant.now().plusMillis(100), it, new Note("delayed")));

        await().until(() -> workshop.done().contains("delayed"));
        assertThat(warren.health().get("consuming")).asString().contains("stalled", "workshop.job.v1");
        assertThat(warren.health().get("handlers")).asString().contains("timeout is 50ms", "Workshop.pass");
        assertThat(workshop.texts("select application_name from pg_stat_activity where datname = current_database()"))
                .anyMatch(it -> it != null && it.endsWith("/ workshop.job.v1"));
        gate.countDown();
        await().until(() -> warren.health().get("consuming").equals("yes"));
    }

    @Test
    void close_commits_what_is_running_starts_nothing_more_and_requeues_the_rest() throws Exception {
        var gate = new CountDownLatch(1);
        Warren.Handler<Job> handler = (job, transaction) -> {
            calls.merge(job.name(), 1, Integer::sum);
            pass(gate);
            store(transaction, job.name());
        };
        Warren first = workshop.start(workshop.service().on(Job.class, handler));
        workshop.publish(jobs(50));
        await().until(() -> calls.size() == 1);

        var closing = new FutureTask<>(() -> {
            first.close();
            return workshop.done();
        });
        Thread closer = Thread.ofPlatform().start(closing);
        await().until(() -> Stream.of(closer.getStackTrace())
                .anyMatch(it -> it.getMethodName().equals("awaitWorkers")));
        gate.countDown();

        assertThat(closing.get()).containsExactly("job 0");
        assertThat(calls).hasSize(1);
        workshop.start(workshop.service().on(Job.class, handler));
        await().until(() -> workshop.done().size() == 50);
        assertThat(calls.values()).containsOnly(1);
    }

    @Test
    void close_rolls_back_a_handler_that_outlasts_the_shutdown_timeout() throws Exception {
        var gate = new CompletableFuture<String>();
        Warren first = workshop.start(workshop.service()
                .set("messaging.handlers.shutdown-timeout", Duration.ZERO)
                .retries(Job.class, Retries.NONE)
                .on(Job.class, (job, transaction) -> {
                    store(transaction, "by the first instance");
                    calls.put(job.name(), 1);
                    // Ignores the interrupt.
                    gate.join();
                }));
        workshop.publish(new Job("slow"));
        await().until(() -> calls.size() == 1);

        first.close();
        workshop.start(workshop.service()
                .on(
                        Job.class,
                        (job, transaction) -> store(
                                transaction, "attempt " + transaction.message().attempt())));

        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("attempt 1"));
        gate.complete("too late");
    }
}
