package dev.warren.orders.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.events.ShippedUnits;
import dev.warren.events.Tracking;
import dev.warren.orders.saga.History;
import io.micronaut.core.annotation.Introspected;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A shipment. The fields for tracking are omitted if it has none.
 *
 * @param number the number of the shipment within its order, from 1
 */
@Introspected
@JsonInclude(JsonInclude.Include.NON_NULL)
record ShipmentView(
        int number,
        Instant shippedAt,
        List<ShippedUnits> items,
        @Nullable String carrier,
        @Nullable String trackingNumber,
        @Nullable String trackingUrl) {

    static ShipmentView of(History.Shipment it) {
        Tracking tracking = it.tracking();
        return new ShipmentView(
                it.number(),
                it.at(),
                it.items(),
                tracking.carrier(),
                tracking.trackingNumber(),
                tracking.trackingUrl());
    }
}
