package dev.warren.simulation;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.warren.Event;
import dev.warren.messaging.Retries;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.StepBuilder;
import java.util.UUID;

/** Saga definitions for the verifier. Public, because a printed story is compiled outside this class loader. */
public final class Bookings {

    private Bookings() {}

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

    public record RentCar(UUID trip) {}

    public record CarRented(UUID trip) {}

    public record ReturnCar(UUID trip) {}

    public record CarReturned(UUID trip) {}

    public record Approved(UUID trip) {}

    public record Trip(UUID id, long cents, String room) {}

    public static final UUID ID = new UUID(1, 2);
    public static final Trip SAMPLE = new Trip(ID, 100, null);
    public static final Effect<Trip> CHARGE = Effect.named("charge");
    public static final Effect<Trip> REFUND = Effect.named("refund");

    /** The saga of the manual. */
    public static final SagaDefinition<Trip> TRIP =
            saga().step("room", Bookings::room).step("flight", Bookings::flight).step("pay", Bookings::pay);

    public static final SagaDefinition<Trip> TOUR = saga().step("approval", Bookings::approval)
            .parallel(p -> p.step("room", Bookings::room).step("flight", Bookings::flight))
            .step("car", Bookings::car)
            .step(
                    "insurance",
                    s -> s.call(Effect.<Trip>named("insure"), t -> t)
                            .timeout(ofMinutes(1))
                            .compensate(Effect.<Trip>named("withdraw"), t -> t))
            .step("pay", Bookings::pay);

    public static final SagaDefinition<Trip> KEEPS_THE_ROOM =
            saga().step("room", Bookings::reserve).step("flight", Bookings::flight);

    public static final SagaDefinition<Trip> NEEDS_THE_ROOM_NUMBER = saga().step(
                    "room",
                    s -> reserve(s)
                            .compensate(
                                    ReleaseRoom.class,
                                    t -> new ReleaseRoom(t.room().isEmpty() ? null : t.id())));

    static SagaDefinition<Trip> saga() {
        return SagaDefinition.of("trip", Trip.class, Trip::id)
                .onSuccess(TripBooked.class, t -> new TripBooked(t.id(), t.room()))
                .onFailure(TripCancelled.class, (t, reason) -> new TripCancelled(t.id(), reason));
    }

    static StepBuilder<Trip> reserve(StepBuilder<Trip> step) {
        return step.publish(ReserveRoom.class, t -> new ReserveRoom(t.id()))
                .completesOn(RoomReserved.class, (t, reserved) -> new Trip(t.id(), t.cents(), reserved.room()))
                .failsOn(RoomRefused.class)
                .timeout(ofMinutes(5));
    }

    static StepBuilder<Trip> room(StepBuilder<Trip> step) {
        return reserve(step).compensate(ReleaseRoom.class, t -> new ReleaseRoom(t.id()));
    }

    static StepBuilder<Trip> flight(StepBuilder<Trip> step) {
        return step.publish(BookFlight.class, t -> new BookFlight(t.id()))
                .completesOn(FlightBooked.class)
                .failsOn(FlightRefused.class)
                .timeout(ofMinutes(5))
                .compensate(CancelFlight.class, t -> new CancelFlight(t.id()));
    }

    static StepBuilder<Trip> car(StepBuilder<Trip> step) {
        return step.publish(RentCar.class, t -> new RentCar(t.id()))
                .completesOn(CarRented.class)
                .timeout(ofMinutes(5))
                .retries(Retries.exponential(3, ofSeconds(1), ofMinutes(1)))
                .compensate(ReturnCar.class, t -> new ReturnCar(t.id()))
                .compensatedOn(CarReturned.class);
    }

    static StepBuilder<Trip> approval(StepBuilder<Trip> step) {
        return step.completesOn(Approved.class).timeout(ofMinutes(30));
    }

    static StepBuilder<Trip> pay(StepBuilder<Trip> step) {
        return step.call(CHARGE, t -> t).timeout(ofMinutes(1)).compensate(REFUND, t -> t);
    }
}
