package dev.warren.saga;

import static java.time.Duration.ofMinutes;

import dev.warren.Event;
import java.util.UUID;

/** The saga of the manual. */
public final class Trips {

    private Trips() {}

    @Event("trip.reserve-room.v1")
    public record ReserveRoom(UUID trip) {}

    @Event("trip.release-room.v1")
    public record ReleaseRoom(UUID trip) {}

    @Event("room.reserved.v1")
    public record RoomReserved(UUID trip, String room) {}

    @Event("room.refused.v1")
    public record RoomRefused(UUID trip) {}

    @Event("trip.book-flight.v1")
    public record BookFlight(UUID trip) {}

    @Event("trip.cancel-flight.v1")
    public record CancelFlight(UUID trip) {}

    @Event("flight.booked.v1")
    public record FlightBooked(UUID trip) {}

    @Event("flight.refused.v1")
    public record FlightRefused(UUID trip) {}

    @Event("trip.booked.v1")
    public record TripBooked(UUID trip, String room) {}

    @Event("trip.cancelled.v1")
    public record TripCancelled(UUID trip, String reason) {}

    // spotless:off
    public record Trip(UUID id, long cents, String room) {}

    public static final Effect<Trip> CHARGE = Effect.named("charge");
    public static final Effect<Trip> REFUND = Effect.named("refund");

    public static final SagaDefinition<Trip> TRIP = SagaDefinition.of("trip", Trip.class, Trip::id)
            .step("room", s -> s.publish(ReserveRoom.class, t -> new ReserveRoom(t.id()))
                    .completesOn(RoomReserved.class, (t, reserved) -> new Trip(t.id(), t.cents(), reserved.room()))
                    .failsOn(RoomRefused.class).timeout(ofMinutes(5))
                    .compensate(ReleaseRoom.class, t -> new ReleaseRoom(t.id())))
            .step("flight", s -> s.publish(BookFlight.class, t -> new BookFlight(t.id()))
                    .completesOn(FlightBooked.class).failsOn(FlightRefused.class).timeout(ofMinutes(5))
                    .compensate(CancelFlight.class, t -> new CancelFlight(t.id())))
            .step("pay", s -> s.call(CHARGE, t -> t).timeout(ofMinutes(1)).compensate(REFUND, t -> t))
            .onSuccess(TripBooked.class, t -> new TripBooked(t.id(), t.room()))
            .onFailure(TripCancelled.class, (t, reason) -> new TripCancelled(t.id(), reason));
    // spotless:on
}
