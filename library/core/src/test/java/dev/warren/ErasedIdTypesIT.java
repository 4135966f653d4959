package dev.warren;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.warren.Workshop.Note;
import dev.warren.internal.jdbc.Migrated;
import dev.warren.local.Await;
import dev.warren.messaging.NonRetryableException;
import dev.warren.saga.SagaDefinition;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The publisher has a UUID, and each consumer declares its own classes. */
@Tag("slow")
class ErasedIdTypesIT {

    private static final UUID ANN = UUID.fromString("0198c5a4-7b1e-7c3d-9a52-6f0e8d2b4c17");
    private static final UUID BOB = UUID.fromString("0198c5a4-7b1e-7c3d-9a52-6f0e8d2b4c18");

    @Event("crm.registered.v1")
    record Registered(UUID customer, String email) {}

    @Event("crm.invoiced.v1")
    record Invoiced(UUID invoice, UUID customer) {}

    @Event("crm.erased.v1")
    record Erased(UUID customer) {}

    @Event("crm.erased.v1")
    record ErasedAsText(String customer) {}

    @Event("crm.erased.v1")
    record ErasedAsValue(CustomerId customer) {}

    record CustomerId(@JsonValue UUID value) {
        @JsonCreator
        CustomerId {}
    }

    record Welcome(int number, String customer) {}

    private static final SagaDefinition<Welcome> WELCOME = SagaDefinition.of("welcome", Welcome.class, Welcome::number)
            .step("note", s -> s.publish(Note.class, it -> new Note("hello")).noCompensation())
            .erasedWith(Welcome::customer);

    @ParameterizedTest
    @ValueSource(classes = {Erased.class, ErasedAsText.class, ErasedAsValue.class})
    void the_persons_dead_letters_and_sagas_are_erased_within_the_listed_events(Class<?> erasing) throws Exception {
        try (var workshop = new Workshop();
                var crmDatabase = Migrated.pool()) {
            Warren.Handler<Object> refuse = (event, transaction) -> {
                throw new NonRetryableException("no template");
            };
            Warren consumer = workshop.start(workshop.service()
                    .erasesSubjectOn(erasing, Registered.class)
                    .saga(WELCOME)
                    .on(erasing, (event, transaction) -> {})
                    .on(Registered.class, refuse)
                    .on(Invoiced.class, refuse));
            String inUpperCase = ANN.toString().toUpperCase(Locale.ROOT);
            consumer.transact(it -> consumer.startSaga(it, WELCOME, new Welcome(1, ANN.toString()))
                    && consumer.startSaga(it, WELCOME, new Welcome(3, inUpperCase))
                    && consumer.startSaga(it, WELCOME, new Welcome(2, BOB.toString())));
            try (var crm = Warren.service("crm")
                    .database(crmDatabase)
                    .broker(workshop.vhost.amqpUri().toString())
                    .publishes(Registered.class, Invoiced.class, Erased.class)
                    .start()) {
                send(crm, consumer, new Registered(ANN, "ann@example.org"), new Registered(BOB, "bob@example.org"));
                send(crm, consumer, new Invoiced(UUID.randomUUID(), ANN));
                workshop.awaitDeadLetters(3);

                send(crm, consumer, new Erased(ANN));
                send(crm, consumer, new Registered(ANN, "ann@example.org"));
            }

            assertThat(workshop.awaitDeadLetters(2))
                    .noneMatch(it -> new String(it.body(), UTF_8).contains("ann@"))
                    .anyMatch(it -> new String(it.body(), UTF_8).contains("bob@"));
            assertThat(workshop.texts("select key from warren_sagas where not erased"))
                    .containsExactly("2");
        }
    }

    @Event("crm.closed.v1")
    record Closed(long account) {}

    @Event("crm.closed.v1")
    record ClosedAsValue(AccountNumber account) {}

    record AccountNumber(@JsonValue long value) {}

    @Event("crm.opened.v1")
    record Opened(long account) {}

    @Event("crm.opened.v1")
    record OpenedAsValue(AccountNumber account) {}

    @Test
    void a_publisher_may_wrap_a_number_in_a_class_that_the_consumer_does_not_know() throws Exception {
        try (var workshop = new Workshop();
                var crmDatabase = Migrated.pool()) {
            Warren consumer = workshop.start(workshop.service()
                    .erasesSubjectOn(Closed.class, Opened.class)
                    .on(Closed.class, (event, transaction) -> {})
                    .on(Opened.class, (event, transaction) -> {
                        throw new NonRetryableException("no template");
                    }));
            try (var crm = Warren.service("crm")
                    .database(crmDatabase)
                    .broker(workshop.vhost.amqpUri().toString())
                    .publishes(OpenedAsValue.class, ClosedAsValue.class)
                    .start()) {
                var account = new AccountNumber(42);
                send(crm, consumer, new OpenedAsValue(account), new OpenedAsValue(new AccountNumber(43)));
                workshop.awaitDeadLetters(2);

                send(crm, consumer, new ClosedAsValue(account));
                send(crm, consumer, new OpenedAsValue(account));
            }

            await().until(() ->
                    workshop.texts("select id from dead_letter_audit").size() == 2);
            assertThat(workshop.awaitDeadLetters(1).getFirst().body())
                    .asString()
                    .contains("43");
        }
    }

    @Test
    void a_waiting_event_with_the_erased_number_is_delivered_if_it_may_be_of_another_tenant() throws Exception {
        try (var workshop = new Workshop()) {
            Warren warren = workshop.start(workshop.service()
                    .publishes(Opened.class, Closed.class)
                    .erasesSubjectOn(Closed.class, Opened.class)
                    .handler(
                            "log",
                            Opened.class,
                            it -> it.transactional((opened, transaction) -> Workshop.store(
                                    transaction, transaction.message().headers().getOrDefault("tenant", "none")))));
            warren.pause("log");
            workshop.publish(new Opened(42));
            warren.transact(it -> {
                warren.publish(it, new Opened(42), Map.of("tenant", "south"));
                return null;
            });
            await().until(() -> workshop.texts("select id from outbox").isEmpty());

            workshop.publish(new Closed(42));
            warren.resume("log");

            await().until(() -> workshop.done().contains("south"));
            assertThat(workshop.done()).containsExactly("south");
        }
    }

    record Visit(int number, CustomerId customer) {}

    @Test
    void a_saga_may_wrap_the_persons_id_in_a_record() throws Exception {
        var visit = SagaDefinition.of("visit", Visit.class, Visit::number)
                .step(
                        "note",
                        s -> s.publish(Note.class, it -> new Note("hello")).noCompensation())
                .erasedWith(Visit::customer);
        try (var workshop = new Workshop()) {
            Warren warren = workshop.start(workshop.service()
                    .publishes(Erased.class)
                    .erasesSubjectOn(Erased.class)
                    .saga(visit));
            warren.transact(it -> warren.startSaga(it, visit, new Visit(1, new CustomerId(ANN)))
                    && warren.startSaga(it, visit, new Visit(2, new CustomerId(BOB))));

            workshop.publish(new Erased(ANN));

            assertThat(workshop.texts("select key from warren_sagas where not erased"))
                    .containsExactly("2");
        }
    }

    private static void send(Warren from, Warren to, Object... events) throws Exception {
        from.transact(transaction -> {
            for (Object event : events) {
                from.publish(transaction, event);
            }
            return events;
        });
        from.awaitIdle(Await.LIMIT);
        to.awaitIdle(Await.LIMIT);
    }
}
