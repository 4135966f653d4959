package com.example.stock;

import com.example.stock.Events.ApprovalRequested;
import com.example.stock.Events.Cancellation;
import com.example.stock.Events.FreeOrderCancelled;
import com.example.stock.Events.NotShipped;
import com.example.stock.Events.OrderCancelled;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.saga.DeciderDefinition;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Publishes {@link NotShipped} if the sequence numbers of an order's events leave no room for a fulfillment between
 * its request and a cancellation by staff. This is a decider, because a listener does not receive those numbers.
 */
final class ShippingCheck implements Decider<UUID, ShippingCheck.Sequences, ShippingCheck.Sequences, Void> {

    private static final long NO_REQUEST = 0;
    private static final long NO_CANCELLATION = Long.MAX_VALUE;

    /** What one event, or all events so far, show about an order. */
    record Sequences(UUID orderId, long earliestFulfillment, long cancellation) {

        boolean excludeFulfillment() {
            return cancellation <= earliestFulfillment;
        }
    }

    static DeciderDefinition<Sequences, Sequences, Void> definition() {
        return DeciderDefinition.of("shipping", Sequences.class, new ShippingCheck())
                .consumes(ApprovalRequested.class, OrderCancelled.class, FreeOrderCancelled.class)
                .publishes(NotShipped.class)
                // Most orders are never cancelled, so no state waits, and Warren deletes each after 30 days.
                .waitsIn(state -> null);
    }

    @Override
    public Sequences toInput(Object event, long sequence) {
        if (event instanceof ApprovalRequested request) {
            // The payment request, the confirmation and the fulfillment follow. A free order has no payment request.
            int steps = request.total().amount().signum() == 0 ? 2 : 3;
            return new Sequences(request.orderId(), sequence + steps, NO_CANCELLATION);
        }
        var cancellation = (Cancellation) event;
        return new Sequences(cancellation.orderId(), NO_REQUEST, cancellation.byStaff() ? sequence : NO_CANCELLATION);
    }

    @Override
    public UUID key(Sequences input) {
        return input.orderId();
    }

    @Override
    public Decision<Sequences, Void> decide(@Nullable Sequences known, Sequences input, Instant now) {
        if (known == null) {
            return Decision.become(input);
        }
        if (known.excludeFulfillment()) {
            return Decision.ignore();
        }
        // The last request counts, not the highest, because a restored shop uses lower numbers again.
        Sequences request = input.earliestFulfillment() == NO_REQUEST ? known : input;
        long cancellation = Math.min(known.cancellation(), input.cancellation());
        var next = new Sequences(input.orderId(), request.earliestFulfillment(), cancellation);
        var decision = Decision.<Sequences, Void>become(next);
        return next.excludeFulfillment() ? decision.publish(new NotShipped(next.orderId()), 1, now) : decision;
    }
}
