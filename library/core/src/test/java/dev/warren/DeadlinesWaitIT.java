package dev.warren;

import static dev.warren.Orders.awaitPosition;
import static dev.warren.Orders.find;
import static dev.warren.Orders.saga;
import static dev.warren.Orders.start;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.GetResponse;
import dev.warren.Orders.Charged;
import dev.warren.Orders.Declined;
import dev.warren.Orders.Order;
import dev.warren.Orders.Refund;
import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.Workshop.Step;
import dev.warren.local.Await;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A saga's deadline waits for the messages that have reached its queue before it. */
@Tag("slow")
class DeadlinesWaitIT {

    private static final String QUEUE = Queues.ofSaga("offer");

    @Event("bank.withdrawn.v1")
    record Withdrawn(String order) {}

    @AutoClose
    private final Workshop workshop = new Workshop();

    @AutoClose
    private final Queues queues = new Queues(workshop);

    DeadlinesWaitIT() throws Exception {}

    /** An offer becomes binding after its sleep, unless it is declined. A job only calls the function. */
    private static SagaDefinition<Order> offer(Consumer<String> onJob) {
        return saga("offer")
                .cancelsOn(Declined.class)
                .updatesOn(Job.class, (order, job) -> {
                    onJob.accept(job.name());
                    return order;
                })
                .sleep("cooling-off", ofMinutes(5));
    }

    private WarrenBuilder service(SagaDefinition<?> saga) {
        return Orders.service(workshop, saga).set("messaging.health.stall-threshold", ofSeconds(2));
    }

    private static void startAll(Warren warren, SagaDefinition<Order> saga, String... keys) throws SQLException {
        for (String key : keys) {
            start(warren, saga, new Order(key, null));
        }
    }

    /** Lets all timers expire now, which is after the messages so far. */
    private void expire() throws SQLException {
        expire("now()", "deadline is not null");
    }

    /** Both arguments are SQL expressions. */
    private void expire(String time, String condition) throws SQLException {
        workshop.execute("""
                update warren_sagas set deadline = date_trunc('milliseconds', %1$s), progress = regexp_replace(
                    progress::text, '"due":\\d+', '"due":' || floor(extract(epoch from %1$s) * 1000), 'g')::json
                where %2$s""".formatted(time, condition));
    }

    private static void awaitStall(Warren warren, String text) {
        await().untilAsserted(() ->
                assertThat((String) warren.health().get("progress")).contains(text));
    }

    @Test
    void a_pause_holds_the_reminder_and_the_timeout_of_that_saga_only_and_is_reported() throws Exception {
        var reminded = new CopyOnWriteArrayList<String>();
        var invoice = saga("invoice")
                .step(
                        "payment",
                        s -> s.completesOn(Charged.class)
                                .remind(ofMinutes(4), Note.class, it -> new Note(it.id()))
                                .timeout(ofMinutes(5)));
        var offer = offer(job -> {});
        Warren warren =
                workshop.start(service(invoice).saga(offer).on(Note.class, (it, tx) -> reminded.add(it.name())));
        startAll(warren, invoice, "paid", "unpaid");
        startAll(warren, offer, "other");
        warren.pause("saga.invoice");
        workshop.publish(new Charged("paid", ""));
        queues.awaitReady(Queues.ofSaga("invoice"), 1);

        expire();

        awaitPosition(warren, "offer", "other", "COMPLETED");
        awaitStall(warren, "expired deadlines have waited for queue " + Queues.ofSaga("invoice") + " (it is paused");
        warren.resume("saga.invoice");
        awaitPosition(warren, "invoice", "unpaid", "COMPENSATED");
        warren.awaitIdle(Await.LIMIT);
        assertThat(find(warren, "invoice", "paid").status()).isEqualTo(SagaStatus.COMPLETED);
        assertThat(reminded).doesNotContain("paid");
        await().until(() -> warren.health().get("progress").equals("up"));
    }

    @Test
    void after_downtime_a_sleep_waits_for_a_backlog_in_its_own_queue_and_in_that_of_another_application()
            throws Exception {
        queues.channel.queueDeclare("bank", true, false, false, Map.of());
        var offer = offer(job -> {}).cancelsOn(Withdrawn.class);
        Supplier<WarrenBuilder> service = () -> service(offer)
                .consumes(Withdrawn.class, from -> from.queue("bank"))
                .set("messaging.prefetch", 4);
        Warren before = workshop.start(service.get());
        startAll(before, offer, "declined", "withdrawn", "kept");
        before.pause("saga.offer");
        workshop.publish(Workshop.jobs(40));
        workshop.publish(new Declined("declined"));
        queues.awaitReady(QUEUE, 41);
        before.close();
        var plain = new BasicProperties.Builder().messageId("1").build();
        queues.channel.basicPublish("", "bank", plain, "{\"order\":\"withdrawn\"}".getBytes(UTF_8));
        queues.awaitReady("bank", 1);
        expire();

        Warren warren = workshop.start(service.get());

        awaitPosition(warren, "offer", "kept", "COMPLETED");
        assertThat(find(warren, "offer", "declined").status()).isEqualTo(SagaStatus.COMPENSATED);
        assertThat(find(warren, "offer", "withdrawn").status()).isEqualTo(SagaStatus.COMPENSATED);
    }

