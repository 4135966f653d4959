package dev.warren.spring.trips;

import dev.warren.Event;
import java.util.UUID;

/** The events of {@link Trips}. */
final class TripEvents {

    private TripEvents() {}

    @Event("trip.reserve-room.v1")
    record ReserveRoom(UUID trip) {}

    @Event("trip.release-room.v1")
    record ReleaseRoom(UUID trip) {}

    @Event("room.reserved.v1")
    record RoomReserved(UUID trip, String room) {}

    @Event("room.refused.v1")
    record RoomRefused(UUID trip) {}

    @Event("trip.book-flight.v1")
    record BookFlight(UUID trip) {}

    @Event("trip.cancel-flight.v1")
    record CancelFlight(UUID trip) {}

    @Event("flight.booked.v1")
    record FlightBooked(UUID trip) {}

    @Event("flight.refused.v1")
    record FlightRefused(UUID trip) {}

    @Event("trip.booked.v1")
    record TripBooked(UUID trip, String room) {}

    @Event("trip.cancelled.v1")
    record TripCancelled(UUID trip, String reason) {}
}
