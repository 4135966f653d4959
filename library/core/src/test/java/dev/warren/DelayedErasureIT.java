package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.internal.events.Erasures;
import dev.warren.internal.support.Privacy;
import dev.warren.local.Await;
import dev.warren.messaging.NonRetryableException;
import dev.warren.saga.SagaDefinition;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an erasure does to the events that wait, in the database or in a queue. */
@Tag("slow")
class DelayedErasureIT {

    private static final UUID ANN = UUID.randomUUID();
    private static final UUID BOB = UUID.randomUUID();
    private static final Instant LATER = Instant.now().plus(Duration.ofDays(1));

    @Event("workshop.apprentice-erased.v1")
    record ApprenticeErased(UUID apprentice) {}

    @Event("workshop.reminded.v1")
    record Reminded(UUID apprentice) {}

    @Event(value = "workshop.bench-used.v1", ordered = true)
    record BenchUsed(String bench, UUID apprentice, int number) {}

    @Event("workshop.wage-due.v1")
    record WageDue(UUID master, UUID apprentice) {}

    @AutoClose
    private final Workshop workshop = new Workshop();

    DelayedErasureIT() throws SQLException {}

    private WarrenBuilder service() {
        return workshop.service()
                .publishes(ApprenticeErased.class, Reminded.class, BenchUsed.class, WageDue.class)
                .erasesSubjectOn(ApprenticeErased.class, Reminded.class, BenchUsed.class);
    }

    private List<String> erased() throws SQLException {
        return workshop.texts("select message_id from dead_letter_audit where action = 'ERASED'");
    }

    @Test
    void an_erasure_that_the_service_does_not_consume_cannot_be_scheduled() throws Exception {
        Warren warren = workshop.start(service());

        assertThatThrownBy(() -> warren.transact(it -> warren.publishAt(LATER, it, new ApprenticeErased(ANN))))
                .hasMessageContaining("would erase nothing");
    }

    @Test
    void earlier_delayed_events_are_deleted_and_those_in_or_after_the_erasure_stay() throws Exception {
        Warren warren = workshop.start(service()
                .handler(
                        "leaving",
                        ApprenticeErased.class,
                        handler -> handler.transactional((event, transaction) -> Workshop.store(transaction, "left"))));
        warren.pause("leaving");
        UUID earlier = warren.transact(it -> warren.publishAt(LATER, it, new Reminded(ANN)));
        UUID ofAnother = warren.transact(it -> warren.publishAt(LATER, it, new Reminded(BOB)));

        UUID within = warren.transact(it -> {
            it.setSavepoint();
            UUID id = warren.publishAt(LATER, it, new Reminded(ANN));
            warren.publish(it, new ApprenticeErased(ANN));
            return id;
        });
        UUID after = warren.transact(it -> warren.publishAt(LATER, it, new Reminded(ANN)));
        warren.resume("leaving");
        await().until(() -> workshop.done().size() == 1);

        assertThat(erased()).containsExactly(earlier.toString());
        assertThat(workshop.texts("select id from outbox where routing_key = 'workshop.reminded.v1'"))
                .map(UUID::fromString)
                .containsExactlyInAnyOrder(ofAnother, within, after);
    }

    @Test
    void delayed_work_for_another_person_stays_although_it_names_the_erased_one() throws Exception {
        Warren warren = workshop.start(service());
        var byAnn = Map.of("acting-user", ANN.toString());
        UUID wage = warren.transact(it -> warren.publishAt(LATER, it, new WageDue(BOB, ANN)));
        UUID reminder = warren.transact(it -> warren.publishAt(LATER, it, new Reminded(BOB), byAnn));
        UUID own = warren.transact(it -> warren.publishAt(LATER, it, new Reminded(ANN)));

        workshop.publish(new ApprenticeErased(ANN));

        assertThat(erased()).containsExactly(own.toString());
        assertThat(workshop.texts("select id from outbox")).contains(wage.toString(), reminder.toString());
    }

