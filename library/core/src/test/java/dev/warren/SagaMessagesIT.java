package dev.warren;

import static dev.warren.Orders.ORDER;
import static dev.warren.Orders.PAY;
import static dev.warren.Orders.REPAY;
import static dev.warren.Orders.awaitPosition;
import static dev.warren.Orders.find;
import static dev.warren.Orders.saga;
import static dev.warren.Orders.service;
import static dev.warren.Orders.start;
import static java.time.Duration.ofMillis;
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
import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.local.Await;
import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaStatus;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the commands and calls of a saga carry, and which replies count. */
@Tag("slow")
class SagaMessagesIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    SagaMessagesIT() throws SQLException {}

    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    private final List<String> seen = new CopyOnWriteArrayList<>();

    private static SagaDefinition<Order> paying(String name) {
        return saga(name)
                .step(
                        "pay",
                        s -> s.publish(Charge.class, it -> new Charge(it.id(), name))
                                .completesOn(Charged.class)
                                .failsOn(Declined.class)
                                .timeout(ofMinutes(5))
                                .retries(Retries.times(3, ofMillis(1)))
                                .compensate(Refund.class, it -> new Refund(it.id()))
                                .compensatedOn(Refunded.class));
    }

    @Test
    void the_refusal_of_another_sagas_command_decides_nothing() throws Exception {
        var gift = paying("gift");
        var book = paying("book");
        var watcher = saga("watcher")
                .step("declined", s -> s.completesOn(Declined.class).timeout(ofMinutes(5)));
        Warren warren =
                workshop.start(service(workshop, gift).saga(book).saga(watcher).on(Charge.class, (it, tx) -> {
                    if (it.saga().equals("gift")) {
                        tx.publish(new Declined(it.order()));
                    }
                }));
        start(warren, watcher, ORDER);
        start(warren, book, ORDER);
        start(warren, gift, ORDER);

        awaitPosition(warren, "gift", "4711", "COMPENSATED");
        awaitPosition(warren, "watcher", "4711", "COMPLETED");
        warren.awaitIdle(Await.LIMIT);
        assertThat(find(warren, "book", "4711").status()).isEqualTo(SagaStatus.RUNNING);
    }

    @Test
    void an_instance_has_its_own_ids_and_ignores_the_replies_to_an_earlier_one_with_its_key() throws Exception {
        var saga = saga("order")
                .step("call", s -> s.call(PAY, it -> it).timeout(ofMinutes(5)))
                .step(
                        "pay",
                        s -> s.publish(Charge.class, it -> new Charge(it.id(), it.note()))
                                .completesOn(Charged.class)
                                .timeout(ofMinutes(5)));
        Warren warren = workshop.start(service(workshop, saga)
                .effect(PAY, (it, key) -> seen.add(key))
                .handler(
                        "till",
                        Charge.class,
                        handler -> handler.transactional((it, tx) -> {
                            Workshop.store(tx, it.saga());
                            if (it.saga().equals("first")) {
                                tx.publish(new Charged(it.order(), "late"));
                            }
                        })));
        warren.pause("till");
        for (String note : List.of("first", "second")) {
            workshop.execute("delete from warren_sagas");
            start(warren, saga, new Order("4711", note));
            awaitPosition(warren, "order", "4711", "RUNNING pay");
        }
        warren.resume("till");

        await().until(() -> workshop.done().size() == 2);
        warren.awaitIdle(Await.LIMIT);
        assertThat(find(warren, "order", "4711").status()).isEqualTo(SagaStatus.RUNNING);
        assertThat(seen).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void a_handler_acts_once_on_the_attempts_of_a_command_and_of_each_compensation() throws Exception {
        var saga = paying("order");
        var command = new AtomicReference<UUID>();
        Warren warren = workshop.start(service(workshop, saga)
                .on(Charge.class, (it, tx) -> {
                    command.set(tx.message().id());
                    seen.add("charge");
                })
                .on(Refund.class, (it, tx) -> seen.add("refund")));
        start(warren, saga, ORDER);
        warren.sagas().retry("order", "4711", "pay", "operator");
        warren.sagas().cancel("order", "4711", "no answer", "operator");
        warren.sagas().retry("order", "4711", "pay", "operator");
        warren.awaitIdle(Await.LIMIT);
        assertThat(seen).containsExactlyInAnyOrder("charge", "refund");

        warren.transact(it -> {
            warren.reply(it, command.get(), new Charged("4711", "late"));
            return true;
        });

        await().untilAsserted(() -> assertThat(seen).containsExactlyInAnyOrder("charge", "refund", "refund"));
    }

    @Test
    void the_headers_of_the_start_reach_commands_calls_compensations_and_the_final_event() throws Exception {
        var saga = saga("order")
                .startsOn(Job.class, job -> new Order(job.name(), null))
                .step("call", s -> s.call(PAY, it -> it).timeout(ofMinutes(5)).compensate(REPAY, it -> it))
                .step(
                        "pay",
                        s -> s.publish(Charge.class, it -> new Charge(it.id(), ""))
                                .completesOn(Charged.class)
                                .timeout(ofMillis(1))
                                .compensate(Refund.class, it -> new Refund(it.id())))
                .onFailure(Note.class, (it, reason) -> new Note(it.id()));
        Warren warren = workshop.start(service(workshop, saga)
                .publishInterceptor((event, headers) -> headers.computeIfAbsent("tenant", name -> TENANT.get()))
                .consumeInterceptor(
                        (message, next) -> withTenant(message.headers().get("tenant"), next))
                .effect(PAY, (it, key) -> see(it.id()))
                .effect(REPAY, (it, key) -> see(it.id()))
                .on(Charge.class, (it, tx) -> see(it.order()))
                .on(Refund.class, (it, tx) -> see(it.order()))
                .on(Note.class, (it, tx) -> see(it.name())));

        withTenant("south", () -> start(warren, saga, ORDER));
        withTenant("west", () -> workshop.publish(new Job("4712")));

        await().until(() -> seen.size() == 10);
        assertThat(seen).containsOnly("4711 south", "4712 west");
    }

    private void see(String order) {
        seen.add(order + " " + TENANT.get());
    }

    private static void withTenant(String tenant, ConsumeInterceptor.Next work) throws Exception {
        TENANT.set(tenant);
        try {
            work.proceed();
        } finally {
            TENANT.remove();
        }
    }

    @Test
    void an_interceptor_that_throws_prevents_the_start() throws Exception {
        var saga = paying("order");
        Warren warren = workshop.start(service(workshop, saga)
                .publishInterceptor((event, headers) -> headers.put(
                        "name", event.getClass().getAnnotation(Event.class).value())));

        assertThatThrownBy(() -> start(warren, saga, ORDER)).hasMessageContainingAll("interceptor", "Orders$Order");
        assertThat(warren.sagas().find("order", "4711")).isEmpty();
    }

    @Test
    void a_second_start_is_a_dead_letter_if_its_class_gives_other_data_or_headers() throws Exception {
        var saga = saga("order")
                .startsOn(Charged.class, it -> new Order(it.order(), it.note()))
                .startsOn(Declined.class, it -> new Order(it.order(), "another class"))
                .sleep("wait", ofMinutes(5));
        Warren warren = workshop.start(service(workshop, saga)
                .publishInterceptor((event, headers) -> headers.computeIfAbsent("tenant", name -> TENANT.get()))
                .consumeInterceptor(
                        (message, next) -> withTenant(message.headers().get("tenant"), next)));
        withTenant("south", () -> workshop.publish(new Charged("4711", "first")));
        awaitPosition(warren, "order", "4711", "RUNNING wait");

        withTenant("south", () -> workshop.publish(new Charged("4711", "first"), new Declined("4711")));
        warren.awaitIdle(Await.LIMIT);
        assertThat(workshop.texts("select reason from dead_letters")).isEmpty();

        withTenant("west", () -> workshop.publish(new Charged("4711", "first")));
        withTenant("south", () -> workshop.publish(new Charged("4711", "second")));
        assertThat(workshop.awaitDeadLetters(2))
                .anyMatch(it -> it.reason().contains("another value of the header tenant"))
                .anyMatch(it -> it.reason().contains("other data"));
    }

    @Test
    void a_second_call_throws_unless_it_repeats_the_start_or_the_instance_has_no_digest() throws Exception {
        var saga = saga("order").sleep("wait", ofMinutes(5));
        var tenant = new AtomicReference<>("south");
        Warren warren = workshop.start(service(workshop, saga).publishInterceptor((event, headers) -> {
            headers.put("tenant", tenant.get());
            headers.put("request-id", UUID.randomUUID().toString());
        }));
        start(warren, saga, ORDER);

        boolean startsAgain = warren.transact(it -> warren.startSaga(it, saga, ORDER));
        assertThat(startsAgain).isFalse();
        assertThatThrownBy(() -> start(warren, saga, new Order("4711", "other")))
                .isInstanceOf(NonRetryableException.class)
                .hasMessageContaining("other data");
        tenant.set("west");
        assertThatThrownBy(() -> start(warren, saga, ORDER)).hasMessageContaining("the header tenant.");

        workshop.execute("update warren_sagas set progress = (progress::jsonb - 'startDigest')::json");
        boolean isStarted = warren.transact(it -> warren.startSaga(it, saga, new Order("4711", "other")));
        assertThat(isStarted).isFalse();
    }

    @Test
    void a_start_with_two_equal_items_is_a_dead_letter_at_its_first_attempt() throws Exception {
        var saga = saga("order")
                .startsOn(Job.class, job -> new Order(job.name(), null))
                .forEach(
                        "line",
                        it -> List.of("pen", "pen"),
                        it -> it,
                        s -> s.publish(Note.class, it -> new Note(it.data().id()))
                                .noCompensation());
        workshop.start(service(workshop, saga));

        workshop.publish(new Job("4711"));

        var letter = workshop.awaitDeadLetters(1).getFirst();
        assertThat(letter.reason()).contains("two items with the key pen");
        assertThat(letter.attempts()).isEqualTo(1);
    }
}
