package dev.warren.simulation;

import static dev.warren.simulation.Bookings.*;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.PublishedEvent;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.StepState;
import dev.warren.simulation.Bookings.*;
import java.time.Instant;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Breaks the rules that all definitions share, one at a time. */
class PlantedBugsTest {

    private interface Bug {
        Decision<SagaState<Trip>, SagaCall> decide(
                BiFunction<SagaState<Trip>, SagaInput, Decision<SagaState<Trip>, SagaCall>> correct,
                SagaState<Trip> state,
                SagaInput input);
    }

    @Test
    void an_ignored_late_success() {
        assertFound(
                TRIP,
                ignoring((state, input) -> state.reason() != null && input instanceof SagaInput.Received),
                "step room is still in effect",
                "3. room takes effect after its compensation");
    }

    @Test
    void an_ignored_exception_of_a_call_that_outlasted_its_compensation() {
        assertFound(
                TRIP,
                ignoring((state, input) -> state.reason() != null && input instanceof SagaInput.CallFailed),
                "step pay is still in effect",
                "pay takes effect, but the call throws");
    }

    @Test
    void a_lost_early_reply() {
        assertFound(
                saga().step("room", Bookings::room).step("approval", Bookings::approval),
                ignoring((state, input) -> input instanceof SagaInput.Received it
                        && it.event() instanceof Approved
                        && state.step("approval").status() == StepState.Status.PENDING),
                "Step approval waits for a reply that has already arrived");
    }

    @Test
    void a_second_success_after_a_retry_that_is_taken_for_a_duplicate() {
        assertFound(
                saga().step("car", Bookings::car).step("room", Bookings::room),
                ignoring((state, input) -> input instanceof SagaInput.Received it
                        && it.event() instanceof CarRented
                        && state.step("car").succeeded()),
                "step car is still in effect",
                "car is due for its retry");
    }

    @Test
    void an_ignored_timer() {
        assertFound(
                TRIP,
                ignoring((state, input) ->
                        input instanceof SagaInput.TimedOut it && it.step().equals("flight")),
                "It ignores the timer of step flight");
    }

    @Test
    void an_unknown_outcome_that_is_taken_for_a_refusal() {
        assertFound(
                TRIP,
                replacing(input -> input instanceof SagaInput.CallFailed it
                        ? new SagaInput.CallFailed(it.key(), it.step(), it.attempt(), it.reason(), true)
                        : input),
                "step pay is still in effect");
    }

    @Test
    void a_refusal_that_is_taken_for_a_success() {
        assertFound(
                TRIP,
                replacing(input -> input instanceof SagaInput.Received it && it.event() instanceof FlightRefused
                        ? new SagaInput.Received(it.key(), new FlightBooked(ID))
                        : input),
                "It has completed, but step flight has not taken effect");
    }

    @Test
    void a_failed_compensation_that_counts_as_done() {
        assertFound(
                TRIP,
                replacing(input -> input instanceof SagaInput.CompensationFailed it
                        ? new SagaInput.CompensationSucceeded(it.key(), it.step(), it.round())
                        : input),
                "step pay is still in effect",
                "pay is not undone");
    }

    @Test
    void an_earlier_compensation_that_counts_for_a_later_success() {
        assertFound(
                TRIP,
                (correct, state, input) -> correct.apply(
                        state,
                        input instanceof SagaInput.CompensationSucceeded it
                                ? new SagaInput.CompensationSucceeded(
                                        it.key(), it.step(), state.step("pay").round())
                                : input),
                "confirms a compensation that came before its effect");
    }

    @Test
    void a_compensation_that_is_never_published() {
        assertFound(TRIP, publishing(CancelFlight.class, 0), "step flight is still in effect");
    }

    @Test
    void a_final_event_that_is_missing_or_repeated() {
        assertFound(TRIP, publishing(TripBooked.class, 0), "TripBooked exactly once, but has published []");
        assertFound(TRIP, publishing(TripCancelled.class, 2), "has published [TripCancelled, TripCancelled]");
    }

    @Test
    void a_duplicate_refusal_that_publishes_the_final_event_again() {
        assertFound(
                TRIP,
                (correct, state, input) -> input instanceof SagaInput.Received it
                                && it.event() instanceof RoomRefused
                                && state.step("room").status() == StepState.Status.FAILED
                        ? Decision.<SagaState<Trip>, SagaCall>become(state)
                                .publish(new TripCancelled(ID, ""), 9, Story.START_TIME)
                        : correct.apply(state, input),
                "TripCancelled exactly once",
                "room answers twice");
    }

    @Test
    void a_wait_without_a_timer() {
        assertFound(
                saga().step("room", Bookings::room),
                (correct, state, input) -> input instanceof SagaInput.Start && state.data() == null
                        ? Decision.become(new SagaState<>(SagaStatus.RUNNING, SAMPLE, state.steps(), null, false, 0))
                        : Decision.ignore(),
                "It can wait forever");
    }

    private static Bug ignoring(BiPredicate<SagaState<Trip>, SagaInput> when) {
        return (correct, state, input) -> when.test(state, input) ? Decision.ignore() : correct.apply(state, input);
    }

    private static Bug replacing(UnaryOperator<SagaInput> change) {
        return (correct, state, input) -> correct.apply(state, change.apply(input));
    }

    private static Bug publishing(Class<?> type, int times) {
        return (correct, state, input) -> {
            var decision = correct.apply(state, input);
            if (!(decision instanceof Decision.Decided<SagaState<Trip>, SagaCall> it)) {
                return decision;
            }
            Stream<PublishedEvent> events = it.published().stream()
                    .flatMap(event -> Stream.generate(() -> event).limit(type.isInstance(event.event()) ? times : 1));
            return Decision.Decided.of(it.state(), events.toList(), it.effects());
        };
    }

    private static void assertFound(SagaDefinition<Trip> saga, Bug bug, String... parts) {
        var verifier = SagaVerifier.of(saga, SAMPLE).mutate(correct -> new Decider<>() {
            @Override
            public String key(SagaInput input) {
                return input.key();
            }

            @Override
            public Decision<SagaState<Trip>, SagaCall> decide(SagaState<Trip> state, SagaInput input, Instant now) {
                var known = state != null
                        ? state
                        : new SagaState<Trip>(SagaStatus.NOT_STARTED, null, Map.of(), null, false, 0);
                return bug.decide((before, next) -> correct.decide(before, next, now), known, input);
            }
        });

        assertThatThrownBy(verifier::verify).isInstanceOf(AssertionError.class).hasMessageContainingAll(parts);
    }
}
