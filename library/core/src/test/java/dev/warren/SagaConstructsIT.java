package dev.warren;

import static dev.warren.Orders.ORDER;
import static dev.warren.Orders.PAY;
import static dev.warren.Orders.awaitPosition;
import static dev.warren.Orders.find;
import static dev.warren.Orders.saga;
import static dev.warren.Orders.service;
import static dev.warren.Orders.start;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.Orders.Charge;
import dev.warren.Orders.Charged;
import dev.warren.Orders.Order;
import dev.warren.Orders.Refunded;
import dev.warren.Workshop.Job;
import dev.warren.messaging.Retries;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaDefinition;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Updates, late replies and repairs where they meet lists, loops and pivots. */
@Tag("slow")
class SagaConstructsIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    SagaConstructsIT() throws SQLException {}

    @Test
    void a_reply_from_outside_the_handler_reaches_its_item_even_from_the_handler_of_another_command() throws Exception {
        var saga = saga("order")
                .forEach(
                        "sign",
                        it -> List.of("ann", "bob"),
                        it -> it,
                        s -> s.publish(Charge.class, it -> new Charge(it.data().id(), it.item()))
                                .completesOn(
                                        Charged.class,
                                        (it, reply) -> it.with(new Order(
                                                it.data().id(),
                                                it.data().note() + " " + it.item() + ":" + reply.note())))
                                .noTimeout());
        var other = saga("other").step("job", s -> s.publish(Job.class, it -> new Job(it.id())));
        Map<String, UUID> tasks = new ConcurrentHashMap<>();
        var running = new ArrayList<Warren>();
        Warren warren = workshop.start(service(workshop, saga)
                .saga(other)
                .on(Charge.class, (it, tx) -> tasks.put(it.saga(), tx.message().id()))
                .on(
                        Job.class,
                        (it, tx) -> running.getFirst()
                                .reply(tx.connection(), tasks.get("ann"), new Charged("4711", "later"))));
        running.add(warren);
        start(warren, saga, new Order("4711", "signed"));
        await().until(() -> tasks.size() == 2);

        warren.transact(it -> {
            warren.reply(it, tasks.get("bob"), new Charged("4711", "first"));
            return true;
        });
        await().until(() -> find(warren, "order", "4711").data().contains("first"));
        start(warren, other, ORDER);

        assertThat(awaitPosition(warren, "order", "4711", "COMPLETED").data()).contains("signed bob:first ann:later");
    }

    @Test
    void an_unanswered_step_after_the_pivot_is_reported_and_can_be_skipped() throws Exception {
        var saga = saga("order")
                .step("pay", s -> s.call(PAY, it -> it).timeout(ofMinutes(1)).pivot())
                .step(
                        "bill",
                        s -> s.publish(Charge.class, it -> new Charge(it.id(), ""))
                                .completesOn(Charged.class)
                                .timeout(ofMillis(50))
                                .retries(Retries.times(1, ofMillis(10))));
        Warren warren = workshop.start(
                service(workshop, saga).effect(PAY, (it, key) -> {}).on(Charge.class, (it, tx) -> {}));
        start(warren, saga, ORDER);
        awaitPosition(warren, "order", "4711", "PARKED bill");
        await().until(() -> workshop.meters.get("warren.sagas.parked").gauge().value() == 1);

        warren.sagas().skip("order", "4711", "bill", "Sent by post", "operator");

        awaitPosition(warren, "order", "4711", "COMPLETED");
    }

    static final class Basket {
        public String id = "4711";
        public List<String> lines = new ArrayList<>(List.of("pen"));
    }

    @Test
    void an_update_in_place_changes_no_request_and_leaves_no_trace_if_it_is_rejected() throws Exception {
        Effect<Basket> pack = Effect.named("pack");
        Effect<Basket> unpack = Effect.named("unpack");
        var saga = SagaDefinition.of("basket", Basket.class, it -> it.id)
                .step(
                        "pack",
                        s -> s.call(pack, it -> it)
                                .timeout(ofMinutes(5))
                                .retries(Retries.times(1, ofMillis(10)))
                                .compensate(unpack, it -> it))
                .step(
                        "bill",
                        s -> s.publish(Charge.class, it -> new Charge(it.id, "" + it.lines))
                                .completesOn(Refunded.class)
                                .noTimeout())
                .updatesOn(Charged.class, (it, line) -> {
                    it.lines.add(line.note());
                    return it;
                });
        var requests = new CopyOnWriteArrayList<String>();
        var updated = new CountDownLatch(1);
        Warren warren = workshop.start(service(workshop, saga)
                .on(Charge.class, (it, tx) -> {})
                .effect(unpack, (it, key) -> {
                    requests.add("unpack " + it.lines);
                    if (requests.size() == 3) {
                        it.lines.add("a change that cannot be stored");
                    }
                })
                .effect(pack, (it, key) -> {
                    requests.add("pack " + it.lines);
                    if (requests.size() == 1) {
                        updated.await();
                        throw new IllegalStateException("The answer was lost");
                    }
                }));
        start(warren, saga, new Basket());
        await().until(() -> !requests.isEmpty());
        workshop.publish(new Charged("4711", "ink"));
        await().until(() -> find(warren, "basket", "4711").data().contains("ink"));
        updated.countDown();
        awaitPosition(warren, "basket", "4711", "RUNNING bill");

        workshop.publish(new Charged("4711", "pad"));
        assertThat(workshop.awaitDeadLetters(1).getFirst().reason()).contains("what step bill has requested");
        warren.sagas().cancel("basket", "4711", "withdrawn", "operator");
        awaitPosition(warren, "basket", "4711", "PARKED pack");
        warren.sagas().retry("basket", "4711", "pack", "operator");

        assertThat(awaitPosition(warren, "basket", "4711", "COMPENSATED").data())
                .doesNotContain("pad");
        assertThat(requests).containsExactly("pack [pen]", "pack [pen]", "unpack [pen]", "unpack [pen]");
    }

    private static SagaDefinition<Order> twoLoops(boolean paysInFirst) {
        SagaDefinition<Order> saga = saga("order");
        for (String loop : List.of("first", "second")) {
            saga = saga.repeat(loop, it -> loop.equals("second") || it.note() == null, it -> {
                var body = it.sleep(loop + "-pause", loop.equals("first") ? ofMillis(1) : ofDays(1));
                return loop.equals("first") != paysInFirst
                        ? body
                        : body.step(
                                "pay",
                                s -> s.publish(Charge.class, order -> new Charge(order.id(), ""))
                                        .completesOn(
                                                Charged.class, (order, reply) -> new Order(order.id(), reply.note()))
                                        .noTimeout());
            });
        }
        return saga;
    }

    @Test
    void the_release_check_refuses_a_step_that_would_use_the_keys_of_its_former_loop_again() throws Exception {
        Warren warren = workshop.start(service(workshop, twoLoops(true))
                .on(Charge.class, (it, tx) -> tx.publish(new Charged(it.order(), "paid"))));
        start(warren, twoLoops(true), ORDER);
        awaitPosition(warren, "order", "4711", "RUNNING second-pause");

        assertThat(service(workshop, twoLoops(true)).checkSagas()).isEmpty();
        assertThat(service(workshop, twoLoops(false)).checkSagas())
                .singleElement()
                .asString()
                .contains("pay, which has moved to another loop");
        assertThatThrownBy(() -> workshop.start(service(workshop, twoLoops(false))))
                .hasMessageContaining("pay, which has moved to another loop");
    }

    @Test
    void a_function_that_throws_does_not_undo_the_migration_of_the_data() throws Exception {
        var saga = saga("order")
                .step(
                        "pay",
                        s -> s.noTimeout().completesOn(Charged.class, (it, reply) -> {
                            throw new ArithmeticException();
                        }));
        Warren before = workshop.start(service(workshop, saga));
        start(before, saga, ORDER);
        before.close();
        Warren warren = workshop.start(service(workshop, saga.migrateData(2, json -> json.put("note", "migrated"))));

        workshop.publish(new Charged("4711", "paid"));

        assertThat(awaitPosition(warren, "order", "4711", "PARKED pay").data()).contains("migrated");
    }
}
