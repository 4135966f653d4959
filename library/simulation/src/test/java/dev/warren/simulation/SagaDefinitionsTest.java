package dev.warren.simulation;

import static dev.warren.simulation.Bookings.*;
import static dev.warren.simulation.Sales.AUCTION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Warren;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.NonRetryableException;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaStatus;
import dev.warren.simulation.Bookings.*;
import dev.warren.simulation.Sales.Bid;
import dev.warren.simulation.Sales.Closed;
import dev.warren.simulation.Sales.Payment;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
        // manual:begin
        var story = Story.of(TRIP)
                .given(TRIP.start(SAMPLE))
                .whenConsumed(new RoomReserved(ID, "7"), 1)
                .expectEvents(new BookFlight(ID))
                .when(new SagaInput.TimedOut(ID.toString(), "flight"))
                .expectEvents(new CancelFlight(ID), new ReleaseRoom(ID), new TripCancelled(ID, "flight timed out"))
                .expectThat("it has failed", trip -> trip.status() == SagaStatus.COMPENSATED);
        // manual:end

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
    void a_story_shows_that_a_late_bid_changes_neither_the_retry_nor_the_buyer() {
        var payment = new Payment("s1", "eve", 70);

        Story.of(AUCTION)
                .whenConsumed(new Bid("s1", "bob", 50), 1)
                .whenConsumed(new Bid("s1", "eve", 70), 1)
                .given(new SagaInput.TimedOut("s1", "bidding"))
                .whenConsumed(new Bid("s1", "max", 90), 1)
                .expectIgnored()
                .given(new SagaInput.TimedOut("s1", "charge"))
                .when(new SagaInput.Retry("s1", "charge"))
                .expectEffects(new SagaCall("s1", "charge", "charge", payment, 0, 2, Story.START_TIME.plusSeconds(60)))
                .when(new SagaInput.CallSucceeded("s1", "charge", "receipt"))
                .expectEvents(new Closed("s1", "eve", 70));
    }

    private record Bidder() implements Decider<Long, Long, Bid, Void> {

        @Override
        public Long key(Bid bid) {
            return bid.amount();
        }

        @Override
        public Decision<Long, Void> decide(Long placed, Bid bid, Instant now) {
            return placed != null
                    ? Decision.ignore()
                    : Decision.<Long, Void>become(bid.amount()).publish(bid, 1, now);
        }
    }

    @Test
    void a_simulated_auction_starts_with_any_bid_and_charges_the_buyer_in_its_data() {
        var auction = Sales.sale()
                .startsOn(Bid.class, it -> new Sales.Sale(it.sale(), "", 0, 0, List.of()))
                .sleep("bidding", Duration.ofMillis(200))
                .step("charge", Sales::charge)
                .updatesOn(Bid.class, Sales.Sale::bid, "bidding");
        Simulation.run(20, simulation -> {
            var charged = new HashSet<>();
            var sales = simulation.saga(
                    Warren.service("sales"),
                    auction,
                    Sales.CHARGE.handledBy((payment, key) -> "" + charged.add(payment)),
                    Sales.REFUND.handledBy((payment, key) -> charged.remove(payment)));
            var bidders = simulation.service(Warren.service("bidders").publishes(Bid.class), new Bidder());
            List.of(50, 70, 90).forEach(amount -> bidders.submit(new Bid("s1", "bidder" + amount, amount)));

            simulation.settle();

            var sale = sales.state("s1");
            assertThat(sale.data().cents()).isIn(50L, 70L, 90L);
            assertThat(charged)
                    .isEqualTo(sale.status() == SagaStatus.COMPLETED ? Set.of(Sales.payment(sale.data())) : Set.of());
        });
    }

    @Test
    void a_simulation_needs_a_handler_for_each_effect() {
        assertThatThrownBy(() -> Simulation.run(1, simulation -> simulation.saga(Warren.service("trips"), TRIP)))
                .hasMessageContaining("calls the effect charge, which has no handler");
    }
}
