package dev.warren.payments.provider;

import dev.warren.events.OrderId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Reads the time of an order from its ID, which no restore can lose. */
public final class OrderTimes {
    /** How far the clocks of the services, the database and the provider may differ. */
    public static final Duration CLOCK_SKEW = Duration.ofMinutes(10);

    private OrderTimes() {}

    /** Empty unless the ID is a UUIDv7, as all those of order-service are. */
    public static Optional<Instant> placedAt(OrderId order) {
        return order.value().version() == 7
                ? Optional.of(Instant.ofEpochMilli(order.value().getMostSignificantBits() >>> 16))
                : Optional.empty();
    }
}
