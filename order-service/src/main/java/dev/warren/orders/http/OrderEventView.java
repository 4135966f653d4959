package dev.warren.orders.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.messaging.Occurrence;
import dev.warren.messaging.Occurrence.Direction;
import dev.warren.orders.saga.History;
import dev.warren.orders.storage.OrderEvents;
import io.micronaut.core.annotation.Introspected;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An event in an order's timeline.
 *
 * @param id the event id
 * @param type the event type, whose first part identifies the service that published it
 * @param direction whether order-service consumed or published the event
 * @param sequence the version of the order, credit reservation or payment that the event is about
 * @param happenedAt when the event occurred, according to its publisher; null if an external publisher gave no time
 * @param handledAt when order-service consumed or published the event
 * @param traceId the trace id, 32 hexadecimal digits
 * @param author who overrode a price, changed the address, shipped, corrected a shipment or entered a return; returned
 *     only to support and operators
 */
@Introspected
@JsonInclude(JsonInclude.Include.ALWAYS)
record OrderEventView(
        UUID id,
        String type,
        Direction direction,
        long sequence,
        @Nullable Instant happenedAt,
        Instant handledAt,
        String traceId,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String author) {

    static OrderEventView of(OrderEvents.Line line, History history) {
        Occurrence<?> event = line.event();
        return new OrderEventView(
                event.eventId(),
                event.type(),
                event.direction(),
                event.sequence(),
                event.happenedAt(),
                event.handledAt(),
                event.traceId(),
                event.direction() == Direction.SAID ? history.authorOf(event.sequence()) : null);
    }
}
