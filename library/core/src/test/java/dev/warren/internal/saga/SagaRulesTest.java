package dev.warren.internal.saga;

import static dev.warren.saga.Trips.*;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.messaging.Retries;
import dev.warren.saga.ReplyMatching;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.StepBuilder;
import dev.warren.saga.Trips.*;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SagaRulesTest {

    private static final UUID ID = new UUID(1, 2);
    private static final String KEY = ID.toString();
    private static final Trip A_TRIP = new Trip(ID, 100, null);
    private static final RoomReserved RESERVED = new RoomReserved(ID, "12");

    record Abort(UUID trip) {}

    record RoomReleased(UUID trip) {}

    record Approved(String approval, UUID trip) {}

    private final SagaRun<Trip> run = new SagaRun<>(TRIP.cancelsOn(Abort.class));
    private final SagaRun<Trip> byKey = new SagaRun<>(TRIP.matchReplies(ReplyMatching.FINAL_EVENTS_BY_KEY));

    private static SagaDefinition<Trip> saga() {
        return SagaDefinition.of("trip", Trip.class, Trip::id);
    }

    private static StepBuilder<Trip> room(StepBuilder<Trip> step) {
        return step.publish(ReserveRoom.class, t -> new ReserveRoom(t.id()))
                .completesOn(RoomReserved.class)
                .failsOn(RoomRefused.class)
                .timeout(ofMinutes(5))
                .compensate(ReleaseRoom.class, t -> new ReleaseRoom(t.id()));
    }

    private static StepBuilder<Trip> flight(StepBuilder<Trip> step) {
        return step.publish(BookFlight.class, t -> new BookFlight(t.id()))
                .completesOn(FlightBooked.class)
                .failsOn(FlightRefused.class)
                .timeout(ofMinutes(6))
                .compensate(CancelFlight.class, t -> new CancelFlight(t.id()));
    }

    private void untilPayment() {
        run.start(A_TRIP);
        run.receive(RESERVED);
        run.receive(new FlightBooked(ID));
    }

    @Test
    void steps_run_in_order_and_replies_add_to_the_data() {
        assertThat(run.start(A_TRIP)).isEqualTo("ReserveRoom");
        assertThat(run.receive(RESERVED)).isEqualTo("BookFlight");
        assertThat(run.receive(new FlightBooked(ID))).isEqualTo("charge");
        run.callReturns();

        assertThat(run.events).containsExactly(new TripBooked(ID, "12"));
        assertThat(run.state.status()).isEqualTo(SagaStatus.COMPLETED);
        assertThat(run.receive(new Abort(ID))).isEqualTo("ignored");
    }

    @Test
    void duplicates_change_nothing() {
        run.start(A_TRIP);
        assertThat(run.start(new Trip(ID, 999, null))).isEqualTo("ignored");
        run.receive(RESERVED);
        assertThat(run.receive(RESERVED)).isEqualTo("ignored");
        run.receive(new FlightRefused(ID));
        assertThat(run.receive(new FlightRefused(ID))).isEqualTo("ignored");
        assertThat(run.receive(RESERVED)).isEqualTo("ignored");
    }

    @Test
    void a_refused_step_is_not_compensated_but_earlier_ones_are_in_reverse_order() {
        untilPayment();

        assertThat(run.input(run.calls.getLast().failed("declined", true)))
                .isEqualTo("CancelFlight ReleaseRoom TripCancelled");
        assertThat(run.events).contains(new TripCancelled(ID, "pay failed: declined"));
    }

    @Test
    void a_step_that_timed_out_is_compensated_and_so_is_its_late_success() {
        run.start(A_TRIP);

        assertThat(run.expire()).isEqualTo("ReleaseRoom TripCancelled");
        assertThat(run.events).contains(new TripCancelled(ID, "room timed out"));
        assertThat(run.receive(RESERVED)).isEqualTo("ReleaseRoom");
        assertThat(run.state.data().room()).isEqualTo("12");
        assertThat(run.receive(RESERVED)).isEqualTo("ignored");
    }

    @Test
    void after_a_retry_every_success_is_compensated_because_each_attempt_may_take_effect() {
        var retried = new SagaRun<>(saga().step("room", s -> room(s).retries(Retries.times(1, ofSeconds(1))))
                .step("flight", SagaRulesTest::flight));
        retried.start(A_TRIP);
        assertThat(retried.expire()).isEmpty();
        assertThat(retried.expire()).isEqualTo("ReserveRoom");
        retried.receive(RESERVED);

        assertThat(retried.receive(new FlightRefused(ID))).isEqualTo("ReleaseRoom");
        assertThat(retried.receive(RESERVED)).isEqualTo("ReleaseRoom");
    }

    @Test
    void by_key_replies_that_come_before_their_step_or_before_the_start_are_kept() {
        byKey.receive(new FlightBooked(ID));
        assertThat(byKey.state.status()).isEqualTo(SagaStatus.NOT_STARTED);

        assertThat(byKey.start(A_TRIP)).isEqualTo("ReserveRoom");
        assertThat(byKey.receive(RESERVED)).isEqualTo("charge");
    }

    @Test
    void by_key_an_early_success_is_compensated_if_the_saga_never_reaches_its_step() {
        byKey.start(A_TRIP);
        byKey.receive(new FlightBooked(ID));

        assertThat(byKey.receive(new RoomRefused(ID))).isEqualTo("CancelFlight TripCancelled");
    }

    @Test
    void by_key_an_early_refusal_fails_its_step_without_sending_it() {
        byKey.start(A_TRIP);
        byKey.receive(new FlightRefused(ID));

        assertThat(byKey.receive(RESERVED)).isEqualTo("ReleaseRoom TripCancelled");
    }

    @Test
    void a_cancellation_before_the_start_is_kept() {
        run.receive(new Abort(ID));

        assertThat(run.start(A_TRIP)).isEqualTo("TripCancelled");
    }

    @Test
    void a_cancellation_waits_for_a_running_call_before_compensating_it() {
        untilPayment();

        assertThat(run.receive(new Abort(ID))).isEmpty();
        assertThat(run.callReturns()).isEqualTo("refund");
        assertThat(run.callReturns()).isEqualTo("CancelFlight ReleaseRoom TripCancelled");
    }

    @Test
    void a_call_is_retried_and_then_compensated_because_its_outcome_is_unknown() {
        untilPayment();
        for (int retry = 0; retry < 2; retry++) {
            assertThat(run.callThrows()).isEmpty();
            assertThat(run.expire()).isEqualTo("charge");
        }

        assertThat(run.callThrows()).isEqualTo("refund");
    }

    @Test
    void a_compensation_that_began_before_a_late_success_does_not_count_for_it() {
        var late = new SagaRun<>(TRIP.limitRetries(0));
        late.start(A_TRIP);
        late.receive(RESERVED);
        late.receive(new FlightBooked(ID));
        late.expire();
        SagaCall charge = late.calls.get(0);
        SagaCall firstRefund = late.calls.get(1);

        assertThat(late.input(charge.succeeded(true))).isEqualTo("refund");
        assertThat(late.input(firstRefund.succeeded(true))).isEqualTo("ignored");
        assertThat(late.callReturns()).isEqualTo("CancelFlight ReleaseRoom TripCancelled");
    }

    @Test
    void a_compensation_that_keeps_failing_parks_the_saga_until_an_operator_acts() {
        var parked = new SagaRun<>(saga().step("flight", SagaRulesTest::flight)
                .step(
                        "room",
                        s -> room(s).compensatedOn(RoomReleased.class)
                                .compensationRetries(Retries.times(1, ofSeconds(1)))));
        parked.start(A_TRIP);
        parked.receive(new FlightBooked(ID));
        assertThat(parked.expire()).isEqualTo("ReleaseRoom");
        parked.expire();
        assertThat(parked.expire()).isEqualTo("ReleaseRoom");
        parked.expire();
        assertThat(parked.state.status()).isEqualTo(SagaStatus.PARKED);
        assertThat(parked.state.nextDue()).isEmpty();

        assertThat(parked.input(new SagaInput.Retry(KEY, "room"))).isEqualTo("ReleaseRoom");
        parked.expire();
        assertThat(parked.state.status()).isEqualTo(SagaStatus.PARKED);
        assertThat(parked.input(new SagaInput.MarkCompensated(KEY, "flight")))
                .isEqualTo("Saga trip is not compensating step flight, which is TO_COMPENSATE");
        assertThat(parked.input(new SagaInput.MarkCompensated(KEY, "room"))).isEqualTo("CancelFlight");
        assertThat(parked.state.status()).isEqualTo(SagaStatus.COMPENSATED);
    }

    @Test
    void a_compensation_that_cannot_be_created_parks_the_saga() {
        var broken = new SagaRun<>(saga().step(
                        "room",
                        s -> s.completesOn(RoomReserved.class)
                                .timeout(ofMinutes(1))
                                .compensate(
                                        TripBooked.class,
                                        t -> new TripBooked(t.id(), t.room().strip()))));
        broken.start(A_TRIP);
        broken.expire();

        assertThat(broken.state.status()).isEqualTo(SagaStatus.PARKED);
        assertThat(broken.state.step("room").problem()).contains("NullPointerException");
    }

    @Test
    void parallel_steps_begin_together_and_join() {
        var parallel = new SagaRun<>(
                saga().parallel(p -> p.step("room", SagaRulesTest::room).step("flight", SagaRulesTest::flight))
                        .onSuccess(TripBooked.class, t -> new TripBooked(t.id(), t.room())));

        assertThat(parallel.start(A_TRIP)).isEqualTo("ReserveRoom BookFlight");
        assertThat(parallel.receive(new FlightBooked(ID))).isEmpty();
        assertThat(parallel.receive(RESERVED)).isEqualTo("TripBooked");
    }

    @Test
    void a_refusal_compensates_the_parallel_step_that_is_still_open() {
        var parallel = new SagaRun<>(
                saga().parallel(p -> p.step("room", SagaRulesTest::room).step("flight", SagaRulesTest::flight)));
        parallel.start(A_TRIP);

        assertThat(parallel.receive(new RoomRefused(ID))).isEqualTo("CancelFlight");
    }

    @Test
    void a_step_whose_condition_fails_is_neither_run_nor_compensated() {
        var conditional = new SagaRun<>(saga().step("flight", s -> flight(s).when(t -> t.cents() > 100))
                .step("room", SagaRulesTest::room));

        assertThat(conditional.start(A_TRIP)).isEqualTo("ReserveRoom");
        assertThat(conditional.expire()).isEqualTo("ReleaseRoom");
    }

    @Test
    void an_event_is_correlated_by_the_given_field() {
        var saga = saga().step("approval", s -> s.completesOn(Approved.class).timeout(ofMinutes(1)))
                .correlate(Approved.class, Approved::trip);

        assertThat(SagaRun.decider(saga).toInput(new Approved("A-1", ID), 1).key())
                .isEqualTo(KEY);
    }

    @Test
    void a_definition_that_could_wait_forever_or_is_ambiguous_is_refused() {
        assertThatThrownBy(() -> saga().step("room", s -> s.completesOn(RoomReserved.class)))
                .hasMessageStartingWith(
                        "Step room could wait forever. Add a timeout, such as timeout(Duration.ofMinutes(5))");
        assertThatThrownBy(() -> saga().step("pay", s -> s.call(CHARGE, t -> t)))
                .hasMessageContaining("wait forever");
        assertThatThrownBy(() -> saga().step(
                                "mail",
                                s -> s.publish(Abort.class, t -> new Abort(ID)).compensate(REFUND, t -> t)))
                .hasMessageContaining("wait forever");
        assertThatThrownBy(() -> saga().step("nothing", s -> {})).hasMessageContaining("does nothing");
        assertThatThrownBy(() -> TRIP.step("room", s -> s.call(CHARGE, t -> t).timeout(ofMinutes(1))))
                .hasMessage("Saga trip has two steps named room");
        assertThatThrownBy(() -> TRIP.step(
                        "again", s -> s.completesOn(RoomReserved.class).timeout(ofMinutes(1))))
                .hasMessageContaining("RoomReserved twice");
        assertThatThrownBy(() -> saga().step("a b", SagaRulesTest::room)).hasMessageContaining("\"a b\"");
        assertThatThrownBy(() -> saga().model()).hasMessageContaining("has no steps");
        assertThatThrownBy(() -> TRIP.renamedStep("hotel", "bed").model())
                .hasMessageContaining("its steps are [room, flight, pay]");
        assertThatThrownBy(() -> TRIP.start(new Trip(null, 1, null))).hasMessageContaining("was null");
    }

    @Test
    void the_diagram_shows_steps_joins_and_the_way_back() {
        var saga = saga().parallel(p -> p.step("room", SagaRulesTest::room).step("flight", SagaRulesTest::flight))
                .step("end", s -> s.call(CHARGE, t -> t).timeout(ofSeconds(30)));

        assertThat(saga.mermaid().lines().map(String::strip))
                .startsWith("flowchart TD")
                .contains(
                        "step1[\"room<br/>publish ReserveRoom\"]",
                        "started --> step2",
                        "step1 -->|\"RoomReserved\"| join0",
                        "join0 --> step3",
                        "step3 --> completed",
                        "step3 -.->|\"refused\"| undo2",
                        "undo2 -.-> undo1",
                        "undo1 -.-> compensated");
    }
}
