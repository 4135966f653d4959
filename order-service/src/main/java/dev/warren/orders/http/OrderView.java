package dev.warren.orders.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.events.CancellationReason;
import dev.warren.events.OrderId;
import dev.warren.events.OrderItem;
import dev.warren.events.UserId;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.Order.Cancelled;
import dev.warren.orders.saga.Order.Confirmed;
import dev.warren.orders.saga.Order.Open;
import dev.warren.orders.saga.OrderStatus;
import dev.warren.orders.shipping.ShippingHold;
import io.micronaut.core.annotation.Introspected;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * An order.
 *
 * @param paymentMethod the payment provider's token; {@code none} if the total is zero
 * @param deliveryCountry an ISO 3166-1 alpha-2 code; {@code ZZ} if the country is unknown
 * @param reason why the order was cancelled; null unless it is cancelled
 * @param cancelledByStaff whether support, an operator, an approver or the approval deadline cancelled the order
 * @param settled whether the order is confirmed or cancelled and no credit release or refund is pending
 * @param waitingFor what the order is waiting for: {@code credit}, {@code approval}, {@code payment}, {@code customer},
 *     {@code bank}, {@code credit release}, {@code refund} (or confirmation that nothing was charged) or
 *     {@code credit release and refund}; null once the order is settled
 * @param deadline when the order times out and is cancelled; null once it is confirmed or cancelled
 * @param fulfilledAt when the shop marked the order as fulfilled, also if it was cancelled later; otherwise null
 * @param reference the reference that the order was placed with; omitted if there is none
 * @param refusalCode why an approver refused the order, such as {@code out-of-stock}, or {@code timeout} if it was not
 *     approved in time; otherwise omitted
 * @param confirmedAt when the order was confirmed, also if it was cancelled later; omitted if it was not, or if the
 *     time was not recorded
 * @param cancellableUntil the time until which the customer can cancel the confirmed order; omitted if the order is
 *     not confirmed, is fulfilled, or the shop has no cancellation window
 * @param shippingHold why the confirmed order cannot be fulfilled now; otherwise omitted. Only GET returns it
 * @param cancelledBy the member of staff who cancelled the order; returned only to support and operators
 */
@Introspected
@JsonInclude(JsonInclude.Include.ALWAYS)
record OrderView(
        OrderId id,
        UserId userId,
        List<OrderItem> items,
        Money total,
        String paymentMethod,
        String deliveryCountry,
        OrderStatus status,
        @Nullable CancellationReason reason,
        boolean cancelledByStaff,
        boolean settled,
        @Nullable String waitingFor,
        @Nullable Instant deadline,
        Instant placedAt,
        Instant updatedAt,
        @Nullable Instant fulfilledAt,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String reference,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String refusalCode,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Instant confirmedAt,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Instant cancellableUntil,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ShippingHold shippingHold,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String cancelledBy) {

    static OrderView of(Order order, Duration window, @Nullable ShippingHold hold, boolean isForStaff) {
        var placed = order.purchase().placed();
        return new OrderView(
                order.id(),
                placed.userId(),
                placed.items(),
                placed.total(),
                order.purchase().method().spelling(),
                placed.deliveryCountry(),
                order.status(),
                order instanceof Cancelled cancelled ? cancelled.reason() : null,
                order instanceof Cancelled cancelled && cancelled.byStaff(),
                order.isSettled(),
                waitingFor(order),
                order instanceof Open open ? open.deadline() : null,
                order.progress().placedAt(),
                order.progress().updatedAt(),
                order.fulfilledAt(),
                order.purchase().reference(),
                order.refusal() instanceof Order.Refusal refusal ? refusal.code() : null,
                order.confirmedAt(),
                order instanceof Confirmed confirmed ? confirmed.cancellableUntil(window) : null,
                hold,
                isForStaff && order instanceof Cancelled cancelled ? cancelled.cancelledBy() : null);
    }

    /** Returns the ETag. These fields can differ for one state of the order. */
    String version(Order order) {
        return order.version()
                + (cancellableUntil == null ? "" : "-" + cancellableUntil.toEpochMilli())
                + (shippingHold == null ? "" : "-" + shippingHold)
                + (cancelledBy == null ? "" : "-staff");
    }

    private static @Nullable String waitingFor(Order order) {
        return switch (order) {
            case Order.AwaitingCredit it -> "credit";
            case Order.AwaitingApproval it -> "approval";
            case Order.AwaitingPayment it ->
                it.delay() == null ? "payment" : it.delay().party();
            case Confirmed it -> null;
            case Cancelled it ->
                switch (it.outstanding()) {
                    case NOTHING -> null;
                    case RELEASE -> "credit release";
                    case REFUND -> "refund";
                    case RELEASE_AND_REFUND -> "credit release and refund";
                };
        };
    }
}