    @Test
    void a_deadline_waits_for_what_another_instance_has_prefetched_even_if_that_has_stopped_consuming()
            throws Exception {
        var gate = new CountDownLatch(1);
        var isBlocked = new AtomicBoolean();
        var blocking = offer(job -> {
            isBlocked.set(true);
            Workshop.pass(gate);
        });
        Warren slow = workshop.start(service(blocking));
        try {
            startAll(slow, blocking, "declined", "kept", "busy");
            workshop.execute("update warren_sagas set deadline = null where key = 'busy'");
            workshop.publish(new Job("busy"));
            await().untilTrue(isBlocked);
            workshop.publish(new Declined("declined"));
            await().until(() -> workshop.texts("select id from outbox").isEmpty());
            Warren warren = workshop.start(service(offer(job -> {})));
            slow.pause("saga.offer");

            expire();

            awaitStall(warren, "another consumer may still have earlier messages");
            await().until(() -> workshop.texts("select distinct instance from warren_consumers")
                            .size()
                    == 2);
            gate.countDown();
            awaitPosition(warren, "offer", "kept", "COMPLETED");
            assertThat(find(warren, "offer", "declined").status()).isEqualTo(SagaStatus.COMPENSATED);

            slow.resume("saga.offer");
            queues.awaitConsumers(QUEUE, 2);
            startAll(warren, blocking, "later");
            expire();
            awaitPosition(warren, "offer", "later", "COMPLETED");
        } finally {
            gate.countDown();
        }
    }

    @Test
    void a_retry_and_a_held_event_keep_only_their_own_instances_waiting() throws Exception {
        var isBroken = new AtomicBoolean(true);
        var offer = saga("offer")
                .updatesOn(Job.class, (order, job) -> {
                    if (isBroken.get()) {
                        throw new IllegalStateException("not yet");
                    }
                    return new Order(order.id(), "updated");
                })
                .updatesOn(Step.class, (order, step) -> {
                    if (step.number() == 1) {
                        throw new NonRetryableException("never");
                    }
                    return new Order(order.id(), "updated");
                })
                .sleep("cooling-off", ofMinutes(5));
        Warren warren = workshop.start(service(offer).set("messaging.deadline-interval", ofMillis(10)));
        startAll(warren, offer, "retried", "held", "parked", "other");
        warren.pause("saga.offer");
        workshop.publish(new Step("held", 1), new Step("held", 2), new Step("parked", 1));
        var steps = queues.take(QUEUE, 3);
        queues.put(QUEUE, steps);
        warren.resume("saga.offer");
        var letters = workshop.awaitDeadLetters(2);
        workshop.publish(new Job("retried"));
        await().until(() ->
                !workshop.texts("select id from outbox where said_at > now()").isEmpty());

        expire();

        awaitPosition(warren, "offer", "other", "COMPLETED");
        awaitPosition(warren, "offer", "parked", "COMPLETED");
        // It is in the inbox until its batch holds it again, and that batch looks for deadlines too.
        String returns = "select max(returns_at) from warren_returning_messages";
        var before = workshop.texts(returns);
        queues.put(QUEUE, steps.subList(1, 2));
        await().until(() -> !workshop.texts(returns).equals(before));
        assertThat(workshop.texts("select key from warren_sagas where status = 'RUNNING'"))
                .containsExactlyInAnyOrder("retried", "held");
        isBroken.set(false);
        awaitStall(warren, "a deadline has been overdue");
        for (var letter : letters) {
            warren.deadLetters().discard(letter.id(), "invalid", "test");
        }
        awaitPosition(warren, "offer", "retried", "COMPLETED");
        awaitPosition(warren, "offer", "held", "COMPLETED");
        assertThat(workshop.texts("select inbox_id from warren_returning_messages where returns_at > now() + '1 day'"))
                .as("a released event that never reaches the inbox must not hold a deadline")
                .isEmpty();
        assertThat(workshop.texts("select key from warren_sagas where data ->> 'note' = 'updated'"))
                .containsExactlyInAnyOrder("retried", "held");
    }

    /** The first step of each offer becomes a dead letter. */
    private static SagaDefinition<Order> offerWithSteps() {
        return saga("offer")
                .updatesOn(Step.class, (order, step) -> {
                    if (step.number() == 1) {
                        throw new NonRetryableException("never");
                    }
                    return new Order(order.id(), "updated");
                })
                .sleep("cooling-off", ofMinutes(5));
    }

    /** Returns the dead letter behind which the update is held. */
    private UUID holdUpdate() throws SQLException {
        workshop.publish(new Step("held", 1), new Step("held", 2));
        await().until(() -> workshop.texts("select message_id from held_events").size() == 1);
        return workshop.awaitDeadLetters(1).getFirst().id();
    }

