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

import dev.warren.Orders.Charge;
import dev.warren.Orders.Charged;
import dev.warren.Orders.Declined;
import dev.warren.Orders.Order;
import dev.warren.Workshop.Note;
import dev.warren.local.Await;
import dev.warren.messaging.NonRetryableException;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.StepBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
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

        var letter = workshop.awaitDeadLetters(1).getFirst();
        assertThat(letter.reason()).contains("saga order", "correlate(Charged.class");
        assertThat(letter.attempts()).isEqualTo(5);
        warren.close();
        Warren fixed = workshop.start(service(
                        workshop, saga.correlate(Charged.class, it -> it.note().substring(4)))
                .saga(paying("bystander")));
        fixed.deadLetters().redrive(letter.id(), false, "operator");

        awaitPosition(fixed, "order", "4711", "COMPLETED");
        fixed.awaitIdle(Await.LIMIT);
        assertThat(workshop.texts("select id from warren_saga_commands")).isEmpty();
        assertThat(workshop.texts("select id from dead_letters"))
                .containsOnly(letter.id().toString());
    }

    @Event("workshop.settled.v1")
    record Settled(String payment, String purpose, int cents) {}

    @Event("workshop.revoked.v1")
    record Revoked(String request, Reference reference) {}

    @Event("workshop.disputed.v1")
    record Disputed(String dispute, Reference reference) {}

    record Reference(String value) {}

    @Test
    void an_event_with_the_key_of_an_active_instance_in_another_field_is_a_dead_letter() throws Exception {
        var saga = saga("order")
                .step("pay", s -> s.completesOn(Settled.class).noTimeout())
                .cancelsOn(Revoked.class)
                .cancelsOn(Disputed.class)
                .correlate(Disputed.class, Disputed::reference);
        Warren warren = workshop.start(service(workshop, saga).publishes(Settled.class, Revoked.class, Disputed.class));
        start(warren, saga, new Order("a", null));
        start(warren, saga, ORDER);

        workshop.publish(
                new Settled("payment", "4711", 1),
                new Disputed("dispute", new Reference("a")),
                new Revoked("request", new Reference("a")),
                new Settled("early", "its amount is a key by chance", 4711));
        warren.awaitIdle(Await.LIMIT);

        assertThat(workshop.awaitDeadLetters(3))
                .anyMatch(it -> it.reason().contains("correlate(Settled.class"))
                .anyMatch(it -> it.reason().contains("correlate(Disputed.class"))
                .anyMatch(it -> it.reason().contains("correlate(Revoked.class"));
        start(warren, saga, new Order("early", null));
        awaitPosition(warren, "order", "early", "COMPLETED");
    }

    @Test
    void an_event_that_has_the_uuid_of_an_active_instance_in_another_case_is_a_dead_letter() throws Exception {
        var saga = saga("order").step("pay", s -> s.completesOn(Settled.class).noTimeout());
        Warren warren = workshop.start(service(workshop, saga).publishes(Settled.class));
        String lower = "e621e1f8-c36c-495a-93fc-0c247a3e6e5f";
        String upper = "0198C5A4-7B1E-7C3D-9A52-6F0E8D2B4C17";
        start(warren, saga, new Order(lower, null));
        start(warren, saga, new Order(upper, null));

        workshop.publish(
                new Settled(lower.toUpperCase(Locale.ROOT), "first", 1),
                new Settled(upper.toLowerCase(Locale.ROOT), "second", 1));

        assertThat(workshop.awaitDeadLetters(2)).allMatch(it -> it.reason().contains("correlate(Settled.class"));
    }

    record Enrolment(long number) {}

    record Ride(UUID id) {}

    @Event("workshop.transferred.v1")
    record Transferred(long transfer, long reference) {}

    @Event("workshop.admitted.v1")
    record Admitted(long enrolment, long reference) {}

    @Event("workshop.locked.v1")
    record Locked(String rideId) {}

    @Test
    void an_early_event_with_a_likelier_key_is_a_dead_letter_and_others_are_kept() throws Exception {
        var enrolment = SagaDefinition.of("school", Enrolment.class, Enrolment::number)
                .step("admit", s -> s.completesOn(Admitted.class).noTimeout())
                .cancelsOn(Transferred.class);
        var ride = SagaDefinition.of("ride", Ride.class, Ride::id)
                .step("lock", s -> s.completesOn(Locked.class).noTimeout());
        Warren warren = workshop.start(
                service(workshop, enrolment).saga(ride).publishes(Transferred.class, Admitted.class, Locked.class));
        String id = "e621e1f8-c36c-495a-93fc-0c247a3e6e5f";

        workshop.publish(
                new Transferred(900, 17), new Admitted(17, 5), new Locked(id.toUpperCase(Locale.ROOT)), new Locked(id));
        warren.awaitIdle(Await.LIMIT);

        assertThat(workshop.awaitDeadLetters(2))
                .anyMatch(it -> it.reason().contains("correlate(Transferred.class"))
                .anyMatch(it -> it.reason().contains("correlate(Locked.class"));
        warren.transact(connection -> warren.startSaga(connection, enrolment, new Enrolment(17)));
        warren.transact(connection -> warren.startSaga(connection, ride, new Ride(UUID.fromString(id))));
        awaitPosition(warren, "school", "17", "COMPLETED");
        awaitPosition(warren, "ride", id, "COMPLETED");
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
    void both_final_events_answer_their_command_and_reach_only_the_waiting_steps_of_other_sagas() throws Exception {
        Function<String, Consumer<StepBuilder<Order>>> by =
                means -> s -> s.publish(Charge.class, it -> new Charge(it.id(), means))
                        .completesOn(Charged.class, (it, reply) -> new Order(it.id(), reply.note()))
                        .failsOn(Declined.class)
                        .timeout(ofHours(1))
                        .noCompensation();
        var parent = saga("order").step("card", by.apply("card")).orElse("invoice", by.apply("invoice"));
        var child = SagaDefinition.of("payment", Order.class, Order::note)
                .startsOn(Charge.class, it -> new Order(it.order(), it.saga()))
                .step("call", s -> s.call(PAY, it -> it).timeout(ofHours(1)))
                .onSuccess(Charged.class, it -> new Charged(it.id(), it.note()))
                .onFailure(Declined.class, (it, reason) -> new Declined(it.id()));
        var other = saga("other").step("wait", s -> s.completesOn(Charged.class).timeout(ofHours(1)));
        var asking = saga("asking")
                .step(
                        "ask",
                        s -> s.publish(Note.class, it -> new Note(it.id()))
                                .completesOn(Charged.class)
                                .timeout(ofHours(1)));
        Warren warren = workshop.start(service(workshop, parent)
                .saga(child)
                .saga(other)
                .saga(asking)
                .effect(PAY, (it, key) -> {
                    if (it.note().equals("card")) {
                        throw new NonRetryableException("expired");
                    }
                }));
        start(warren, other, ORDER);
        start(warren, parent, ORDER);

        assertThat(awaitPosition(warren, "order", "4711", "COMPLETED").data()).contains("invoice");
        awaitPosition(warren, "other", "4711", "COMPLETED");
        warren.awaitIdle(Await.LIMIT);
        start(warren, asking, ORDER);
        assertThat(Orders.find(warren, "asking", "4711").step()).isEqualTo("ask");
    }

    @Test
    void a_reply_from_the_handler_of_another_keys_command_is_a_dead_letter_if_its_instance_waits() throws Exception {
        var saga = paying("order");
        Warren warren = workshop.start(service(workshop, saga).on(Charge.class, (it, transaction) -> {
            if (it.order().equals("last")) {
                transaction.publish(new Charged("last", ""));
                transaction.publish(new Charged("4711", ""));
                transaction.publish(new Charged("cancelled", ""));
            }
        }));
        start(warren, saga, ORDER);
        start(warren, saga, new Order("cancelled", null));
        warren.sagas().cancel("order", "cancelled", "too slow", "alice");
        start(warren, saga, new Order("last", null));

        awaitPosition(warren, "order", "last", "COMPLETED");
        warren.awaitIdle(Await.LIMIT);
        assertThat(workshop.texts("select reason from dead_letters"))
                .hasSize(2)
                .allSatisfy(it -> assertThat(it).contains("another key", "reply(…)"));
    }

    @Test
    void the_final_event_for_an_instance_with_another_key_is_a_dead_letter_if_it_does_not_reach_that_one()
            throws Exception {
        var leaving = saga("leaving")
                .step(
                        "leave",
                        s -> s.publish(Note.class, it -> new Note(it.id())).noCompensation());
        var child = saga("hand-over")
                .startsOn(Note.class, it -> ORDER)
                .sleep("clean", ofMillis(1))
                .onSuccess(Charged.class, it -> new Charged(it.id(), ""));
        var waiting = paying("order");
        Warren warren = workshop.start(service(workshop, waiting).saga(leaving).saga(child));
        start(warren, waiting, ORDER);
        start(warren, leaving, new Order("previous", null));

        assertThat(workshop.awaitDeadLetters(1).getFirst().reason()).contains("another key");
        awaitPosition(warren, "order", "4711", "RUNNING pay");
    }

    @Test
    void kept_and_ignored_messages_show_in_the_history_and_the_counters() throws Exception {
        var saga = saga("order")
                .startsOn(Charge.class, it -> ORDER)
                .cancelsOn(Declined.class)
                .updatesOn(Charged.class, (it, update) -> new Order(it.id(), update.note()))
                .sleep("wait", ofHours(1));
        var meters = new SimpleMeterRegistry();
        Warren warren =
                workshop.start(service(workshop, saga).publishes(Charge.class).meterRegistry(meters));
        for (Object event : List.of(
                new Declined("4711"), new Charge("4711", ""), new Charge("4711", ""), new Charged("4711", ""))) {
            warren.transact(it -> {
                warren.publish(it, event);
                return event;
            });
            warren.awaitIdle(Await.LIMIT);
        }

        assertThat(Orders.find(warren, "order", "4711").history())
                .flatMap(it -> it.actions())
                .containsExactly(
                        "kept: the instance has not started, and this cancellation will stop its start",
                        "ignored: the steps do not run, because a cancellation arrived before the start",
                        "ignored: an instance with this key has started already",
                        "ignored: the update Charged came after a failure or the end");
        assertThat(meters.get("warren.sagas.kept").counter().count()).isOne();
        assertThat(meters.get("warren.sagas.ignored").counter().count()).isEqualTo(3);

        for (int batch = 0; batch < 5; batch++) {
            workshop.publish(Collections.nCopies(100, new Charged("4711", "")).toArray());
        }
        warren.awaitIdle(Await.LIMIT);
        assertThat(Orders.find(warren, "order", "4711").history().getFirst().input())
                .isEqualTo("cancel");
        assertThat(meters.get("warren.sagas.ignored").counter().count()).isEqualTo(503);
    }
}