    @Test
    void an_earlier_event_reaches_no_handler_but_those_in_or_after_the_erasure_do() throws Exception {
        var mailed = new CopyOnWriteArrayList<Integer>();
        Warren warren = workshop.start(service()
                .handler(
                        "log",
                        BenchUsed.class,
                        it -> it.transactional((used, transaction) -> Workshop.store(transaction, "" + used.number())))
                .handler(
                        "mail",
                        BenchUsed.class,
                        it -> it.nonTransactional((used, message) -> mailed.add(used.number()))));
        warren.pause("log");
        warren.pause("mail");
        workshop.publish(new BenchUsed("oak", ANN, 1), new BenchUsed("oak", BOB, 2));
        await().until(() -> workshop.texts("select id from outbox").isEmpty());

        workshop.publish(new BenchUsed("oak", ANN, 3), new ApprenticeErased(ANN));
        workshop.publish(new BenchUsed("oak", ANN, 4));
        warren.resume("log");
        warren.resume("mail");

        await().until(() -> workshop.done().contains("4") && mailed.contains(4));
        assertThat(workshop.done()).containsExactly("2", "3", "4");
        assertThat(mailed).containsExactly(2, 3, 4);
        assertThat(erased()).hasSize(2);
    }

    @Event("workshop.apprentice-hired.v1")
    record Hired(UUID apprentice) {}

    @Event("workshop.apprentice-answered.v1")
    record Answered(UUID apprentice) {}

    record Training(UUID apprentice) {}

    @Test
    void an_active_saga_finishes_and_a_waiting_start_is_dropped() throws Exception {
        var training = SagaDefinition.of("training", Training.class, Training::apprentice)
                .startsOn(Hired.class, it -> new Training(it.apprentice()))
                .step(
                        "remind",
                        s -> s.publish(Reminded.class, it -> new Reminded(it.apprentice()))
                                .completesOn(Answered.class)
                                .timeout(Duration.ofHours(1))
                                .noCompensation());
        Warren warren = workshop.start(service()
                .publishes(Hired.class, Answered.class)
                .erasesSubjectOn(ApprenticeErased.class, Reminded.class, Hired.class, Answered.class)
                .saga(training)
                .handler(
                        "answer",
                        Reminded.class,
                        it -> it.transactional(
                                (reminded, transaction) -> transaction.publish(new Answered(reminded.apprentice())))));
        warren.pause("answer");
        warren.pause("saga.training");
        warren.transact(it -> warren.startSaga(it, training, new Training(ANN)));
        workshop.publish(new Hired(BOB));
        await().until(() -> workshop.texts("select id from outbox").isEmpty());

        workshop.publish(new ApprenticeErased(ANN), new ApprenticeErased(BOB));
        warren.resume("answer");
        warren.resume("saga.training");

        await().until(() -> erased().size() == 1
                && workshop.texts("select key from warren_sagas where step is not null")
                        .isEmpty());
        assertThat(workshop.texts("select key from warren_sagas")).doesNotContain(BOB.toString());
    }

    @Test
    void a_second_handler_keeps_the_clean_up_of_the_first_if_the_publishers_clock_is_ahead() throws Exception {
        Warren warren = workshop.start(service());
        var erasures = new Erasures(new Privacy(Optional.of("workshop.apprentice-erased.v1"), Set.of()));
        var erasure = Map.of(ANN, Instant.now().plusSeconds(30));
        UUID cleanUp = warren.transact(it -> {
            erasures.erasePublished(it, erasure, "", Instant.now());
            return warren.publishAt(LATER, it, new Reminded(ANN));
        });

        warren.transact(it -> {
            erasures.erasePublished(it, erasure, "", Instant.now());
            return true;
        });

        assertThat(workshop.texts("select id from outbox")).contains(cleanUp.toString());
    }

    @Test
    void an_erased_held_event_is_skipped_and_its_successor_waits_for_the_one_before_it() throws Exception {
        Warren warren = workshop.start(service().on(BenchUsed.class, (used, transaction) -> {
            if (used.number() == 1) {
                throw new NonRetryableException("the bench is broken");
            }
            Workshop.store(transaction, "use " + used.number());
        }));
        workshop.publish(new BenchUsed("oak", BOB, 1), new BenchUsed("oak", ANN, 2));
        var letter = workshop.awaitDeadLetters(1).getFirst();
        await().until(() -> workshop.texts("select message_id from held_events").size() == 1);

        workshop.publish(new ApprenticeErased(ANN));
        workshop.publish(new BenchUsed("oak", BOB, 3));

        assertThat(erased()).hasSize(1);
        await().until(() -> workshop.texts("select waits_for from held_events").equals(List.of(letter.messageId())));
        warren.deadLetters().discard(letter.id(), "beyond repair", "operator");
        warren.awaitIdle(Await.LIMIT);
        assertThat(workshop.done()).containsExactly("use 3");
    }
}
