package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.local.Await;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks a new build against the events that the running one has stored. */
@Tag("slow")
class StoredEventsCheckIT {

    @Event("workshop.job.v1")
    record NumberedJob(int name) {}

    @Event("billboard.poster.v1")
    record Poster(String name) {}

    @Event("billboard.poster.v1")
    record NumberedPoster(int name) {}

    private Workshop workshop;

    @BeforeEach
    void open() throws Exception {
        workshop = Workshop.unmigrated();
    }

    @AfterEach
    void close() throws Exception {
        workshop.close();
    }

    private WarrenBuilder build() {
        return Warren.service("workshop")
                .database(workshop.database)
                .broker(workshop.vhost.amqpUri().toString())
                .meterRegistry(workshop.meters)
                .set("messaging.schema", "warren")
                .set("messaging.management-uri", List.of(workshop.vhost.admin().uri()));
    }

    private WarrenBuilder nextBuild() {
        return build().on(NumberedJob.class, (job, transaction) -> {});
    }

    @Test
    void what_the_new_classes_cannot_read_is_counted_by_place_and_type() throws Exception {
        var running = build().publishes(Job.class, Note.class)
                .publishes(Poster.class, to -> to.exchange("amq.fanout").routingKey("poster"))
                .retries(Job.class, Retries.times(1, Duration.ofHours(1)))
                .on(Job.class, (job, transaction) -> {
                    throw job.name().startsWith("parked")
                            ? new NonRetryableException("never")
                            : new IllegalStateException("later");
                });
        var warren = workshop.start(running);
        workshop.publish(new Job("parked secret"), new Job("parked too"), new Job("retried"), new Job("7"));
        warren.transact(transaction -> {
            for (Object event : List.of(new Job("late"), new Job("8"), new Note("gone"), new Poster("plain"))) {
                warren.publishAt(Instant.now().plus(Duration.ofDays(1)), transaction, event);
            }
            return true;
        });
        workshop.awaitDeadLetters(2);
        workshop.execute("""
                insert into warren.held_events
                select message_id, 'another', now(), properties, body from warren.dead_letters limit 1""");
        await().until(() -> workshop.texts("select id from warren.outbox where said_at > now()"), it -> it.size() == 6);

        assertThat(running.check()).isEmpty();
        var found = nextBuild()
                .publishes(NumberedPoster.class, to -> to.exchange("amq.fanout").routingKey("poster"))
                .check();

        assertThat(found)
                .noneMatch(it -> it.contains("secret"))
                .anyMatch(it -> it.contains("InvalidFormatException in the field name"))
                .map(it -> it.replaceAll("UNREADABLE_EVENTS: (.*) cannot be read.*", "$1"))
                .containsExactly(
                        "1 of the delayed events of type billboard.poster.v1",
                        "1 of the delayed events of type workshop.job.v1",
                        "1 of the delayed events of type workshop.note.v1",
                        "1 of the waiting retries of type workshop.job.v1",
                        "1 of the held events of type workshop.job.v1",
                        "2 of the dead letters of type workshop.job.v1",
                        "3 of the journal entries of type workshop.job.v1");
    }

    @Test
    void a_large_table_is_sampled_and_the_result_says_so() throws Exception {
        var warren = build().publishes(Job.class).start();
        try (warren) {
            warren.transact(it -> warren.publishAt(Instant.now().plus(Duration.ofDays(1)), it, new Job("1")));
        }
        workshop.execute("""
                insert into warren.held_events
                select number, 'another', now(), properties, body from warren.outbox, generate_series(0, 50000) number""");

        assertThat(nextBuild().check())
                .singleElement()
                .asString()
                .matches("SAMPLED: only \\d+ of more than 50000 held events were decoded");
    }

    @Test
    void a_long_journal_is_sampled_at_both_ends() throws Exception {
        var warren = workshop.start(build().publishes(Job.class, Note.class));
        workshop.publish(new Job("oldest"));
        warren.awaitIdle(Await.LIMIT);
        workshop.publish(
                IntStream.range(0, 4_100).mapToObj(i -> new Note("" + i)).toArray());
        warren.awaitIdle(Await.LIMIT);
        workshop.publish(new Job("newest"));
        warren.awaitIdle(Await.LIMIT);

        assertThat(nextBuild().check())
                .satisfiesExactly(
                        it -> assertThat(it).matches("SAMPLED: only \\d+ entries of the journal were decoded"),
                        it -> assertThat(it)
                                .startsWith("UNREADABLE_EVENTS: 2 of the journal entries of type workshop.job"));
    }

    @Test
    void a_saga_that_the_build_no_longer_has_is_listed() throws Exception {
        build().start().close();
        workshop.execute("""
                insert into warren.warren_sagas (saga, key, status, step, since, progress, history)
                values ('repair', 'k', 'RUNNING', 'quote', now(), '{}', '')""");

        assertThat(build().check()).singleElement().asString().startsWith("STORED_SAGAS: Saga repair has 1 active");
    }
}
