package dev.warren.saga.benchmark;

import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Decision.Decided;
import dev.warren.saga.Trips.*;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/** The saga of the manual as a user would write it by hand. It keeps no history, and does not retry its calls. */
final class TripDecider implements Decider<UUID, TripDecider.State, TripDecider.Input, TripDecider.Call> {

    enum Stage {
        ROOM,
        FLIGHT,
        PAY,
        REFUND,
        BOOKED,
        CANCELLED
    }

    record State(UUID id, Stage stage, long cents, String room, long sequence, Instant deadline) {}

    /** @param what an event or a {@link Signal} */
    record Input(UUID trip, Object what) {}

    enum Signal {
        CHARGED,
        REFUNDED,
        TIMED_OUT
    }

    record Call(UUID trip, long cents, boolean isRefund) {}

    @Override
    public Input toInput(Object event, long sequence) {
        return new Input(
                switch (event) {
                    case Partners.TripRequested it -> it.trip();
                    case RoomReserved it -> it.trip();
                    case RoomRefused it -> it.trip();
                    case FlightBooked it -> it.trip();
                    case FlightRefused it -> it.trip();
                    default -> throw new IllegalArgumentException("The decider does not consume " + event);
                },
                event);
    }

    @Override
    public UUID key(Input input) {
        return input.trip();
    }

    @Override
    public Decision<State, Call> decide(State trip, Input input, Instant now) {
        UUID id = input.trip();
        if (trip == null) {
            return input.what() instanceof Partners.TripRequested it
                    ? next(new State(id, Stage.ROOM, it.cents(), null, 0, null), Stage.ROOM, now, new ReserveRoom(id))
                    : Decision.reject("There is no such trip");
        }
        Stage stage = trip.stage();
        var flight = new CancelFlight(id);
        var room = new ReleaseRoom(id);
        var cancelled = new TripCancelled(id, stage.name());
        return switch (input.what()) {
            case RoomReserved it
            when stage == Stage.ROOM ->
                next(new State(id, stage, trip.cents(), it.room(), 1, null), Stage.FLIGHT, now, new BookFlight(id));
            case FlightBooked it
            when stage == Stage.FLIGHT -> next(trip, Stage.PAY, now).perform(new Call(id, trip.cents(), false));
            case Signal it
            when it == Signal.CHARGED && stage == Stage.PAY ->
                next(trip, Stage.BOOKED, now, new TripBooked(id, trip.room()));
            case RoomRefused it when stage == Stage.ROOM -> next(trip, Stage.CANCELLED, now, cancelled);
            case FlightRefused it when stage == Stage.FLIGHT -> next(trip, Stage.CANCELLED, now, room, cancelled);
            case RoomReserved it when stage == Stage.CANCELLED -> next(trip, stage, now, room);
            case FlightBooked it when stage == Stage.CANCELLED -> next(trip, stage, now, flight);
            case Signal it
            when it == Signal.REFUNDED && stage == Stage.REFUND ->
                next(trip, Stage.CANCELLED, now, flight, room, cancelled);
            case Signal it
            when it == Signal.TIMED_OUT
                    && trip.deadline() != null
                    && !trip.deadline().isAfter(now) ->
                stage == Stage.ROOM || stage == Stage.FLIGHT
                        ? next(trip, Stage.CANCELLED, now, flight, room, cancelled)
                        : next(trip, Stage.REFUND, now).perform(new Call(id, trip.cents(), true));
            default -> Decision.ignore();
        };
    }

    private static Decided<State, Call> next(State trip, Stage stage, Instant now, Object... events) {
        Instant deadline = switch (stage) {
            case ROOM, FLIGHT -> now.plus(Duration.ofMinutes(5));
            case PAY, REFUND -> now.plus(Duration.ofMinutes(1));
            case BOOKED, CANCELLED -> null;
        };
        long sequence = trip.sequence();
        Decided<State, Call> decision = Decision.become(
                new State(trip.id(), stage, trip.cents(), trip.room(), sequence + events.length, deadline));
        for (Object event : events) {
            decision = decision.publish(event, ++sequence, now);
        }
        return decision;
    }
}