    private void awaitCompletionWithUpdate(Warren warren) throws SQLException {
        awaitPosition(warren, "offer", "held", "COMPLETED");
        assertThat(workshop.texts("select data ->> 'note' from warren_sagas where key = 'held'"))
                .containsExactly("updated");
    }

    @Test
    void a_deadline_waits_for_an_event_that_has_been_held_for_weeks() throws Exception {
        var offer = offerWithSteps();
        Warren warren = workshop.start(service(offer).set("messaging.retention.interval", ofSeconds(1)));
        startAll(warren, offer, "held", "other");
        UUID letter = holdUpdate();
        workshop.execute("""
                update warren_returning_messages set returns_at = returns_at - interval '30 days';
                insert into warren_returning_messages select gen_random_uuid(), '', published_at, returns_at
                from warren_returning_messages""");
        String unrelated = "select inbox_id from warren_returning_messages where scope = ''";
        await().until(() -> workshop.texts(unrelated).isEmpty());

        expire();

        awaitPosition(warren, "offer", "other", "COMPLETED");
        warren.deadLetters().discard(letter, "invalid", "test");
        awaitCompletionWithUpdate(warren);
    }

    @Test
    void a_deadline_waits_for_a_held_event_while_its_release_is_being_committed() throws Exception {
        var offer = offerWithSteps();
        Warren warren = workshop.start(service(offer));
        startAll(warren, offer, "held", "before the commit", "after the commit");
        UUID letter = holdUpdate();

        var discard = new FutureTask<>(() -> warren.deadLetters().discard(letter, "invalid", "test"));
        try (var blocker = workshop.database.getConnection()) {
            blocker.setAutoCommit(false);
            Sql.update(blocker, "lock table outbox in share mode");
            Thread.startVirtualThread(discard);
            await().until(() -> !workshop.texts("""
                    select pid from pg_stat_activity where datname = current_database()
                    and wait_event_type = 'Lock' and query ~ 'insert into.*outbox'""").isEmpty());
            expire("now()", "key <> 'after the commit'");
            awaitPosition(warren, "offer", "before the commit", "COMPLETED");
            warren.pause("saga.offer");
            blocker.commit();
        }
        discard.get();
        // The query that finds this deadline has also looked at that of the held event.
        expire("now() - interval '1 hour'", "key = 'after the commit'");
        awaitPosition(warren, "offer", "after the commit", "COMPLETED");
        warren.resume("saga.offer");

        awaitCompletionWithUpdate(warren);
    }

    @Test
    void a_deadline_waits_for_a_message_that_only_the_next_release_can_read() throws Exception {
        var next = offer(job -> {}).cancelsOn(Refund.class);
        var offer = offer(job -> {});
        Warren old = workshop.start(service(offer).publishes(Refund.class));
        workshop.start(service(next)).close();
        startAll(old, offer, "refunded", "kept");
        old.transact(it -> {
            old.publish(it, new Refund("refunded"));
            return true;
        });
        await().until(() ->
                !workshop.texts("select id from outbox where said_at > now()").isEmpty());

        expire();

        awaitStall(old, "a deadline has been overdue");
        Warren warren = workshop.start(service(next));
        old.close();
        awaitPosition(warren, "offer", "kept", "COMPLETED");
        assertThat(find(warren, "offer", "refunded").status()).isEqualTo(SagaStatus.COMPENSATED);
    }

    @Test
    void a_queue_that_never_empties_does_not_starve_a_deadline() throws Exception {
        var templates = new CopyOnWriteArrayList<GetResponse>();
        var isFlowing = new AtomicBoolean(true);
        var offer = offer(job -> {
            if (isFlowing.get()) {
                publishCopy(templates.getFirst());
            }
        });
        Warren warren =
                workshop.start(service(offer).set("messaging.prefetch", 8).set("messaging.batch-size", 1));
        startAll(warren, offer, "kept", "busy");
        workshop.execute("update warren_sagas set deadline = null where key = 'busy'");
        warren.pause("saga.offer");
        workshop.publish(new Job("busy"));
        templates.addAll(queues.take(QUEUE, 1));
        for (int i = 0; i < 30; i++) {
            publishCopy(templates.getFirst());
        }
        expire();

        warren.resume("saga.offer");

        awaitPosition(warren, "offer", "kept", "COMPLETED");
        isFlowing.set(false);
    }

    private void publishCopy(GetResponse message) {
        String id = UUID.randomUUID().toString();
        var headers = new HashMap<>(message.getProps().getHeaders());
        headers.replace("cloudEvents:id", id);
        try {
            queues.channel.basicPublish(
                    "",
                    QUEUE,
                    message.getProps().builder().messageId(id).headers(headers).build(),
                    message.getBody());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void a_consumer_that_does_not_report_delays_a_deadline_only_for_a_while() throws Exception {
        var offer = offer(job -> {});
        Warren warren = workshop.start(service(offer));
        startAll(warren, offer, "kept");
        queues.channel.basicConsume(QUEUE, true, (tag, message) -> {}, tag -> {});

        expire();

        awaitStall(warren, "another consumer may still have earlier messages");
        awaitPosition(warren, "offer", "kept", "COMPLETED");
    }
}
