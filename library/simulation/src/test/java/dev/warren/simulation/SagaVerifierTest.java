package dev.warren.simulation;

import static dev.warren.simulation.Bookings.*;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Event;
import dev.warren.saga.Effect;
import dev.warren.saga.ReplyMatching;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaStatus;
import dev.warren.simulation.Bookings.*;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.Month;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SagaVerifierTest {

    record Abort(UUID trip) {}

    record TripId(UUID value) {}

    record Line(BigDecimal price, Month month, int count) {}

    record Quoted(UUID quote, TripId trip, long cents, List<Line> lines, Instant at) {}

    @Event(value = "visa.granted.v1", subject = "trip")
    record VisaGranted(String visa, UUID trip) {}

    record Signed(UUID trip, Runnable pen) {}

    record Receipt(String number) {}

    @Test
    void the_saga_of_the_manual_keeps_its_condition_under_cancellation() {
        // manual:begin
        SagaVerifier.of(TRIP, new Trip(UUID.randomUUID(), 100, null))
                .cancellation()
                .atEnd("a paid trip has a room", (trip, done) -> !done.contains("pay") || done.contains("room"))
                .verify();
        // manual:end
    }

    @Test
    void the_saga_of_the_manual_is_verified_and_the_report_states_the_bounds() {
        var result = SagaVerifier.verify(TRIP, SAMPLE);

        assertThat(result.states()).isEqualTo(42);
        assertThat(SagaVerifier.of(TRIP, SAMPLE).unreduced().verify().states()).isGreaterThan(100);
        assertThat(result.statesAtBound()).isZero();
        assertThat(result.toString())
                .contains(
                        "Saga trip is verified: no fault in %s states".formatted(result.states()),
                        "Retries of each step and compensation: at most 1",
                        "in one run: all of 3",
                        "Cancellation: never",
                        "takes effect after its compensation");
    }

    @Test
    void a_longer_saga_with_a_parallel_pair_reports_where_its_bound_applied() {
        var result = SagaVerifier.verify(TOUR, SAMPLE);

        assertThat(result.statesAtBound()).isPositive();
        assertThat(result.toString()).contains("a bound excluded a move", "any 2 of 6");
    }

    @Test
    void the_rules_hold_with_cancellations_operators_and_early_replies() {
        var saga = saga().parallel(p -> p.step("car", Bookings::car).step("pay", Bookings::pay))
                .step("room", Bookings::room)
                .matchReplies(ReplyMatching.FINAL_EVENTS_BY_KEY)
                .cancelsOn(Abort.class);

        var result = SagaVerifier.of(saga, SAMPLE)
                .operatorActions(1)
                .repliesEarly("room")
                .retries(0)
                .atEnd("a failed trip holds nothing", (trip, held) -> trip.reason() == null || held.isEmpty())
                .verify();

        assertThat(result.bounds()).contains("Cancellation: at any time. Operator actions: at most 1.");
    }

    @Test
    void an_early_reply_counts_only_if_the_saga_matches_by_key() {
        var saga = saga().step("pay", Bookings::pay).step("room", Bookings::room);

        SagaVerifier.of(saga.matchReplies(ReplyMatching.FINAL_EVENTS_BY_KEY), SAMPLE)
                .repliesEarly("room")
                .verify();
        SagaVerifier.of(saga, SAMPLE).cancellation().operatorActions(1).verify();
        assertThatThrownBy(SagaVerifier.of(saga, SAMPLE).repliesEarly("room")::verify)
                .hasMessageContainingAll("room", "in effect");
    }

    @Test
    void a_search_that_is_cut_short_fails() {
        assertThatThrownBy(SagaVerifier.of(TRIP, SAMPLE).maxStates(20)::verify)
                .hasMessageContainingAll("Saga trip is not verified", "limit of 20 states", "Bounds:");
    }

    @Test
    void a_step_that_the_sample_skips_is_reported() {
        var saga = saga().step("room", Bookings::room)
                .step("flight", s -> flight(s).when(t -> t.cents() > 100));

        assertThat(SagaVerifier.verify(saga, SAMPLE).bounds()).contains("Step flight never ran with these samples.");
        assertThat(SagaVerifier.verify(saga, new Trip(ID, 101, null)).toString())
                .doesNotContain("never ran");
    }

    @Test
    void a_missing_compensation_is_found_unless_the_step_needs_none() {
        assertFault(KEEPS_THE_ROOM, "step room is still in effect. Add compensate(…)");
        assertFault(saga().step("room", s -> reserve(s).when(t -> false)), "Step room has no compensation");

        SagaVerifier.verify(saga().step("room", s -> reserve(s).noCompensation()), SAMPLE);
    }

    @Test
    void a_compensation_that_needs_the_reply_of_a_step_that_timed_out_is_found() {
        assertFault(NEEDS_THE_ROOM_NUMBER, "threw java.lang.NullPointerException", "// 2. room times out");
    }

    @Test
    void a_step_that_needs_the_reply_of_its_parallel_step_is_found() {
        var saga = saga().parallel(p -> p.step("room", Bookings::room)
                .step(
                        "approval",
                        s -> s.completesOn(
                                        Approved.class,
                                        (t, e) -> new Trip(ID, 1, t.room().strip()))
                                .timeout(ofMinutes(1))));

        assertFault(saga, "A function threw java.lang.NullPointerException", "approval takes effect");
    }

    @Test
    void a_final_event_that_throws_only_for_a_cancellation_is_found_with_cancellations() {
        var saga = SagaDefinition.of("trip", Trip.class, Trip::id)
                .step("room", Bookings::room)
                .onFailure(TripCancelled.class, (t, reason) -> new TripCancelled(ID, reason.split(" ")[1]));

        SagaVerifier.verify(saga, SAMPLE);
        assertThatThrownBy(SagaVerifier.of(saga, SAMPLE).cancellation()::verify)
                .hasMessageContainingAll("ArrayIndexOutOfBounds", "The saga is cancelled");
    }

    @Test
    void an_invariant_is_checked_for_each_sample_reply() {
        var verifier = SagaVerifier.of(TRIP, SAMPLE)
                .invariant("no room 13", trip -> !"13".equals(trip.data().room()))
                .replies(new RoomReserved(ID, "12"));
        verifier.verify();

        assertThatThrownBy(verifier.replies(new RoomReserved(ID, "13"))::verify)
                .hasMessageContaining("The invariant \"no room 13\" does not hold");
    }

    @Test
    void an_invariant_at_the_end_sees_the_participants() {
        var saga = saga().step("room", s -> reserve(s).noCompensation());

        assertThatThrownBy(
                        SagaVerifier.of(saga, SAMPLE)
                                        .atEnd(
                                                "unused rooms are free",
                                                (trip, held) -> trip.reason() == null || held.isEmpty())::verify)
                .hasMessageContainingAll("unused rooms are free", "room takes effect, but never answers");
    }

    @Test
    void replies_and_results_are_made_up_with_the_key_wherever_the_saga_looks_for_it() {
        var saga = saga().step("visa", s -> s.completesOn(VisaGranted.class).timeout(ofMinutes(1)))
                .step(
                        "quote",
                        s -> s.completesOn(
                                        Quoted.class,
                                        (t, it) -> new Trip(
                                                ID,
                                                it.cents()
                                                        + it.lines().getFirst().count(),
                                                t.room()))
                                .timeout(ofMinutes(1)))
                .correlate(Quoted.class, it -> it.trip().value())
                .step(
                        "bill",
                        s -> s.call(
                                        Effect.<Trip, Receipt>returning("bill", Receipt.class),
                                        t -> t,
                                        (t, receipt) -> new Trip(ID, t.cents(), receipt.number()))
                                .timeout(ofMinutes(1))
                                .noCompensation());
        var verifier = SagaVerifier.of(saga, SAMPLE)
                .atEnd(
                        "the data has the made-up values",
                        (trip, held) -> trip.status() != SagaStatus.COMPLETED
                                || trip.data().equals(new Trip(ID, 101, "number")));
        verifier.verify();

        assertThatThrownBy(verifier.results("bill", new Receipt("R-1"))::verify).hasMessageContaining("\"R-1\"");
    }

    @Test
    void samples_and_bounds_that_cannot_work_are_refused() {
        var signed = saga().step("sign", s -> s.completesOn(Signed.class).timeout(ofMinutes(1)));
        var verifier = SagaVerifier.of(TRIP, SAMPLE);

        assertThatThrownBy(() -> SagaVerifier.verify(signed, SAMPLE))
                .hasMessageContainingAll("Signed", "Pass a sample to replies(…)");
        assertThatThrownBy(() -> verifier.replies(new Abort(ID))).hasMessageContaining("neither a reply nor");
        assertThatThrownBy(() -> verifier.results("hotel", 1)).hasMessageContaining("[room, flight, pay]");
        assertThatThrownBy(() -> verifier.results("pay", 1)).hasMessageContaining("returns a result");
        assertThatThrownBy(() -> verifier.repliesEarly("pay")).hasMessageContaining("gets no reply");
        assertThatThrownBy(() -> verifier.retries(-1)).hasMessage("retries must be at least 0 but was -1");
        assertThatThrownBy(verifier.replies(new RoomRefused(new UUID(9, 9)))::verify)
                .hasMessageContaining("RoomRefused belongs to the instance");
    }

    private static void assertFault(SagaDefinition<Trip> saga, String... parts) {
        assertThatThrownBy(() -> SagaVerifier.verify(saga, SAMPLE))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(parts);
    }
}
