package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.internal.events.Erasures;
import dev.warren.internal.support.Privacy;
import dev.warren.local.Await;
import dev.warren.messaging.NonRetryableException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an erasure does to the events that wait in the database. */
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

    @AutoClose
    private final Workshop workshop = new Workshop();

    DelayedErasureIT() throws SQLException {}

    private WarrenBuilder service() {
        return workshop.service()
                .publishes(ApprenticeErased.class, Reminded.class, BenchUsed.class)
                .erasesSubjectOn(ApprenticeErased.class);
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
    void a_second_handler_keeps_the_clean_up_of_the_first_if_the_publishers_clock_is_ahead() throws Exception {
        Warren warren = workshop.start(service());
        var erasures = new Erasures(new Privacy(Optional.of("workshop.apprentice-erased.v1"), Set.of()));
        var erasure = Map.of(ANN, Instant.now().plusSeconds(30));
        UUID cleanUp = warren.transact(it -> {
            erasures.erasePublished(it, erasure, Instant.now());
            return warren.publishAt(LATER, it, new Reminded(ANN));
        });

        warren.transact(it -> {
            erasures.erasePublished(it, erasure, Instant.now());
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
