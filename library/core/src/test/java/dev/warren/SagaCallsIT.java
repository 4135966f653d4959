package dev.warren;

import static dev.warren.Orders.ORDER;
import static dev.warren.Orders.PAY;
import static dev.warren.Orders.REPAY;
import static dev.warren.Orders.awaitPosition;
import static dev.warren.Orders.find;
import static dev.warren.Orders.saga;
import static dev.warren.Orders.service;
import static dev.warren.Orders.start;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Orders.Charged;
import dev.warren.Orders.Order;
import dev.warren.Workshop.Job;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaDefinition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How the calls of effects share the service, time out and fail. */
@Tag("slow")
class SagaCallsIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    SagaCallsIT() throws SQLException {}

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final CountDownLatch gate = new CountDownLatch(1);

    private static SagaDefinition<Order> calling(Effect<Order> effect, Duration timeout) {
        return saga(effect.name())
                .step("call", s -> s.call(effect, it -> it).timeout(timeout).retries(Retries.NONE));
    }

    private List<String> statuses(String saga) throws SQLException {
        return workshop.texts("select status from warren_sagas where saga = '%s'".formatted(saga));
    }

    @Test
    void a_call_that_ignores_its_interruption_is_reported_and_holds_up_only_its_own_effect() throws Exception {
        var stuck = calling(PAY, ofMillis(100));
        var healthy = calling(REPAY, ofMinutes(5));
        var released = new Semaphore(0);
        Warren warren = workshop.start(service(workshop, stuck)
                .saga(healthy)
                .set("messaging.effect-concurrency", 1)
                .set("messaging.health.stall-threshold", ofSeconds(5))
                .effect(PAY, (it, key) -> {
                    calls.add(it.id());
                    if (it.id().equals("first")) {
                        released.acquireUninterruptibly();
                    }
                })
                .effect(REPAY, (it, key) -> {}));
        try {
            start(warren, stuck, new Order("first", null));
            await().until(() -> calls.size() == 1);
            start(warren, stuck, new Order("second", null));
            start(warren, healthy, ORDER);

            awaitPosition(warren, "repay", "4711", "COMPLETED");
            await().untilAsserted(() ->
                    assertThat(warren.health().get("progress")).asString().contains("effect pay"));
            var waiting = find(warren, "pay", "second").steps().get("call");
            assertThat(List.of(waiting.isQueued(), waiting.attempts())).containsExactly(true, 0);
        } finally {
            released.release();
        }
        await().untilAsserted(() -> assertThat(calls).containsExactly("first", "second"));
    }

    @Test
    void a_backlog_outlasts_the_timeout_and_a_restart_without_using_an_attempt() throws Exception {
        var saga = calling(PAY, ofSeconds(3)).startsOn(Job.class, job -> new Order(job.name(), null));
        Supplier<WarrenBuilder> service = () -> service(workshop, saga)
                .set("messaging.effect-concurrency", 2)
                .set("messaging.effect-backlog", 2)
                .effect(PAY, (it, key) -> {
                    // The latency of the other system.
                    gate.await(200, TimeUnit.MILLISECONDS);
                    calls.add(it.id());
                });
        Warren first = workshop.start(service.get());
        workshop.publish(Workshop.jobs(60));
        await().until(() -> calls.size() >= 4);
        first.close();
        workshop.start(service.get());

        await().untilAsserted(() -> assertThat(statuses("pay")).hasSize(60).doesNotContain("RUNNING"));
        assertThat(statuses("pay")).containsOnly("COMPLETED");
        assertThat(calls).hasSize(60).doesNotHaveDuplicates();
        assertThat(workshop.texts("select key from warren_saga_calls")).isEmpty();
    }

    @Test
    void an_overdue_call_is_interrupted_before_it_is_compensated() throws Exception {
        var saga = saga("order")
                .step(
                        "pay",
                        s -> s.call(PAY, it -> it)
                                .timeout(ofMillis(50))
                                .retries(Retries.NONE)
                                .compensate(REPAY, it -> it));
        Warren warren = workshop.start(service(workshop, saga)
                .effect(PAY, (it, key) -> {
                    try {
                        gate.await();
                    } finally {
                        calls.add("interrupted");
                    }
                })
                .effect(REPAY, (it, key) -> calls.add("compensated")));
        start(warren, saga, ORDER);

        assertThat(awaitPosition(warren, "order", "4711", "COMPENSATED").reason())
                .isEqualTo("pay timed out");
        assertThat(calls).startsWith("interrupted", "compensated");
    }

    @Test
    void only_a_refusal_is_not_compensated() throws Exception {
        var saga = saga("order")
                .step(
                        "pay",
                        s -> s.call(PAY, it -> it)
                                .timeout(ofMinutes(5))
                                .retries(Retries.times(5, ofMinutes(5))
                                        .except(IOException.class)
                                        .except(AssertionError.class))
                                .compensate(REPAY, it -> it));
        Map<String, Throwable> failures = Map.of(
                "refused", new NonRetryableException("declined"),
                "excluded", new UncheckedIOException(new IOException("reset")),
                "error", new AssertionError("bug"));
        Warren warren = workshop.start(service(workshop, saga)
                .effect(PAY, (it, key) -> Workshop.throwUndeclared(failures.get(it.id())))
                .effect(REPAY, (it, key) -> calls.add(it.id())));

        for (String key : failures.keySet()) {
            start(warren, saga, new Order(key, null));
            awaitPosition(warren, "order", key, "COMPENSATED");
        }
        assertThat(calls).containsExactlyInAnyOrder("excluded", "error");
    }

    @Test
    void an_outage_extends_a_timeout_by_their_overlap_and_no_retry_delay() throws Exception {
        var saga = saga("order")
                .parallel(p -> p.step("wait", s -> s.completesOn(Charged.class).timeout(ofHours(5)))
                        .step(
                                "pay",
                                s -> s.call(PAY, it -> it)
                                        .timeout(ofMinutes(5))
                                        .retries(Retries.times(1, ofHours(1)))));
        Warren warren = workshop.start(service(workshop, saga).effect(PAY, (it, key) -> {
            throw new IOException("down");
        }));
        start(warren, saga, ORDER);
        var before = await().until(
                        () -> find(warren, "order", "4711"),
                        it -> it.history().getLast().input().contains("failed"));

        workshop.execute("""
                update warren_sagas set timeout_since = timeout_since - interval '20 minutes';
                update publishing set last_at = last_at - interval '3 hours'""");

        var after = await().until(
                        () -> find(warren, "order", "4711"), it -> !it.steps().equals(before.steps()));
        assertThat(Duration.between(
                        before.steps().get("wait").due(),
                        after.steps().get("wait").due()))
                .isBetween(ofMinutes(20), ofMinutes(25));
        assertThat(after.steps().get("pay")).isEqualTo(before.steps().get("pay"));
        assertThat(after.deadline()).isEqualTo(before.deadline());
    }

    @Test
    void a_slow_extension_of_the_deadlines_is_not_taken_for_another_outage() throws Exception {
        workshop.start(service(workshop, saga("order").sleep("wait", ofHours(1))));
        workshop.execute("""
        create function slowly() returns trigger language plpgsql as $$ begin
            insert into done default values; perform pg_sleep(6); return null;
        end $$;
        create trigger slowly after update on warren_sagas execute function slowly();
        update publishing set last_at = last_at - interval '1 hour'""");

        await().until(() -> workshop.texts("select 1 from publishing where last_at > now() - interval '3 seconds'")
                        .size()
                == 1);
        assertThat(workshop.done()).isNotEmpty();
    }
}
