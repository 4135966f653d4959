package dev.warren;

import static dev.warren.Orders.ORDER;
import static dev.warren.Orders.PAY;
import static dev.warren.Orders.awaitPosition;
import static dev.warren.Orders.find;
import static dev.warren.Orders.saga;
import static dev.warren.Orders.service;
import static dev.warren.Orders.start;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.Orders.Charged;
import dev.warren.Orders.Declined;
import dev.warren.Orders.Order;
import dev.warren.Orders.Refund;
import dev.warren.Workshop.Note;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.StepBuilder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two releases of a saga in one database. */
@Tag("slow")
class SagaReleasesIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    SagaReleasesIT() throws SQLException {}

    record Voucher(String id, String note, String voucher) {}

    private static <T> SagaDefinition<T> waiting(SagaDefinition<T> saga, Consumer<StepBuilder<T>> more) {
        return saga.step(
                "pay",
                more.andThen(s ->
                        s.completesOn(Charged.class).failsOn(Declined.class).timeout(ofMinutes(5))));
    }

    private final SagaDefinition<Order> old = waiting(saga("order"), s -> {});
    private final SagaDefinition<Order> withStep =
            old.step("note", s -> s.publish(Note.class, it -> new Note(it.id())));

    private Warren run(SagaDefinition<?> release) throws InterruptedException {
        return workshop.start(service(workshop, release)
                .set("messaging.health.stall-threshold", ofSeconds(5))
                .on(Note.class, (it, tx) -> Workshop.store(tx, "note " + it.name()))
                .on(Refund.class, (it, tx) -> Workshop.store(tx, "refund " + it.order())));
    }

    private void ageHeartbeats() throws SQLException {
        workshop.execute("update warren_saga_definitions set seen_at = seen_at - interval '1 hour'");
    }

    @Test
    void the_start_is_refused_while_a_process_of_format_6_runs_the_saga() throws Exception {
        run(old).close();
        workshop.execute("insert into warren_saga_definitions values ('of format 6', 'order', '{pay}', now(), now())");

        assertThatThrownBy(() -> run(old)).hasMessageContainingAll("data format 6", "Stop all instances");

        ageHeartbeats();
        run(old);
    }

    @Test
    void a_saga_that_only_sleeps_gets_its_first_command_in_a_rolling_release() throws Exception {
        var sleeping = saga("order").sleep("wait", ofDays(1));
        run(sleeping);

        Warren next = run(sleeping.step("note", s -> s.publish(Note.class, it -> new Note(it.id()))));

        assertThat(next.sagas().names()).containsExactly("order");
    }

    @Test
    void an_old_process_leaves_a_deadline_to_a_new_one_and_reports_that_none_runs() throws Exception {
        var next = saga("order")
                .step(
                        "pay",
                        s -> s.completesOn(Charged.class)
                                .failsOn(Declined.class)
                                .timeout(ofHours(1))
                                .compensate(Refund.class, it -> new Refund(it.id())));
        Warren before = run(old);
        Warren stopped = run(next);
        start(stopped, next, ORDER);
        stopped.close();
        ageHeartbeats();
        workshop.execute("""
                update warren_sagas set deadline = now(), progress = regexp_replace(progress::text, '"due":\\d+', '"due":1')::json""");

        await().untilAsserted(() ->
                assertThat(before.health().get("progress")).asString().contains("newer release"));
        assertThatThrownBy(() -> before.sagas().cancel("order", "4711", "stuck", "operator"))
                .hasMessageContaining("newer release");
        assertThat(find(before, "order", "4711").status()).isEqualTo(SagaStatus.RUNNING);

        run(next);
        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("refund 4711"));
    }

    @Test
    void no_instance_skips_a_new_step_and_an_old_process_can_restart_meanwhile() throws Exception {
        run(old).close();
        Warren next = run(withStep);
        for (int i = 0; i < 10; i++) {
            start(next, withStep, new Order("order " + i, null));
        }
        run(old);
        for (int i = 0; i < 10; i++) {
            workshop.publish(new Charged("order " + i, "paid"));
        }

        await().until(() -> next.sagas().waiting().isEmpty());
        await().untilAsserted(() -> assertThat(workshop.done()).hasSize(10));
        assertThat(workshop.texts("select id from dead_letters")).isEmpty();
    }

    @Test
    void a_rollback_continues_the_instances_that_it_can_continue_without_a_loss() throws Exception {
        run(old).close();
        var next = old.retention(ofDays(90));
        try (Warren warren = run(next)) {
            start(warren, next, ORDER);
        }
        ageHeartbeats();

        Warren back = run(old);
        workshop.publish(new Charged("4711", "paid"));

        awaitPosition(back, "order", "4711", "COMPLETED");
    }

    @Test
    void a_rollback_that_would_skip_a_step_is_refused_until_an_operator_gives_the_step_up() throws Exception {
        run(old).close();
        try (Warren warren = run(withStep)) {
            start(warren, withStep, ORDER);
        }
        ageHeartbeats();
        String problem = service(workshop, old).checkSagas().getFirst();
        assertThatThrownBy(() -> run(old)).hasMessageContainingAll("would skip its steps [note]");

        workshop.execute(problem.substring(problem.indexOf("delete from")));
        Warren back = run(old);
        workshop.publish(new Charged("4711", "paid"));

        awaitPosition(back, "order", "4711", "COMPLETED");
    }

    @Test
    void a_field_is_not_dropped_even_after_its_release_was_given_up() throws Exception {
        Warren before = run(old);
        var next = waiting(SagaDefinition.of("order", Voucher.class, Voucher::id), s -> {});
        try (Warren warren = run(next)) {
            start(warren, next, new Voucher("4711", null, "SPRING"));
        }
        workshop.execute(
                "delete from warren_saga_definitions where created_at > (select min(created_at) from warren_saga_definitions)");

        await().untilAsserted(
                        () -> assertThatThrownBy(() -> before.sagas().cancel("order", "4711", "stuck", "operator"))
                                .hasMessageContaining("\"voucher\""));
    }

    /** Leaves 2,001 waiting instances, of which the copies have the numbers 1 to 2,000 as keys, from old to new. */
    private void storeMany(SagaDefinition<Order> saga) throws Exception {
        try (Warren warren = run(saga)) {
            start(warren, saga, ORDER);
        }
        workshop.execute("""
                insert into warren_sagas (saga, key, status, step, since, deadline, data, progress, history)
                select saga, n, status, step, since + n * interval '1 ms', deadline,
                    json_build_object('id', n::text), progress, history
                from warren_sagas, generate_series(1, 2000) as n""");
        ageHeartbeats();
    }

    @Test
    void a_release_that_would_strand_many_instances_is_refused_with_their_number() throws Exception {
        storeMany(old);

        assertThatThrownBy(() -> run(SagaDefinition.of("order", Order.class, Order::id)
                        .step("note", s -> s.publish(Note.class, it -> new Note(it.id())))))
                .hasMessageContaining("2001 active instances");
    }

    @Test
    void a_release_that_drops_a_compensation_is_refused_for_an_instance_outside_the_sample() throws Exception {
        var next = waiting(
                saga("order")
                        .step(
                                "held",
                                s -> s.when(it -> false).completesOn(Note.class).noTimeout()),
                s -> {});
        storeMany(waiting(
                saga("order")
                        .step("held", s -> s.when(it -> false).compensate(Refund.class, it -> new Refund(it.id()))),
                s -> {}));
        workshop.execute("""
                update warren_sagas set progress = replace(progress::text, '"SKIPPED"', '"COMPLETED","attempts":1')::json
                where key = '1000'""");

        assertThatThrownBy(() -> run(next)).hasMessageContainingAll("1 active instance", "no longer be compensated");
    }

    @Test
    void an_instance_outside_the_sample_is_reported_after_the_start() throws Exception {
        storeMany(old);
        workshop.execute("update warren_sagas set data = '{\"id\":{}}' where key = '1000'");

        Warren next = run(withStep);

        await().untilAsserted(() ->
                assertThat(next.health().get("storedSagas")).asString().contains("1 active instance"));
    }

    @Test
    void a_running_instance_of_the_previous_warren_keeps_its_idempotency_key() throws Exception {
        var saga = saga("order").step("pay", s -> s.call(PAY, it -> it).timeout(ofMinutes(5)));
        var keys = new CopyOnWriteArrayList<String>();
        workshop.start(service(workshop, saga).effect(PAY, (it, key) -> keys.add(key)));

        workshop.execute("""
                insert into warren_sagas (saga, key, status, step, since, deadline, data, progress, history)
                values ('order', '4711', 'RUNNING', 'pay', now(), 'epoch', '{"id":"4711"}',
                    '{"version":1,"status":"RUNNING","steps":{"pay":{"status":"RUNNING","attempts":1,"sent":true,"due":1}}}', '')""");

        await().untilAsserted(() -> assertThat(keys)
                .containsExactly(UUID.nameUUIDFromBytes("order/pay/0/4711".getBytes(StandardCharsets.UTF_8))
                        .toString()));
    }
}
