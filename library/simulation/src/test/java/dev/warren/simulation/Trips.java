package dev.warren.simulation;

import static dev.warren.messaging.Decision.become;
import static dev.warren.messaging.Decision.ignore;

import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Somebody else's saga: a trip needs a room, and is cancelled if none is reserved in time. */
final class Trips {

    private Trips() {}

    // manual:begin
    sealed interface Input {
        UUID trip();
    }

    record Book(UUID trip) implements Input {}

    record TimedOut(UUID trip) implements Input {}

    @Event("room.reserved.v1")
    record RoomReserved(UUID trip) implements Input {}

    @Event("trip.requested.v1")
    record TripRequested(UUID trip) {}

    @Event("trip.cancelled.v1")
    record TripCancelled(UUID trip) {}

    record Trip(UUID id, boolean booked, @Nullable Instant deadline) {}

    record TripSaga(Duration timeout) implements Decider<UUID, Trip, Input, Void> {

        @Override
        public Input toInput(Object event, long sequence) {
            return (Input) event;
        }

        @Override
        public UUID key(Input input) {
            return input.trip();
        }

        @Override
        public Decision<Trip, Void> decide(@Nullable Trip trip, Input input, Instant now) {
            boolean waits = trip != null && trip.deadline() != null;
            return switch (input) {
                case Book(var id) ->
                    trip != null
                            ? ignore()
                            : Decision.<Trip, Void>become(new Trip(id, false, now.plus(timeout)))
                                    .publish(new TripRequested(id), 1, now);
                case RoomReserved(var id) -> !waits ? ignore() : become(new Trip(id, true, null));
                case TimedOut(var id) ->
                    !waits
                            ? ignore()
                            : Decision.<Trip, Void>become(new Trip(id, false, null))
                                    .publish(new TripCancelled(id), 2, now);
            };
        }
    }
    // manual:end

    static WarrenBuilder trips() {
        return Warren.service("trips")
                .publishes(TripRequested.class, TripCancelled.class)
                .consumes(RoomReserved.class);
    }

    static WarrenBuilder rooms() {
        return Warren.service("rooms").publishes(RoomReserved.class).consumes(TripRequested.class, TripCancelled.class);
    }

    /**
     * Whether the room of a trip is taken.
     *
     * @param careful whether it remembers a cancellation that overtakes its request
     */
    record Rooms(boolean careful) implements Decider<UUID, Boolean, Object, Void> {

        @Override
        public Object toInput(Object event, long sequence) {
            return event;
        }

        @Override
        public UUID key(Object event) {
            return event instanceof TripRequested(var trip) ? trip : ((TripCancelled) event).trip();
        }

        @Override
        public Decision<Boolean, Void> decide(@Nullable Boolean taken, Object event, Instant now) {
            if (event instanceof TripRequested(var trip)) {
                return taken != null
                        ? ignore()
                        : Decision.<Boolean, Void>become(true).publish(new RoomReserved(trip), 1, now);
            }
            return taken != null || careful ? become(false) : ignore();
        }
    }
}
