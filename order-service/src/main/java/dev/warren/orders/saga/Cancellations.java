package dev.warren.orders.saga;

import dev.warren.events.CancellationReason;
import dev.warren.messaging.Decision;
import dev.warren.orders.saga.Order.Cancelled;
import dev.warren.orders.saga.Order.Confirmed;
import dev.warren.orders.saga.OrderInput.CancelOrder;
import dev.warren.orders.saga.OrderInput.CancelOwnOrder;
import java.time.Duration;
import java.time.Instant;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Decides on requests to cancel a whole order. A cancellation refunds all that remains of the payment. */
final class Cancellations {

    private static final String ASK_SUPPORT = "ask the shop's support";

    private Cancellations() {}

    static Decision<Order, Void> byStaff(Order order, CancelOrder command, Instant now) {
        int kept = LineCount.of(order).stream()
                .mapToInt(it -> it.shipped() - it.returned())
                .sum();
        if (kept > 0 && !order.purchase().isFree() && !command.refundShipped()) {
            throw new Rejection(
                    "UNITS_SHIPPED",
                    "order %s has shipped units that have not come back (%s), and a cancellation would refund them. %s"
                            .formatted(order.id(), kept, remedy(order, "refundShipped")));
        }
        Money withheld = Returns.withheld(order);
        if (withheld.isPositive() && !command.refundWithheld()) {
            throw new Rejection(
                    "REFUND_WITHHELD",
                    "the returns of order %s have withheld %s, and a cancellation would refund that. %s"
                            .formatted(order.id(), withheld, remedy(order, "refundWithheld")));
        }
        return cancel(order, CancellationReason.BY_STAFF, command.submission().author(), now);
    }

    private static String remedy(Order order, String flag) {
        String instead = SelectedUnits.open(order).isEmpty()
                ? "To take units back, send POST /orders/%s/returns"
                : "To cancel only the open units, send POST /orders/%s/returns with \"shipped\": false";
        return instead.formatted(order.id())
                + ". To refund all that remains, an operator cancels with \"%s\": true".formatted(flag);
    }

    static Decision<Order, Void> byCustomer(Order order, CancelOwnOrder command, Instant now) {
        if (order instanceof Confirmed it) {
            requireCustomersRight(it, command.window(), now);
        }
        return cancel(order, CancellationReason.BY_CUSTOMER, null, now);
    }

    private static void requireCustomersRight(Confirmed it, Duration window, Instant now) {
        if (it.hasShipped()) {
            String state = it.fulfilledAt() == null ? "partly shipped" : "fulfilled";
            throw Rejection.conflict("order %s is %s; %s about a return".formatted(it.id(), state, ASK_SUPPORT));
        }
        Instant end = it.cancellableUntil(window);
        if (end == null) {
            throw Rejection.conflict("order %s is confirmed; %s to cancel it".formatted(it.id(), ASK_SUPPORT));
        }
        if (!now.isBefore(end)) {
            throw Rejection.conflict(
                    "order %s could be cancelled until %s; %s to cancel it".formatted(it.id(), end, ASK_SUPPORT));
        }
    }

    private static Decision<Order, Void> cancel(
            Order it, CancellationReason reason, @Nullable String author, Instant now) {
        var cancelled = new Cancelled(
                it.purchase(),
                it.progress().next(now),
                reason,
                it.outstandingIfCancelled(),
                it.confirmedAt(),
                it.fulfilledAt(),
                null,
                author);
        return Decision.<Order, Void>become(cancelled)
                .publish(Events.cancelled(cancelled), cancelled.progress().sequence(), now);
    }
}
