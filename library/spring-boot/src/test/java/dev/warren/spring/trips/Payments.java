package dev.warren.spring.trips;

import dev.warren.Event;
import dev.warren.messaging.NonRetryableException;
import dev.warren.spring.WarrenTemplate;
import dev.warren.spring.trips.Trips.Trip;
import java.util.UUID;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Performs the effects of {@link Trips}, and itself uses the template. */
@Service
class Payments {

    static final long LIMIT = 1_000;

    @Event("trip.charged.v1")
    record Charged(UUID trip) {}

    @Event("trip.refunded.v1")
    record Refunded(UUID trip) {}

    private final WarrenTemplate warren;

    Payments(WarrenTemplate warren) {
        this.warren = warren;
    }

    @Transactional
    public void charge(Trip trip, String idempotencyKey) {
        if (trip.cents() > LIMIT) {
            throw new NonRetryableException("declined");
        }
        warren.publish(new Charged(trip.id()));
    }

    @Transactional
    public void refund(Trip trip, String idempotencyKey) {
        warren.publish(new Refunded(trip.id()));
    }
}
