package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.Workshop.Step;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaDefinition;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What counts as a stall, and what does not. {@link FrozenThreadsIT} covers the causes. */
@Tag("slow")
class ProgressIT {
    private static final Duration THRESHOLD = Duration.ofSeconds(3);

    @AutoClose
    private final Workshop shop = new Workshop();

    ProgressIT() throws SQLException {}

    private WarrenBuilder service() {
        return shop.service().set("messaging.health.stall-threshold", THRESHOLD);
    }

    @Test
    void a_held_event_is_a_stall_but_a_paused_handler_a_long_timeout_and_later_events_are_not() throws Exception {
        var gate = new CountDownLatch(1);
        Warren warren = shop.start(service()
                .handler("paused", Job.class, it -> it.transactional((job, transaction) -> {}))
                .handler(
                        "slow",
                        Note.class,
                        it -> it.concurrency(1)
                                .timeout(Duration.ofHours(1))
                                .transactional((note, transaction) -> Workshop.pass(gate)))
                .on(Step.class, (step, transaction) -> {
                    if (step.number() == 1 && gate.getCount() > 0) {
                        throw new NonRetryableException("not yet");
                    }
                }));
        warren.pause("paused");
        warren.transact(it -> warren.publishAt(Instant.now().plusSeconds(100), it, new Job("later")));
        shop.publish(new Job("waits"), new Note("runs"), new Step("a", 1), new Step("a", 2));

        // By then, the depth of the paused handler's queue has been known for longer than the threshold.
        await().until(() -> gauge("warren.work.oldest.age", "held") > 12);
        await().untilAsserted(() -> assertThat(progress(warren))
                .matches("stalled: an ordered event has waited for an earlier one for \\d+ s"));
        assertThat(gauge("warren.work.stalled", "held")).isOne();
        assertThat(ages(warren).keySet()).containsExactly("unsent", "retries", "due", "held", "backlog");
        assertThat(ages(warren).get("held")).isGreaterThan(10);

        gate.countDown();
        warren.deadLetters().redrive(shop.awaitDeadLetters(1).getFirst().id(), false, "test");
        await().until(() -> progress(warren).equals("up"));
        assertThat(gauge("warren.work.stalled", "held")).isZero();
    }

    @Test
    void unsent_events_and_overdue_retries_are_reported_and_the_service_stays_ready() throws Exception {
        try (var proxy = new StallingProxy(shop.vhost, ServerSocketFactory.getDefault())) {
            Warren warren = shop.start(service()
                    .broker(shop.vhost.amqpUri().toString().replace(":" + shop.vhost.port(), ":" + proxy.port()))
                    .set("messaging.outbox.confirm-timeout", Duration.ofSeconds(20))
                    .retries(Job.class, Retries.times(1, Duration.ofMillis(300)))
                    .on(Job.class, (job, transaction) -> {
                        if (transaction.message().attempt() == 1) {
                            proxy.stall();
                            throw new IllegalStateException("once");
                        }
                    }));
            shop.publish(new Job("retried"));
            await().until(() -> progress(warren).contains("a retry for queue workshop.events has been overdue"));

            shop.publish(new Note("unsent"));

            await().until(() -> gauge("warren.work.stalled", "unsent") == 1);
            assertThat(progress(warren)).contains("an event for exchange 'workshop.events'");
            assertThat(warren.isReady()).isTrue();
        }
    }

    @Test
    void a_deadline_that_cannot_be_stored_is_reported_while_other_sagas_continue() throws Exception {
        var saga = SagaDefinition.of("job", Job.class, Job::name)
                .step("wait", step -> step.completesOn(Job.class).timeout(Duration.ofSeconds(1)));
        Warren warren = shop.start(service().saga(saga));
        warren.transact(it -> {
            warren.startSaga(it, saga, new Job("stuck"));
            return Sql.update(it, "alter table warren_sagas add check (key <> 'stuck') not valid");
        });

        await().until(() -> progress(warren).contains("a deadline has been overdue"));
    }

    private static String progress(Warren warren) {
        return (String) warren.health().get("progress");
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Long> ages(Warren warren) {
        return (Map<String, Long>) warren.health().get("oldestWorkSeconds");
    }

    private double gauge(String name, String work) {
        return shop.meters.get(name).tag("work", work).gauge().value();
    }
}
