package dev.warren;

import static dev.warren.Orders.ORDER;
import static dev.warren.Orders.awaitPosition;
import static dev.warren.Orders.saga;
import static dev.warren.Orders.service;
import static dev.warren.Orders.start;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Orders.Charge;
import dev.warren.Orders.Charged;
import dev.warren.Orders.Declined;
import dev.warren.Orders.Order;
import dev.warren.Orders.Refund;
import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.local.Await;
import dev.warren.saga.SagaDefinition;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A release changes what connects a stored instance with its definition. */
@Tag("slow")
class ChangedSagaLinksIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    ChangedSagaLinksIT() throws SQLException {}

    @Event("workshop.note.v1")
    record Remark(String name) {}

    @Event("workshop.charged.v2")
    record Paid(String order, String receipt) {}

    private static final SagaDefinition<Order> WAITING =
            saga("order").step("job", s -> s.completesOn(Job.class).noTimeout());

    private static final SagaDefinition<Order> KEEPING = WAITING.step(
                    "pay", s -> s.completesOn(Charged.class).noTimeout())
            .updatesOn(Note.class, (it, note) -> it, "pay");

    private WarrenBuilder release(SagaDefinition<?> saga) {
        return Warren.service("workshop")
                .database(workshop.database)
                .broker(workshop.vhost.amqpUri().toString())
                .publishes(Job.class)
                .saga(saga);
    }

    /** Leaves an update and a reply in a running instance, and in one that has not started. */
    private void keepEvents() throws Exception {
        try (Warren warren = workshop.start(service(workshop, KEEPING))) {
            start(warren, KEEPING, ORDER);
            workshop.publish(
                    new Note("4711"), new Charged("4711", "cash"), new Note("4712"), new Charged("4712", "cash"));
            warren.awaitIdle(Await.LIMIT);
        }
    }

    @Test
    void kept_events_are_read_by_their_names_and_through_the_upcasts() throws Exception {
        keepEvents();
        var next = WAITING.step(
                        "pay",
                        s -> s.completesOn(Paid.class, (it, paid) -> new Order(it.id(), it.note() + paid.receipt()))
                                .noTimeout())
                .updatesOn(Remark.class, (it, remark) -> new Order(it.id(), "noted "), "pay");
        assertThat(release(next).checkSagas()).hasSize(2).allMatch(it -> it.contains("workshop.charged.v1"));

        var upcasting = release(next).upcast(Charged.class, Paid.class, it -> new Paid(it.order(), it.note()));
        assertThat(upcasting.checkSagas()).isEmpty();
        Warren warren = workshop.start(upcasting);
        start(warren, next, new Order("4712", null));

        for (String key : List.of("4711", "4712")) {
            workshop.publish(new Job(key));
            assertThat(awaitPosition(warren, "order", key, "COMPLETED").data()).contains("noted cash");
        }
    }

    @Test
    void events_that_were_stored_without_names_are_read_only_while_their_classes_stay() throws Exception {
        keepEvents();
        workshop.execute("""
        update warren_sagas set progress = regexp_replace(progress::text, ',"event":"[^"]*"', '', 'g')::json""");

        assertThat(release(KEEPING).checkSagas()).isEmpty();
        assertThat(release(WAITING.step("pay", s -> s.completesOn(Charged.class).noTimeout())
                                .updatesOn(Remark.class, (it, remark) -> it))
                        .checkSagas())
                .hasSize(2)
                .allMatch(it -> it.contains("the update Note without an event name"));
        assertThat(release(WAITING.step("pay", s -> s.completesOn(Paid.class).noTimeout())
                                .updatesOn(Note.class, (it, note) -> it))
                        .upcast(Charged.class, Paid.class, it -> new Paid(it.order(), it.note()))
                        .checkSagas())
                .hasSize(2)
                .allMatch(it -> it.contains("a reply for step pay without an event name"));
    }

    /** @param changed the one part that differs from the first release */
    private static SagaDefinition<Order> lines(String changed) {
        return SagaDefinition.of("order", Order.class, it -> it.id() + (changed.equals("key") ? "/1" : ""))
                .forEach("line", it -> List.of("pen"), it -> changed.equals("item") ? "PEN" : it, s -> {
                    if (changed.equals("request")) {
                        s.publish(Note.class, it -> new Note(it.item()));
                    } else {
                        s.publish(Charge.class, it -> new Charge(it.data().id(), it.item()));
                    }
                    s.completesOn(changed.equals("reply") ? Paid.class : Charged.class)
                            .timeout(ofHours(1));
                    if (!changed.equals("refusal")) {
                        s.failsOn(Declined.class);
                    }
                    if (!changed.equals("compensation")) {
                        s.compensate(Refund.class, it -> new Refund(it.data().id()));
                    }
                });
    }

    @Test
    void each_change_on_which_a_waiting_instance_depends_is_refused() throws Exception {
        try (Warren warren = workshop.start(release(lines("")))) {
            start(warren, lines(""), ORDER);
        }
        var reports = Map.of(
                "key",
                "another key",
                "item",
                "has an item in step line",
                "request",
                "has requested workshop.charge ",
                "reply",
                "may still get workshop.charged.v1",
                "refusal",
                "may still get workshop.declined.v1",
                "compensation",
                "no longer be compensated");

        for (var report : reports.entrySet()) {
            assertThat(release(lines(report.getKey())).checkSagas())
                    .singleElement()
                    .asString()
                    .contains(report.getValue());
        }
        assertThat(release(lines("reply"))
                        .upcast(Charged.class, Paid.class, it -> new Paid(it.order(), it.note()))
                        .checkSagas())
                .isEmpty();
        assertThatThrownBy(() -> workshop.start(release(lines("compensation"))))
                .hasMessageContaining("removedStep(\"line\")");
        assertThatThrownBy(() -> workshop.start(release(lines("key")))).hasMessageContaining("another key");
    }

    @Test
    void an_instance_that_has_changed_its_own_key_does_not_prevent_a_restart() throws Exception {
        var saga = saga("order")
                .step(
                        "pay",
                        s -> s.completesOn(Charged.class, (it, reply) -> new Order("another", null))
                                .noTimeout())
                .step("job", s -> s.completesOn(Job.class).noTimeout());
        try (Warren warren = workshop.start(service(workshop, saga))) {
            start(warren, saga, ORDER);
            workshop.publish(new Charged("4711", ""));
            awaitPosition(warren, "order", "4711", "RUNNING job");
        }

        assertThat(service(workshop, saga).checkSagas()).isEmpty();
    }
}
