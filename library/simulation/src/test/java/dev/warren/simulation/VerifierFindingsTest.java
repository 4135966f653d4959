package dev.warren.simulation;

import static dev.warren.simulation.Bookings.ID;
import static dev.warren.simulation.Bookings.SAMPLE;
import static dev.warren.simulation.Bookings.reserve;
import static dev.warren.simulation.Bookings.saga;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.warren.messaging.Retries;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.StepBuilder;
import dev.warren.simulation.Bookings.Approved;
import dev.warren.simulation.Bookings.BookFlight;
import dev.warren.simulation.Bookings.ReleaseRoom;
import dev.warren.simulation.Bookings.ReserveRoom;
import dev.warren.simulation.Bookings.RoomReserved;
import dev.warren.simulation.Bookings.Trip;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The faults in what a saga sends and stores, as opposed to the order of its steps. */
class VerifierFindingsTest {

    record Vacate(UUID trip, String room) {}

    record Seated(String seat, UUID trip) {}

    record Query(long cents) {}

    private static <T> void assertFault(SagaDefinition<T> saga, T sample, String... parts) {
        assertThatThrownBy(() -> SagaVerifier.verify(saga, sample))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(parts);
    }

    @Test
    void a_compensation_that_passes_on_a_value_of_its_own_reply() {
        var saga = saga().step("room", s -> reserve(s).compensate(Vacate.class, t -> new Vacate(t.id(), t.room())));

        assertFault(saga, SAMPLE, "reply of step room, which may never come", "\"room\":null", "room times out");
        SagaVerifier.of(saga, SAMPLE).accept("room").verify();
    }

    @Test
    void a_compensation_that_passes_on_a_value_of_a_parallel_reply() {
        var saga = saga().parallel(p -> p.step("room", Bookings::room)
                .step(
                        "bags",
                        s -> s.publish(BookFlight.class, t -> new BookFlight(t.id()))
                                .compensate(Vacate.class, t -> new Vacate(t.id(), t.room()))));

        assertFault(saga, SAMPLE, "compensation of step bags passes on a value from the reply of step room");
    }

    @Test
    void a_reply_whose_subject_is_not_the_key() {
        var saga = saga().step(
                        "seat",
                        s -> s.publish(BookFlight.class, t -> new BookFlight(t.id()))
                                .completesOn(Seated.class)
                                .timeout(ofMinutes(1))
                                .noCompensation());

        assertFault(saga, SAMPLE, "Seated cannot be matched", "correlate(Seated.class, Seated::trip)");
        SagaVerifier.verify(saga.correlate(Seated.class, Seated::trip), SAMPLE);
    }

    @Test
    void a_command_from_which_the_participant_cannot_learn_the_key() {
        var saga = saga().step(
                        "ask",
                        s -> s.publish(Query.class, t -> new Query(t.cents()))
                                .completesOn(Approved.class)
                                .timeout(ofMinutes(1))
                                .noCompensation());

        assertFault(saga, SAMPLE, "Query[cents=100] does not contain the key");
        SagaVerifier.of(saga, SAMPLE).replies(new Approved(ID)).verify();
    }

    record Loose(UUID id, Object amount) {}

    record Hidden(UUID id, @JsonIgnore String token) {}

    record Whole(UUID id, byte[] photo, Set<Instant> times, Map<String, Optional<Long>> counts, Duration pause) {}

    private static <T> SagaDefinition<T> approval(Class<T> data) {
        return SagaDefinition.of("trip", data, it -> ID)
                .step("ask", s -> s.completesOn(Approved.class).timeout(ofMinutes(1)));
    }

    @Test
    void data_that_does_not_survive_json() {
        assertFault(approval(Loose.class), new Loose(ID, 7L), "does not survive JSON: data.amount");
        assertFault(approval(Hidden.class), new Hidden(ID, "secret"), "does not survive JSON: data.token");
        SagaVerifier.verify(
                approval(Whole.class),
                new Whole(
                        ID,
                        new byte[] {1},
                        Set.of(Instant.EPOCH, Story.START_TIME),
                        Map.of("a", Optional.of(1L)),
                        ofMinutes(1)));
    }

    record Basket(UUID id, List<String> rooms) {}

    @Test
    void data_that_is_changed_in_place() {
        var saga = SagaDefinition.of("trip", Basket.class, Basket::id)
                .step(
                        "room",
                        s -> s.timeout(ofMinutes(1)).completesOn(RoomReserved.class, (basket, it) -> {
                            basket.rooms().add(it.room());
                            return basket;
                        }));

        assertFault(saga, new Basket(ID, new ArrayList<>()), "changes the data in place");
    }

    @Test
    void a_command_that_two_steps_send() {
        var saga = saga().step("room", Bookings::room)
                .step(
                        "again",
                        s -> s.publish(ReserveRoom.class, t -> new ReserveRoom(t.id()))
                                .compensate(ReleaseRoom.class, t -> new ReleaseRoom(t.id())));

        assertFault(saga, SAMPLE, "Step again repeats the ReserveRoom of step room");
    }

    @Test
    void a_request_that_needs_a_parallel_reply_or_outlasts_the_inbox() {
        Consumer<StepBuilder<Trip>> retried = s -> s.publish(Vacate.class, t -> new Vacate(t.id(), t.room()))
                .completesOn(Approved.class)
                .timeout(ofDays(20))
                .retries(Retries.times(1, ofSeconds(1)))
                .noCompensation();

        assertFault(
                saga().parallel(p -> p.step("room", Bookings::room).step("ask", retried)),
                SAMPLE,
                "because step room runs in parallel");
        assertFault(
                saga().step("ask", retried.andThen(s -> s.retries(Retries.times(2, ofSeconds(1))))),
                SAMPLE,
                "after 40 days");
    }

    @Test
    void the_faulty_outcome_is_printed_in_words() {
        var verifier = SagaVerifier.of(Bookings.TRIP, SAMPLE)
                .invariant("no flight", it -> !it.steps().containsKey("flight"));

        assertThatThrownBy(verifier::verify)
                .hasMessageContainingAll("\"RUNNING (flight RUNNING, room COMPLETED) with Trip[", "\"sent ReserveRoom[")
                .hasMessageNotContaining("new StepState");
    }
}
