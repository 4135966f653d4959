package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.Workshop.Step;
import dev.warren.fixtures.LocalPgBouncer;
import dev.warren.fixtures.TestTool;
import dev.warren.internal.spi.Operations;
import dev.warren.local.Await;
import dev.warren.local.ExactlyOnce;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.saga.ReplyMatching;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** With {@code messaging.schema}, Warren's tables are outside the search path. */
@Tag("slow")
class SchemaIT {
    private static final SagaDefinition<Job> SAGA = SagaDefinition.of("job", Job.class, Job::name)
            .matchReplies(ReplyMatching.FINAL_EVENTS_BY_KEY)
            .step(
                    "note",
                    step -> step.publish(Note.class, job -> new Note(job.name()))
                            .completesOn(Note.class)
                            .timeout(Duration.ofHours(1)));

    @AutoClose
    private final Workshop workshop = Workshop.unmigrated();

    SchemaIT() throws SQLException {
        workshop.execute("create schema tenant; create table tenant.done (position serial, name text unique)");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void every_feature_works_while_the_application_uses_a_tenants_schema(boolean managed) throws Exception {
        var broken = new AtomicBoolean(true);
        var service = workshop.service()
                .set("messaging.schema", "warren")
                .saga(SAGA)
                .catchesUp()
                .recurring(now -> now.plus(Duration.ofDays(1)), at -> new Note("recurring"))
                .on(Job.class, (job, transaction) -> {
                    transaction.connection().setSchema("tenant");
                    transaction.publish(new Step(job.name(), 1));
                    transaction.publish(new Step(job.name(), 2));
                    transaction.startSaga(SAGA, job);
                })
                .on(Step.class, (step, transaction) -> {
                    Sql.update(transaction.connection(), "set local search_path = tenant");
                    if (broken.get() && step.number() == 1) {
                        throw new NonRetryableException("not yet");
                    }
                    Workshop.store(transaction, "step " + step.number());
                });
        if (managed) {
            service.transactions(work -> Sql.transact(workshop.database, work));
        }
        Warren warren = workshop.start(service);

        Sql.transact(workshop.database, transaction -> {
            transaction.setSchema("tenant");
            warren.publish(transaction, new Job("job"));
            UUID later = warren.publishAt(Instant.now().plusSeconds(3600), transaction, new Note("later"));
            assertThat(warren.cancel(transaction, later)).isTrue();
            return warren.cancelOrPreventSaga(transaction, SAGA, "another job", "not needed");
        });
        workshop.awaitDeadLetters(1);
        await().until(() -> warren.heldEvents().awaited(10).size() == 1);
        broken.set(false);
        assertThat(warren.deadLetters().forecast(Filter.PARKED).handled()).isOne();
        warren.deadLetters().redrive(Filter.PARKED, false, "operator");

        await().untilAsserted(() -> assertThat(workshop.texts("select name from tenant.done order by position"))
                .containsExactly("step 1", "step 2"));
        await().until(() -> warren.sagas().find("job", "job").orElseThrow().status() == SagaStatus.COMPLETED);
        await().until(warren.unwrap(Operations.class).causeIndex()::isReady);
        warren.awaitIdle(Await.LIMIT);
        ExactlyOnce.each(workshop.database, "select 'step ' || generate_series(1, 2)")
                .resultsIn(workshop.database, "select name from tenant.done", Await.LIMIT);
        assertThat(service.checkSagas()).isEmpty();
        assertThat(tables("public")).containsExactly("done");
    }

    @Test
    void a_new_schema_is_refused_until_the_statements_of_the_javadoc_have_moved_the_tables() throws Exception {
        var service = workshop.service().on(Note.class, (note, it) -> Workshop.store(it, note.name()));
        try (Warren before = service.start()) {
            before.awaitBroker(Await.LIMIT);
            before.transact(it -> before.publishAt(Instant.now().plusSeconds(3600), it, new Note("stored")));
        }
        var move = Pattern.compile("(?s)lang=sql :\n(create schema warren;.*?)\n}")
                .matcher(Files.readString(Path.of("src/main/java/dev/warren/Tables.java"))
                        .replace("\n * ", "\n"));
        assertThat(move.find()).isTrue();

        service.set("messaging.schema", "warren");
        assertThat(service.check()).anyMatch(it -> it.startsWith("TABLES_IN_ANOTHER_SCHEMA"));
        assertThatThrownBy(service::start)
                .hasMessageContainingAll("TABLES_IN_ANOTHER_SCHEMA", "messaging.schema=public", "the schema warren");

        workshop.execute(move.group(1));
        workshop.start(service);

        workshop.execute("update warren.outbox set claimed_at = now() - interval '1 day'");
        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("stored"));
        assertThat(tables("public")).containsExactly("done");
    }

    @Test
    void the_tables_are_created_in_the_schema_behind_a_pooler_too() throws Exception {
        TestTool.PGBOUNCER.orLeaveOut();
        var database = TestDatabase.fresh();
        try (var pooler = LocalPgBouncer.inFrontOf(database)) {
            var pooled = new PGSimpleDataSource();
            pooled.setUrl(pooler.jdbcUrl(database.name()));
            pooled.setUser(database.owner());
            pooled.setPassword(database.password());

            workshop.service()
                    .database(pooled)
                    .set("messaging.schema", "warren")
                    .start()
                    .close();

            String schemas = "select distinct schemaname from pg_tables where tableowner = current_user";
            assertThat(Sql.select(pooled, schemas, row -> row.text("schemaname")))
                    .containsExactly("warren");
        }
    }

    @Test
    void each_mention_of_a_table_in_the_sources_is_marked() throws Exception {
        workshop.start(workshop.service().set("messaging.schema", "warren"));
        var unmarked = Pattern.compile(("(?m)^(?!\\s*(/\\*|\\*|//)).*"
                        + "((\\b(from|into|update|join|table) |deleted\\(\")(%1$s)\\b|(?<!\\*/)'(%1$s)'(::regclass|\\)))")
                .formatted(String.join("|", tables("warren"))));

        try (var files = Files.walk(Path.of("src/main/java"))) {
            // Tables prints a script that runs with the search path.
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(it -> !it.endsWith("Tables.java"))
                    .toList()) {
                assertThat(unmarked.matcher(Files.readString(file)).results().map(it -> it.group()))
                        .as("%s lacks Schema.MARKER", file)
                        .isEmpty();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Warren", "a\"; drop table done", "pg_warren", "two, schemas", " "})
    void a_name_that_needs_quoting_is_refused(String name) {
        assertThatThrownBy(
                        () -> workshop.service().set("messaging.schema", name).start())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("messaging.schema must", "'" + name + "'");
    }

    private List<String> tables(String schema) throws SQLException {
        return Sql.select(
                workshop.database,
                "select tablename from pg_tables where schemaname = ?",
                row -> row.text("tablename"),
                schema);
    }
}
