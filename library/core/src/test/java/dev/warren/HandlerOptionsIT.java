package dev.warren;

import static dev.warren.Workshop.jobs;
import static dev.warren.Workshop.pass;
import static dev.warren.Workshop.store;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.internal.events.Erasures;
import dev.warren.internal.support.Privacy;
import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Filter;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class HandlerOptionsIT {

    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    @AutoClose
    private final Workshop workshop = new Workshop();

    private final List<MessageMetadata> messages = new CopyOnWriteArrayList<>();

    HandlerOptionsIT() throws SQLException {}

    private Consumer<HandlerBuilder<Job>> needsItsTable(String table) {
        return it -> it.retries(Retries.NONE).transactional((job, transaction) -> {
            Sql.update(transaction.connection(), "delete from " + table);
            store(transaction, table);
        });
    }

    @Test
    void each_handler_of_an_event_has_its_own_dead_letter_and_redrive() throws Exception {
        Warren warren = workshop.start(workshop.service()
                .handler(Job.class, needsItsTable("parcels"))
                .handler("stock", Job.class, needsItsTable("stock"))
                .handler("points", Job.class, needsItsTable("points"))
                .handler(
                        "audit", Job.class, it -> it.transactional((job, transaction) -> store(transaction, "audit"))));
        workshop.publish(new Job("one"));
        var letters = workshop.awaitDeadLetters(3);
        assertThat(letters)
                .extracting(DeadLetter::handler)
                .containsExactlyInAnyOrder("workshop", "workshop/stock", "workshop/points");

        workshop.execute("create table stock (id int); create table parcels (id int)");
        assertThat(warren.deadLetters().forecast(Filter.PARKED))
                .asString()
                .startsWith("2 of 3 would be handled")
                .contains("points");
        for (var letter : letters) {
            warren.deadLetters().redrive(letter.id(), false, "operator");
        }

        await().untilAsserted(() -> assertThat(
                        workshop.texts("select handler || ' ' || status || ' ' || attempts from dead_letters"))
                .containsExactlyInAnyOrder(
                        "workshop HANDLED 1", "workshop/stock HANDLED 1", "workshop/points PARKED 2"));
        assertThat(workshop.done()).containsExactlyInAnyOrder("audit", "stock", "parcels");
    }

    @Test
    void an_interceptor_that_is_added_to_the_builder_after_the_start_is_not_called() throws Exception {
        var builder = workshop.service().on(Job.class, (job, transaction) -> messages.add(transaction.message()));
        Warren warren = workshop.start(builder);
        var intercepted = new CopyOnWriteArrayList<Object>();
        builder.publishInterceptor((event, headers) -> intercepted.add(event));

        Sql.transact(workshop.database, it -> {
            warren.publish(it, new Job("one"));
            return true;
        });

        assertThat(intercepted).isEmpty();
    }

    @Test
    void headers_and_interceptors_carry_a_tenant_through_retries_and_to_the_next_handler() throws Exception {
        Warren warren = workshop.start(workshop.service()
                .publishInterceptor((event, headers) -> headers.put("x-tenant", TENANT.get()))
                .consumeInterceptor((message, next) -> {
                    TENANT.set(message.headers().get("x-tenant"));
                    try {
                        next.proceed();
                    } finally {
                        TENANT.remove();
                    }
                })
                .retries(Job.class, Retries.exponential(3, Duration.ofMillis(2), Duration.ofMillis(10)))
                .on(Job.class, (job, transaction) -> {
                    messages.add(transaction.message());
                    if (transaction.message().attempt() < 3) {
                        throw new IllegalStateException("not yet");
                    }
                    transaction.publish(new Note(job.name()));
                })
                .on(Note.class, (note, transaction) -> messages.add(transaction.message())));

        TENANT.set("Müller & Söhne");
        Sql.transact(workshop.database, it -> {
            assertThatThrownBy(() -> warren.publish(it, new Job("one"), Map.of("BCC", "elsewhere")))
                    .hasMessageContaining("BCC is reserved");
            warren.publish(it, new Job("one"), Map.of("user", "7"));
            return true;
        });
        TENANT.remove();

        await().until(() -> messages.size() == 4);
        MessageMetadata job = messages.getFirst();
        assertThat(messages).extracting(MessageMetadata::attempt).containsExactly(1L, 2L, 3L, 1L);
        assertThat(job.time()).isNotNull();
        assertThat(messages.get(2))
                .isEqualTo(new MessageMetadata(
                        job.id(),
                        "workshop.job.v1",
                        job.time(),
                        3,
                        null,
                        Map.of("user", "7", "x-tenant", "Müller & Söhne")));
        assertThat(messages.getLast().causationId()).isEqualTo(job.id().toString());
        assertThat(messages.getLast().headers()).isEqualTo(Map.of("x-tenant", "Müller & Söhne"));
    }

    @Test
    void erasing_a_person_keeps_the_dead_letter_of_another_without_the_stack_trace_that_names_them() throws Exception {
        UUID person = UUID.randomUUID();
        workshop.start(workshop.service().retries(Job.class, Retries.NONE).on(Job.class, (job, transaction) -> {
            throw new IllegalStateException("Not sent", new IOException("No mailbox for user " + person));
        }));
        workshop.publish(new Job("mail"));
        DeadLetter letter = workshop.awaitDeadLetters(1).getFirst();
        assertThat(letter.reason()).doesNotContain(person.toString());
        assertThat(letter.stackTrace().orElseThrow()).contains(person.toString());

        Sql.transact(workshop.database, it -> {
            new Erasures(new Privacy(Optional.of("person.erased.v1"), Set.of()))
                    .erase(it, List.of(person), Instant.now());
            return person;
        });

        DeadLetter kept = workshop.awaitDeadLetters(1).getFirst();
        assertThat(kept.body()).isEqualTo(letter.body());
        assertThat(kept.stackTrace().orElseThrow()).startsWith("Erased").doesNotContain(person.toString());
    }

    @Test
    void an_interceptor_cannot_drop_a_message_or_hide_a_failure() throws Exception {
        var turn = new AtomicInteger();
        workshop.start(workshop.service()
                .consumeInterceptor((message, next) -> {
                    switch (turn.getAndIncrement()) {
                        case 0 -> messages.add(message);
                        case 1 -> assertThatThrownBy(next::proceed).hasMessage("fails");
                        default -> {
                            next.proceed();
                            next.proceed();
                        }
                    }
                })
                .retries(Job.class, Retries.NONE)
                .on(Job.class, (job, transaction) -> {
                    store(transaction, job.name());
                    if (job.name().equals("fails")) {
                        throw new IllegalStateException("fails");
                    }
                }));

        workshop.publish(new Job("dropped"), new Job("fails"), new Job("twice"));

        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("twice"));
        assertThat(workshop.awaitDeadLetters(2))
                .extracting(DeadLetter::reason)
                .anyMatch(it -> it.contains("without calling next.proceed()"))
                .anyMatch(it -> it.endsWith("fails"));
    }

    @Test
    void a_retry_of_days_waits_in_the_database_and_an_excluded_exception_is_not_retried() throws Exception {
        workshop.start(workshop.service()
                .handler(
                        Job.class,
                        it -> it.retries(Retries.times(2, Duration.ofDays(3)).except(IOException.class))
                                .transactional((job, transaction) -> {
                                    if (job.name().equals("excluded")) {
                                        throw new IllegalStateException(new FileNotFoundException());
                                    }
                                    if (transaction.message().attempt() == 1) {
                                        throw new IllegalStateException("try later");
                                    }
                                    store(transaction, job.name());
                                })));

        workshop.publish(new Job("later"), new Job("excluded"));

        assertThat(workshop.awaitDeadLetters(1).getFirst().attempts()).isEqualTo(1);
        assertThat(workshop.texts("select id from outbox where claimed_at > now() + interval '71 hours'"))
                .hasSize(1);
        workshop.execute(
                "update outbox set said_at = said_at - interval '72 hours', claimed_at = claimed_at - interval '72 hours'");
        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("later"));
    }

    @Test
    void paused_handlers_lose_no_message_and_no_attempt_and_hold_up_no_other() throws Exception {
        Warren warren = workshop.start(workshop.service()
                .on(
                        Job.class,
                        (job, transaction) -> store(
                                transaction,
                                "default " + job.name() + " "
                                        + transaction.message().attempt()))
                .handler(
                        "own",
                        Job.class,
                        it -> it.concurrency(2)
                                .transactional((job, transaction) -> store(
                                        transaction,
                                        "own " + job.name() + " "
                                                + transaction.message().attempt())))
                .on(Note.class, (note, transaction) -> store(transaction, note.name())));
        assertThatThrownBy(() -> warren.pause("onw")).hasMessageContaining("[own, workshop.job.v1, workshop.note.v1]");
        warren.pause("workshop.job.v1");
        warren.pause("own");

        workshop.publish(new Job("a"), new Note("passes"));

        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("passes"));
        assertThat(warren.health().get("handlers"))
                .isEqualTo(Map.of("own", "paused", "workshop.job.v1", "paused", "workshop.note.v1", "up"));
        warren.resume("own");
        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("passes", "own a 1"));
        warren.resume("workshop.job.v1");
        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("passes", "own a 1", "default a 1"));
    }

    @Test
    void an_outage_costs_no_attempt_and_health_names_it() throws Exception {
        var gate = new CountDownLatch(1);
        Warren warren = workshop.start(workshop.service()
                .retries(Job.class, Retries.NONE)
                .on(Job.class, (job, transaction) -> {
                    messages.add(transaction.message());
                    pass(gate);
                    store(transaction, job.name());
                }));
        workshop.publish(new Job("survives"));
        await().until(() -> messages.size() == 1);

        // A writable connection that the pool is just opening could be missed below.
        workshop.fillPool();
        try (var operator = workshop.database.getConnection()) {
            String database = "alter database " + operator.getCatalog();
            Sql.update(operator, database + " set default_transaction_read_only = on");
            // Selects by user, because the owner may not terminate an autovacuum worker in its database.
            Sql.select(
                    operator,
                    "select pg_terminate_backend(pid) from pg_stat_activity where usename = current_user and pid <> pg_backend_pid()",
                    row -> true);
            gate.countDown();
            await().untilAsserted(() ->
                    assertThat(warren.health().get("database")).asString().contains("read-only"));
            Sql.update(operator, database + " reset default_transaction_read_only");
        }

        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(workshop.done()).containsExactly("survives"));
        await().until(warren::isReady);
    }

    @Test
    void a_message_whose_inbox_row_is_refused_does_not_fail_the_one_that_commits_just_before_it() throws Exception {
        var gate = new CountDownLatch(1);
        workshop.start(workshop.service()
                .retries(Job.class, Retries.NONE)
                .on(Note.class, (note, transaction) -> pass(gate))
                .on(Job.class, (job, transaction) -> {
                    messages.add(transaction.message());
                    store(transaction, job.name());
                }));
        // The inbox refuses the id of job 3.
        workshop.execute("""
                create table refused (id uuid);
                create function refuse() returns trigger language plpgsql as $$
                begin
                    if new.message_id in (select id from refused) then raise 'refused'; end if;
                    return new;
                end $$;
                create trigger refuse before insert on inbox for each row execute function refuse();
                create function note() returns trigger language plpgsql as $$
                begin
                    if position('job 3'::bytea in new.body) > 0 then insert into refused values (new.id); end if;
                    return new;
                end $$;
                create trigger note before insert on outbox for each row execute function note()""");

        workshop.publish(new Note("lets a backlog build up"));
        workshop.publish(jobs(6));
        await().until(() -> workshop.texts("select id from outbox").isEmpty());
        gate.countDown();

        assertThat(workshop.awaitDeadLetters(1).getFirst().body()).asString().contains("job 3");
        await().untilAsserted(
                        () -> assertThat(workshop.done()).containsExactly("job 0", "job 1", "job 2", "job 4", "job 5"));
        assertThat(messages).hasSize(5);
        assertThat(workshop.texts("select distinct xmin::text from done"))
                .as("transactions")
                .hasSize(5);
    }

    @Test
    void a_handler_that_idles_past_the_servers_limit_fails_alone() throws Exception {
        workshop.start(workshop.service().retries(Job.class, Retries.NONE).on(Job.class, (job, transaction) -> {
            if (job.name().equals("idles")) {
                Sql.update(transaction.connection(), "set local idle_in_transaction_session_timeout = '100ms'");
                await().until(() -> workshop.texts(
                                "select pid from pg_stat_activity where datname = current_database() and application_name like '%workshop.job.v1'")
                        .isEmpty());
            }
            store(transaction, job.name());
        }));

        workshop.publish(new Job("idles"), new Job("next"));

        workshop.awaitDeadLetters(1);
        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("next"));
    }
}
