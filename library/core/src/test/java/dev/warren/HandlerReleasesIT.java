package dev.warren;

import static dev.warren.Workshop.jobs;
import static dev.warren.Workshop.store;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Releases that change a service's handlers, and changes to the broker under a running service. */
@Tag("slow")
class HandlerReleasesIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    private final Warren.Handler<Job> storeJob = (job, transaction) -> store(transaction, job.name());

    HandlerReleasesIT() throws SQLException {}

    @Test
    void an_old_instance_leaves_a_new_type_for_the_new_release_without_counting_an_attempt() throws Exception {
        workshop.start(workshop.service().on(Note.class, (note, transaction) -> store(transaction, note.name())));
        workshop.start(workshop.service()
                .on(Note.class, (note, transaction) -> store(transaction, note.name()))
                .on(
                        Job.class,
                        (job, transaction) -> store(
                                transaction,
                                job.name() + " at attempt "
                                        + transaction.message().attempt())));

        workshop.publish(jobs(8));

        await().until(() -> workshop.done().size() == 8);
        assertThat(workshop.done()).allMatch(it -> it.endsWith("at attempt 1"));
        assertThat(workshop.texts("select reason from dead_letters")).isEmpty();
    }

    @Test
    void concurrency_can_be_added_and_removed_with_a_backlog_and_each_event_is_handled_once() throws Exception {
        leaveBacklog(workshop.service().on(Job.class, storeJob), new Job("from the service's queue"));

        Warren concurrent = workshop.start(
                workshop.service().handler(Job.class, it -> it.concurrency(4).transactional(storeJob)));
        await().until(() -> workshop.done().size() == 1);
        assertThat(workshop.vhost.admin().bindings(workshop.vhost.name()))
                .filteredOn(it -> it.routingKey().equals("workshop.job.v1"))
                .extracting(it -> it.destination())
                .containsExactlyInAnyOrder("events.journal", "workshop.handler.workshop.job.v1.events");
        concurrent.close();
        leaveBacklog(
                workshop.service().handler(Job.class, it -> it.concurrency(4).transactional(storeJob)),
                new Job("from its own queue"));

        workshop.start(workshop.service().on(Job.class, storeJob));
        workshop.publish(new Job("from both queues"));
        await().until(() -> workshop.done().size() == 3
                && workshop.meters.get("warren.messages.duplicate").counter().count() > 0);
        assertThat(workshop.texts("select reason from dead_letters")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void named_handlers_take_over_the_backlog_of_an_unnamed_one(boolean ownQueue) throws Exception {
        leaveBacklog(
                workshop.service()
                        .handler(Job.class, it -> (ownQueue ? it.concurrency(2) : it).transactional(storeJob)),
                new Job("waiting"));

        workshop.start(twoNamed(workshop.service()));

        await().untilAsserted(() -> assertThat(workshop.done()).containsExactlyInAnyOrder("a waiting", "b waiting"));
    }

    @Test
    void the_dead_letter_of_a_renamed_handler_says_how_to_pass_it_to_the_new_name() throws Exception {
        Warren.Handler<Job> failing = (job, transaction) -> {
            throw new NonRetryableException("not yet");
        };
        Warren old = workshop.start(workshop.service().handler("old", Job.class, it -> it.transactional(failing)));
        workshop.publish(new Job("parked"));
        var letter = workshop.awaitDeadLetters(1).getFirst();
        old.close();
        workshop.execute("update warren_instances set removed_before = now()");
        Warren renamed = workshop.start(workshop.service().handler("new", Job.class, it -> it.transactional(storeJob)));

        renamed.deadLetters().redrive(letter.id(), false, "operator");
        String reason = workshop.awaitDeadLetters(1).getFirst().reason();
        assertThat(reason).contains("update dead_letters");
        workshop.execute(reason.substring(reason.indexOf("update dead_letters")).replace("NEW", "new"));
        renamed.deadLetters().redrive(letter.id(), false, "operator");

        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("parked"));
    }

    @Test
    void every_handler_catches_up_with_the_journal() throws Exception {
        leaveBacklog(workshop.service(), new Job("history"));

        workshop.start(twoNamed(workshop.service()).on(Job.class, storeJob).catchesUp());

        await().untilAsserted(() ->
                assertThat(workshop.done()).containsExactlyInAnyOrder("history", "a history", "b history"));
    }

    private static WarrenBuilder twoNamed(WarrenBuilder service) {
        return service.handler(
                        "a",
                        Job.class,
                        it -> it.transactional((job, transaction) -> store(transaction, "a " + job.name())))
                .handler(
                        "b",
                        Job.class,
                        it -> it.concurrency(2)
                                .transactional((job, transaction) -> store(transaction, "b " + job.name())));
    }

    private void leaveBacklog(WarrenBuilder service, Job job) throws Exception {
        workshop.start(service).close();
        // Another service of the same publisher, which consumes nothing.
        try (var publisher = Warren.service("publisher")
                .database(workshop.database)
                .set("messaging.schema", "publisher")
                .broker(workshop.vhost.amqpUri().toString())
                .publishes(Job.class)
                .start()) {
            Sql.transact(workshop.database, it -> {
                publisher.publish(it, job);
                return job;
            });
            await().until(() ->
                    workshop.texts("select id from publisher.outbox").isEmpty());
        }
    }

    @Test
    void deleted_queues_are_declared_again_and_the_gap_is_reported() throws Exception {
        Warren warren = workshop.start(twoNamed(workshop.service())
                .on(Job.class, storeJob)
                .set("messaging.bindings-interval", Duration.ofMillis(500)));
        var redeclared = workshop.meters.get("warren.queues.redeclared").functionCounter();
        assertThat(warren.health()).doesNotContainKey("queueGap");

        for (String queue : List.of("workshop.events", "workshop.handler.b.events", "workshop.events.dead")) {
            workshop.vhost.admin().delete("queues/%s/%s".formatted(workshop.vhost.name(), queue));
            await().untilAsserted(() ->
                    assertThat(warren.health().get("queueGap")).asString().startsWith(queue + " was deleted between"));
        }

        assertThat(redeclared.count()).isGreaterThanOrEqualTo(3);
        workshop.publish(new Job("after"));
        await().untilAsserted(
                        () -> assertThat(workshop.done()).containsExactlyInAnyOrder("after", "a after", "b after"));
    }
}
