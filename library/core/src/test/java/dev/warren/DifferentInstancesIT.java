package dev.warren;

import static dev.warren.Workshop.store;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.Workshop.Step;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.FailedMessages;
import dev.warren.internal.spi.Operations;
import dev.warren.local.Await;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.messaging.recovery.Gap;
import dev.warren.saga.SagaDefinition;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The instances of one service have different handlers. */
@Tag("slow")
class DifferentInstancesIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    private volatile boolean isFailing = true;

    DifferentInstancesIT() throws SQLException {}

    private WarrenBuilder notes() {
        return workshop.service().on(Note.class, (note, it) -> store(it, note.name()));
    }

    private WarrenBuilder worker(String name) {
        return workshop.service()
                .set("messaging.recovery.interval", Duration.ofMillis(400))
                .set("messaging.handlers.worker", name)
                .handler(
                        name,
                        Job.class,
                        it -> it.transactional((job, transaction) -> store(transaction, name + " " + job.name())));
    }

    private void assemble(Step step, Warren.Transaction transaction) throws SQLException {
        if (isFailing && step.number() == 1) {
            throw new NonRetryableException("not yet");
        }
        store(transaction, "step " + step.number());
    }

    private void awaitHeartbeats() throws SQLException {
        awaitRows(
                "warren_instances where not is_stopped and seen_at > '%s'"
                        .formatted(workshop.texts("select now()").getFirst()),
                2);
    }

    private void awaitRows(String rows, int count) {
        await().until(() -> workshop.texts("select 1 from " + rows).size() == count);
    }

    @Test
    void an_instance_without_the_handler_keeps_its_order_and_lets_its_redrive_wait() throws Exception {
        Supplier<WarrenBuilder> assembly =
                () -> workshop.service().handler("assembly", Step.class, it -> it.transactional(this::assemble));
        Warren worker = workshop.start(assembly.get());
        Warren other = workshop.start(notes());
        workshop.publish(new Step("chair", 1), new Step("chair", 2));
        UUID letter = workshop.awaitDeadLetters(1).getFirst().id();
        awaitRows("held_events", 1);
        assertThat(other.deadLetters().forecast(Filter.PARKED).skipped()).isOne();
        assertThat(other.unwrap(Operations.class).otherHandlers()).containsExactly("assembly");
        worker.close();
        isFailing = false;

        other.deadLetters().redrive(letter, false, "alice");
        await().until(() -> String.valueOf(other.health().get("instances")).contains("assembly workshop.step.v1"));
        workshop.start(assembly.get());

        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("step 1", "step 2"));
    }

    @Test
    void a_message_for_a_running_instance_is_passed_on_at_once_and_reported_if_it_keeps_missing_it() throws Exception {
        workshop.start(workshop.service().on(Job.class, (job, it) -> store(it, job.name())))
                .close();
        workshop.execute("update warren_instances set is_stopped = false, seen_at = now() + interval '1 hour'");
        Warren other = workshop.start(notes());
        var factory = new ConnectionFactory();
        factory.setUri(workshop.vhost.amqpUri());
        try (var broker = factory.newConnection();
                var channel = broker.createChannel()) {
            String copies = channel.queueDeclare().getQueue();
            channel.queueBind(copies, "workshop.own", "workshop.events");
            workshop.publish(Workshop.jobs(30));

            var copy = await().until(
                            () -> channel.basicGet(copies, true),
                            it -> it != null && !it.getProps().getHeaders().containsKey(FailedMessages.POSTPONED));
            var late = Headers.with(copy.getProps(), FailedMessages.POSTPONED, 13);
            channel.basicPublish("workshop.own", "workshop.events", late, copy.getBody());
        }

        await().until(() -> String.valueOf(other.health().get("instances")).contains("workshop.job.v1"));
    }

    @Test
    void an_ordered_type_stays_until_an_operator_confirms_its_removal() throws Exception {
        Warren worker = workshop.start(workshop.service().on(Step.class, this::assemble));
        List<String> since = workshop.texts("select since from ordered_types");
        // As an instance of data format 8 does at its start.
        workshop.execute("delete from ordered_types");
        assertThat(workshop.texts("select since from ordered_types")).hasSize(1).isEqualTo(since);
        workshop.execute("truncate ordered_types");
        awaitRows("ordered_types", 1);
        worker.close();
        workshop.start(notes()).close();
        assertThat(workshop.texts("select since from ordered_types")).hasSize(1);

        workshop.execute("update warren_instances set removed_before = now()");
        workshop.start(notes());

        awaitRows("ordered_types", 0);
    }

    @Test
    void a_named_handler_does_not_take_the_events_of_an_unnamed_one_that_has_run_beside_it() throws Exception {
        Supplier<WarrenBuilder> both = () -> worker("index").on(Job.class, (job, it) -> store(it, job.name()));
        workshop.start(both.get()).close();
        Warren subset = workshop.start(worker("index"));

        workshop.publish(Workshop.jobs(4));
        await().until(() -> String.valueOf(subset.health().get("instances")).contains("workshop.job.v1"));
        workshop.start(both.get());

        awaitRows("done", 8);
        assertThat(workshop.texts("select reason from dead_letters")).isEmpty();
    }

    @Test
    void a_dead_letter_of_an_unnamed_handler_reaches_its_replacements_in_all_instances() throws Exception {
        Warren before = workshop.start(workshop.service().on(Job.class, (job, it) -> {
            throw new NonRetryableException("not yet");
        }));
        workshop.publish(new Job("a"));
        UUID letter = workshop.awaitDeadLetters(1).getFirst().id();
        before.close();
        workshop.start(worker("export"));
        Warren index = workshop.start(worker("index"));
        awaitHeartbeats();

        index.deadLetters().redrive(letter, false, "alice");

        await().untilAsserted(() -> assertThat(workshop.done()).containsOnly("index a", "export a"));
    }

    @Test
    void each_worker_catches_up_and_any_of_them_recovers_the_events_of_all() throws Exception {
        Warren web = workshop.start(workshop.service());
        workshop.publish(new Job("past"));
        web.awaitIdle(Await.LIMIT);
        Warren index = workshop.start(worker("index").catchesUp());
        workshop.start(worker("export").catchesUp());
        await().untilAsserted(() -> assertThat(workshop.done()).containsOnly("index past", "export past"));
        workshop.publish(new Job("lost"));
        awaitRows("done", 4);
        workshop.execute("delete from inbox; delete from done");

        index.recovery().suspect(Instant.EPOCH);
        Gap gap = web.recovery().gap().orElseThrow();
        assertThat(gap.missingByHandler()).containsOnlyKeys("workshop/index", "workshop/export");
        web.recovery().recover(gap.id(), "alice");

        await().untilAsserted(() -> assertThat(workshop.done()).containsOnly("index lost", "export lost"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_redrive_of_a_past_event_waits_for_the_handler_that_caught_up(boolean otherCatchesUp) throws Exception {
        try (Warren web = workshop.start(workshop.service())) {
            workshop.publish(new Job("past"));
            web.awaitIdle(Await.LIMIT);
        }
        Warren failing = workshop.start(workshop.service()
                .catchesUp()
                .handler(
                        "index",
                        Job.class,
                        it -> it.transactional((job, transaction) -> {
                            throw new NonRetryableException("not yet");
                        })));
        UUID letter = workshop.awaitDeadLetters(1).getFirst().id();
        failing.close();
        Warren other = workshop.start(otherCatchesUp ? worker("export").catchesUp() : worker("export"));

        other.deadLetters().redrive(letter, false, "alice");
        await().until(() -> String.valueOf(other.health().get("instances")).contains("index workshop.job.v1"));
        workshop.start(worker("index").catchesUp());

        await().untilAsserted(() -> assertThat(workshop.done()).contains("index past"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_message_of_a_shared_source_reaches_the_handler_of_an_instance_that_restarts(boolean countsAsRemoved)
            throws Exception {
        try (var broker = new BrokerSetup(workshop.vhost)) {
            broker.channel().queueDeclare("jobs", true, false, false, null);
            Function<String, WarrenBuilder> consumer = it -> worker(it).consumes(Job.class, from -> from.queue("jobs"));
            Warren export = workshop.start(consumer.apply("export"));
            awaitRows("warren_queues where queue = 'workshop.handler.export.events'", 1);
            export.close();
            awaitRows("warren_instances where is_stopped", 1);
            if (countsAsRemoved) {
                workshop.execute(
                        "update warren_instances set seen_at = now() - interval '1 day', removed_before = now()");
            }
            workshop.start(consumer.apply("index"));

            for (String name : List.of("a", "b")) {
                var properties = new BasicProperties.Builder().messageId(name).build();
                broker.channel()
                        .basicPublish(
                                "",
                                "jobs",
                                properties,
                                "{\"name\":\"%s\"}".formatted(name).getBytes(StandardCharsets.UTF_8));
            }

            awaitRows("done", 2);
            workshop.start(consumer.apply("export"));

            await().untilAsserted(() ->
                    assertThat(workshop.done()).containsOnly("index a", "index b", "export a", "export b"));
        }
    }

    @Test
    void an_instance_may_lack_a_saga_while_another_runs_it_and_reports_when_none_does() throws Exception {
        var saga = SagaDefinition.of("job", Job.class, Job::name)
                .step("wait", it -> it.completesOn(Job.class).noTimeout());
        Warren worker = workshop.start(workshop.service().saga(saga));
        worker.transact(it -> worker.startSaga(it, saga, new Job("a")));

        Warren web = workshop.start(workshop.service());
        assertThat(web.health()).doesNotContainKey("storedSagas");
        worker.close();

        await().until(() -> String.valueOf(web.health().get("storedSagas")).contains("[job]"));
    }
}
