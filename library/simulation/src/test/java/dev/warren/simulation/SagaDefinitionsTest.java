package dev.warren.simulation;

import static dev.warren.simulation.Bookings.*;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Warren;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.NonRetryableException;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaStatus;
import dev.warren.simulation.Bookings.*;
import java.time.Instant;
import java.util.HashSet;
import org.junit.jupiter.api.Test;

/** A saga definition in a {@link Story} and in a {@link Simulation}. */
class SagaDefinitionsTest {

    private record Agency() implements Decider<Integer, Integer, Object, Void> {

        @Override
        public Object toInput(Object event, long sequence) {
            return event;
        }

        @Override
        public Integer key(Object event) {
            return 1;
        }

        @Override
        public Decision<Integer, Void> decide(Integer replies, Object event, Instant now) {
            int next = replies == null ? 1 : replies + 1;
            Object reply = event instanceof ReserveRoom ? new RoomReserved(ID, "7") : new FlightBooked(ID);
            return Decision.<Integer, Void>become(next).publish(reply, next, now);
        }
    }

    @Test
    void a_definition_runs_in_a_story() {
        var story = Story.of(TRIP)
                .given(TRIP.start(SAMPLE))
                .whenConsumed(new RoomReserved(ID, "7"), 1)
                .expectEvents(new BookFlight(ID))
                .when(new SagaInput.TimedOut(ID.toString(), "flight"))
                .expectEvents(new CancelFlight(ID), new ReleaseRoom(ID), new TripCancelled(ID, "flight timed out"))
                .expectThat("it has failed", trip -> trip.status() == SagaStatus.COMPENSATED);

        assertThatThrownBy(() ->
                        story.expectThat("it is running", trip -> trip.status().isActive()))
                .hasMessageStartingWith("Expected that it is running, but the state was SagaState[");
    }

    @Test
    void a_definition_runs_in_a_simulation_with_its_timers_and_effects() {
        var ends = new HashSet<SagaStatus>();

        Simulation.run(40, simulation -> {
            boolean declines = simulation.below(3) == 0;
            var charged = new HashSet<Trip>();
            var trips = simulation.saga(
                    simulation.below(2) == 0
                            ? Warren.service("trips")
                            : Warren.service("trips").saga(TRIP),
                    TRIP,
                    CHARGE.handledBy((trip, key) -> {
                        if (declines) {
                            throw new NonRetryableException("declined");
                        }
                        charged.add(trip);
                    }),
                    REFUND.handledBy((trip, key) -> charged.remove(trip)));
            simulation.service(
                    Warren.service("agency")
                            .consumes(ReserveRoom.class, BookFlight.class)
                            .publishes(RoomReserved.class, FlightBooked.class),
                    new Agency());
            trips.submit(TRIP.start(SAMPLE));

            simulation.settle();

            SagaStatus end = trips.state(ID.toString()).status();
            assertThat(charged).hasSize(end == SagaStatus.COMPLETED ? 1 : 0);
            ends.add(end);
        });

        assertThat(ends).containsOnly(SagaStatus.COMPLETED, SagaStatus.COMPENSATED);
    }

    @Test
    void a_simulation_needs_a_handler_for_each_effect() {
        assertThatThrownBy(() -> Simulation.run(1, simulation -> simulation.saga(Warren.service("trips"), TRIP)))
                .hasMessageContaining("calls the effect charge, which has no handler");
    }
}
