package dev.warren.micronaut;

import static java.time.Duration.ofMinutes;

import dev.warren.Event;
import dev.warren.Sagas;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.NonRetryableException;
import dev.warren.saga.DeciderDefinition;
import dev.warren.saga.Effect;
import dev.warren.saga.EffectHandler;
import dev.warren.saga.SagaDefinition;
import io.micronaut.context.annotation.Factory;
import io.micronaut.context.annotation.Requires;
import io.micronaut.transaction.annotation.Transactional;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/** A travel agency that is also its own hotel, airline and payment provider. */
@Factory
@Requires(property = "trips")
class Trips {

    static final long LIMIT = 1_000;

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

    @Event("trip.charged.v1")
    record Charged(UUID trip) {}

    record Trip(UUID id, long cents, String room) {}

    static final Effect<Trip> CHARGE = Effect.named("charge");
    static final Effect<Trip> REFUND = Effect.named("refund");

    static final SagaDefinition<Trip> TRIP = SagaDefinition.of("trip", Trip.class, Trip::id)
            .step(
                    "room",
                    s -> s.publish(ReserveRoom.class, t -> new ReserveRoom(t.id()))
                            .completesOn(
                                    RoomReserved.class, (t, reserved) -> new Trip(t.id(), t.cents(), reserved.room()))
                            .failsOn(RoomRefused.class)
                            .timeout(ofMinutes(5))
                            .compensate(ReleaseRoom.class, t -> new ReleaseRoom(t.id())))
            .step(
                    "flight",
                    s -> s.publish(BookFlight.class, t -> new BookFlight(t.id()))
                            .completesOn(FlightBooked.class)
                            .failsOn(FlightRefused.class)
                            .timeout(ofMinutes(5))
                            .compensate(CancelFlight.class, t -> new CancelFlight(t.id())))
            .step("pay", s -> s.call(CHARGE, t -> t).timeout(ofMinutes(1)).compensate(REFUND, t -> t))
            .onSuccess(TripBooked.class, t -> new TripBooked(t.id(), t.room()))
            .onFailure(TripCancelled.class, (t, reason) -> new TripCancelled(t.id(), reason));

    @Singleton
    SagaDefinition<Trip> trip() {
        return TRIP;
    }

    @Singleton
    EffectHandler charge(Partners partners) {
        return CHARGE.handledBy(partners::charge);
    }

    @Singleton
    EffectHandler refund(Partners partners) {
        return REFUND.handledBy((trip, key) -> partners.events.add(trip));
    }

    @Singleton
    DeciderDefinition<String, String, Void> idle() {
        return DeciderDefinition.of("idle", String.class, new Idle());
    }

    static class Idle implements Decider<String, String, String, Void> {
        @Override
        public String toInput(Object event, long sequence) {
            return event.toString();
        }

        @Override
        public String key(String input) {
            return input;
        }

        @Override
        public Decision<String, Void> decide(String state, String input, Instant now) {
            return Decision.reject("it takes no input");
        }
    }

    @Singleton
    @Requires(property = "trips")
    static class Partners implements WarrenCustomizer {

        final List<Object> events = new CopyOnWriteArrayList<>();
        final List<UUID> unanswered = new CopyOnWriteArrayList<>();
        final Sagas sagas;
        private final WarrenTemplate warren;

        Partners(WarrenTemplate warren, Sagas sagas) {
            this.sagas = sagas;
            this.warren = warren;
        }

        @Override
        public void customize(WarrenBuilder service) {
            service.publishes(RoomReserved.class, FlightBooked.class, Charged.class);
        }

        @Transactional
        void charge(Trip trip, String idempotencyKey) {
            if (trip.cents() > LIMIT) {
                throw new NonRetryableException("declined");
            }
            warren.publish(new Charged(trip.id()));
        }

        @WarrenListener
        void reserve(ReserveRoom request) {
            warren.publish(new RoomReserved(request.trip(), "7"));
        }

        @WarrenListener
        void book(BookFlight request) {
            if (!unanswered.contains(request.trip())) {
                warren.publish(new FlightBooked(request.trip()));
            }
        }

        @WarrenListener
        void on(ReleaseRoom event) {
            events.add(event);
        }

        @WarrenListener
        void on(CancelFlight event) {
            events.add(event);
        }

        @WarrenListener
        void on(Charged event) {
            events.add(event);
        }

        @WarrenListener
        void on(TripBooked event) {
            events.add(event);
        }

        @WarrenListener
        void on(TripCancelled event) {
            events.add(event);
        }
    }
}
