package dev.warren;

import static dev.warren.Orders.ORDER;
import static dev.warren.Orders.PAY;
import static dev.warren.Orders.awaitPosition;
import static dev.warren.Orders.saga;
import static dev.warren.Orders.service;
import static dev.warren.Orders.start;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.Orders.Charge;
import dev.warren.Orders.Charged;
import dev.warren.Orders.Declined;
import dev.warren.Orders.Order;
import dev.warren.Workshop.Note;
import dev.warren.local.Await;
import dev.warren.messaging.NonRetryableException;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.StepBuilder;
import java.sql.SQLException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replies that have the wrong key, and replies that are the final event of another saga. */
@Tag("slow")
class SagaRepliesIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    SagaRepliesIT() throws SQLException {}

    private static SagaDefinition<Order> paying(String name) {
        return saga(name)
                .step(
                        "pay",
                        s -> s.publish(Charge.class, it -> new Charge(it.id(), name))
                                .completesOn(Charged.class)
                                .timeout(ofHours(1)));
    }

    @Test
    void a_reply_with_another_key_fails_only_in_its_own_saga_and_arrives_after_the_remedy() throws Exception {
        var saga = paying("order");
        Warren warren = workshop.start(service(workshop, saga)
                .saga(paying("bystander"))
                .on(
                        Charge.class,
                        (it, transaction) -> transaction.publish(new Charged("receipt", "for " + it.order()))));
        start(warren, saga, ORDER);

        await().untilAsserted(() -> assertThatThrownBy(() -> warren.awaitIdle(ofMillis(1)))
                .hasMessageContainingAll("saga order", "correlate(Charged.class"));
        warren.close();
        Warren fixed = workshop.start(service(
                        workshop, saga.correlate(Charged.class, it -> it.note().substring(4)))
                .saga(paying("bystander")));

        awaitPosition(fixed, "order", "4711", "COMPLETED");
        fixed.awaitIdle(Await.LIMIT);
        assertThat(workshop.texts("select id from warren_saga_commands union all select id from dead_letters"))
                .isEmpty();
    }

    @Test
    void an_event_with_another_key_is_ignored_if_the_command_also_gets_its_answer() throws Exception {
        var saga = paying("order");
        Warren warren = workshop.start(service(workshop, saga).on(Charge.class, (it, transaction) -> {
            transaction.publish(new Charged("commission", ""));
            transaction.publish(new Charged(it.order(), ""));
        }));
        start(warren, saga, ORDER);

        awaitPosition(warren, "order", "4711", "COMPLETED");
        warren.awaitIdle(Await.LIMIT);
        assertThat(workshop.texts("select id from dead_letters")).isEmpty();
    }

    @Test
    void both_final_events_answer_their_command_and_still_reach_a_saga_that_did_not_send_it() throws Exception {
        Function<String, Consumer<StepBuilder<Order>>> by =
                means -> s -> s.publish(Charge.class, it -> new Charge(it.id(), means))
                        .completesOn(Charged.class, (it, reply) -> new Order(it.id(), reply.note()))
                        .failsOn(Declined.class)
                        .timeout(ofHours(1));
        var parent = saga("order").step("card", by.apply("card")).orElse("invoice", by.apply("invoice"));
        var child = SagaDefinition.of("payment", Order.class, Order::note)
                .startsOn(Charge.class, it -> new Order(it.order(), it.saga()))
                .step("call", s -> s.call(PAY, it -> it).timeout(ofHours(1)))
                .onSuccess(Charged.class, it -> new Charged(it.id(), it.note()))
                .onFailure(Declined.class, (it, reason) -> new Declined(it.id()));
        var other = saga("other")
                .step(
                        "ask",
                        s -> s.publish(Note.class, it -> new Note(it.id()))
                                .completesOn(Charged.class)
                                .timeout(ofHours(1)));
        Warren warren =
                workshop.start(service(workshop, parent).saga(child).saga(other).effect(PAY, (it, key) -> {
                    if (it.note().equals("card")) {
                        throw new NonRetryableException("expired");
                    }
                }));
        start(warren, other, ORDER);
        start(warren, parent, ORDER);

        assertThat(awaitPosition(warren, "order", "4711", "COMPLETED").data()).contains("invoice");
        awaitPosition(warren, "other", "4711", "COMPLETED");
    }
}
