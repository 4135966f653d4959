package dev.warren.spring.trips;

import static java.time.Duration.ofMinutes;

import dev.warren.saga.Effect;
import dev.warren.saga.EffectHandler;
import dev.warren.saga.SagaDefinition;
import dev.warren.spring.WarrenTemplate;
import dev.warren.spring.trips.TripEvents.*;
import java.util.UUID;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

// spotless:off
@Service
class Trips {
    record Trip(UUID id, long cents, String room) {}

    static final Effect<Trip> CHARGE = Effect.named("charge"), REFUND = Effect.named("refund");
    static final SagaDefinition<Trip> TRIP = SagaDefinition.of("trip", Trip.class, Trip::id)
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

    // manual:begin
    @Bean static SagaDefinition<Trip> trip() { return TRIP; }
    @Bean static EffectHandler charge(Payments payments) { return CHARGE.handledBy(payments::charge); }
    @Bean static EffectHandler refund(Payments payments) { return REFUND.handledBy(payments::refund); }

    @Autowired WarrenTemplate warren;

    @Transactional public void book(Trip trip) { warren.startSaga(TRIP, trip); }
    // manual:end
}
// spotless:on
