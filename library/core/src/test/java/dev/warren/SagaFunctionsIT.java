package dev.warren;

import static dev.warren.Orders.ORDER;
import static dev.warren.Orders.awaitPosition;
import static dev.warren.Orders.saga;
import static dev.warren.Orders.service;
import static dev.warren.Orders.start;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.Orders.Charge;
import dev.warren.Orders.Charged;
import dev.warren.Orders.Declined;
import dev.warren.Orders.Order;
import dev.warren.Orders.Refund;
import dev.warren.Orders.Refunded;
import dev.warren.Workshop.Note;
import dev.warren.local.Await;
import dev.warren.messaging.NonRetryableException;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaDefinition;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Functions of a definition that throw, change the data in place or make it too large. */
@Tag("slow")
class SagaFunctionsIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    SagaFunctionsIT() throws SQLException {}

    private final Set<String> broken = ConcurrentHashMap.newKeySet();
    private final List<String> seen = new CopyOnWriteArrayList<>();

    private <T> T unlessBroken(String function, T result) {
        if (broken.contains(function)) {
            throw new ArithmeticException("in " + function);
        }
        return result;
    }

    private final Effect.WithResult<Order, String> bill = Effect.returning("bill", String.class);

    private final SagaDefinition<Order> fragile = saga("order")
            .step(
                    "bill",
                    s -> s.call(bill, it -> it, (it, number) -> unlessBroken("result", it))
                            .timeout(ofMinutes(5))
                            .compensate(Refund.class, it -> new Refund(it.id())))
            .step(
                    "pay",
                    s -> s.when(it -> unlessBroken("condition", true))
                            .publish(Charge.class, it -> unlessBroken("command", new Charge(it.id(), "")))
                            .completesOn(
                                    Charged.class,
                                    (it, reply) -> unlessBroken("reply", new Order(it.id(), reply.note())))
                            .timeout(ofMinutes(5))
                            .noCompensation())
            .onSuccess(Note.class, it -> unlessBroken("success", new Note("completed " + it.note())))
            .onFailure(Note.class, (it, reason) -> unlessBroken("failure", new Note("failed")));

    private Warren startService() throws InterruptedException {
        return workshop.start(service(workshop, fragile)
                .effect(bill.handledBy((it, key) -> seen.add("billed") ? "R-1" : ""))
                .on(Charge.class, (it, tx) -> tx.publish(new Charged(it.order(), "paid")))
                .on(Refund.class, (it, tx) -> seen.add("refunded"))
                .on(Note.class, (it, tx) -> seen.add(it.name())));
    }

    @Test
    void each_function_that_throws_parks_the_instance_until_it_is_retried() throws Exception {
        var places = List.of("result bill", "condition pay", "command pay", "reply pay", "success (end)");
        places.forEach(it -> broken.add(it.substring(0, it.indexOf(' '))));
        Warren warren = startService();
        start(warren, fragile, ORDER);

        for (String place : places) {
            String function = place.substring(0, place.indexOf(' '));
            String step = place.substring(function.length() + 1);
            await().untilAsserted(() -> assertThat(awaitPosition(warren, "order", "4711", "PARKED " + step)
                            .steps()
                            .get(step)
                            .problem())
                    .contains("ArithmeticException: in " + function, "\tat dev.warren.SagaFunctionsIT.unlessBroken"));
            broken.remove(function);
            warren.sagas().retry("order", "4711", step, "operator");
        }

        await().untilAsserted(() -> assertThat(seen).containsExactly("billed", "completed paid"));
    }

    @Test
    void a_parked_instance_is_compensated_when_it_is_cancelled_and_can_end_without_its_final_event() throws Exception {
        broken.addAll(List.of("result", "failure"));
        Warren warren = startService();
        start(warren, fragile, ORDER);
        awaitPosition(warren, "order", "4711", "PARKED bill");
        await().until(() -> workshop.meters.get("warren.sagas.parked").gauge().value() == 1);

        warren.sagas().cancel("order", "4711", "stuck", "operator");
        awaitPosition(warren, "order", "4711", "PARKED (end)");
        await().until(() -> seen.contains("refunded"));
        assertThatThrownBy(() -> warren.sagas().retry("order", "4711", "(end)", "operator"))
                .hasMessageContaining("PARKED");
        warren.sagas().cancel("order", "4711", "no event", "operator");

        awaitPosition(warren, "order", "4711", "COMPENSATED");
        warren.awaitIdle(Await.LIMIT);
        assertThat(seen).containsExactly("billed", "refunded");
    }

    static final class Basket {
        public String id = "4711";
        public List<String> lines = new ArrayList<>();
    }

    @Test
    void changes_in_place_by_a_function_or_an_effect_are_stored_unless_the_function_throws() throws Exception {
        Effect<Basket> pack = Effect.named("pack");
        var saga = SagaDefinition.of("basket", Basket.class, it -> it.id)
                .step("pack", s -> s.call(pack, it -> it).timeout(ofMinutes(5)))
                .step(
                        "pay",
                        s -> s.timeout(ofMinutes(5)).completesOn(Charged.class, (it, reply) -> {
                            it.lines.add(reply.note());
                            return unlessBroken("reply", it);
                        }))
                .step("refund", s -> s.completesOn(Refunded.class).timeout(ofMinutes(5)));
        Warren warren = workshop.start(service(workshop, saga).effect(pack, (it, key) -> it.lines.add("packed")));
        broken.add("reply");
        start(warren, saga, new Basket());
        workshop.publish(new Charged("4711", "paid"));
        assertThat(awaitPosition(warren, "basket", "4711", "PARKED pay").data()).contains("[\"packed\"]");

        broken.clear();
        warren.sagas().retry("basket", "4711", "pay", "operator");

        assertThat(awaitPosition(warren, "basket", "4711", "RUNNING refund").data())
                .contains("[\"packed\",\"paid\"]");
    }

    @Test
    void data_above_the_limit_is_refused_at_the_start_and_parks_the_instance_later() throws Exception {
        var saga = saga("order")
                .step(
                        "pay",
                        s -> s.timeout(ofMinutes(5))
                                .completesOn(
                                        Charged.class, (it, reply) -> new Order(it.id(), it.note() + reply.note())));
        Warren warren = workshop.start(service(workshop, saga));

        assertThatThrownBy(() -> start(warren, saga, new Order("4711", "é".repeat(600_000))))
                .hasMessageContainingAll("1200023 bytes", "limit is 1048576");
        start(warren, saga, new Order("4711", "x".repeat(1_000_000)));
        workshop.publish(new Charged("4711", "y".repeat(50_000)));

        assertThat(awaitPosition(warren, "order", "4711", "PARKED pay")
                        .steps()
                        .get("pay")
                        .problem())
                .contains("limit is 1048576");
    }

    private Warren startWithForgedEarlyReply() throws Exception {
        var saga = saga("order")
                .step(
                        "first",
                        s -> s.completesOn(Refunded.class)
                                .failsOn(Declined.class)
                                .noTimeout())
                .step(
                        "pay",
                        s -> s.completesOn(Charged.class, (it, reply) -> {
                                    throw new NonRetryableException("forged receipt");
                                })
                                .timeout(ofMinutes(5))
                                .compensate(Refund.class, it -> new Refund(it.id())));
        Warren warren = workshop.start(service(workshop, saga).on(Refund.class, (it, tx) -> seen.add("refunded")));
        start(warren, saga, ORDER);
        workshop.publish(new Charged(ORDER.id(), "forged"));
        warren.awaitIdle(Await.LIMIT);
        return warren;
    }

    @Test
    void a_rejected_early_reply_parks_its_step_and_spares_the_reply_before_it() throws Exception {
        Warren warren = startWithForgedEarlyReply();

        workshop.publish(new Refunded(ORDER.id()));

        warren.awaitIdle(Await.LIMIT);
        assertThat(workshop.texts("select reason from dead_letters")).isEmpty();
        assertThat(awaitPosition(warren, "order", ORDER.id(), "PARKED pay")
                        .steps()
                        .get("pay")
                        .problem())
                .contains("forged receipt");
    }

    @Test
    void a_rejected_early_reply_does_not_keep_a_refusal_from_compensating_the_saga() throws Exception {
        Warren warren = startWithForgedEarlyReply();

        workshop.publish(new Declined(ORDER.id()));

        warren.awaitIdle(Await.LIMIT);
        assertThat(workshop.texts("select reason from dead_letters")).isEmpty();
        awaitPosition(warren, "order", ORDER.id(), "COMPENSATED");
        await().untilAsserted(() -> assertThat(seen).containsExactly("refunded"));
    }
}
