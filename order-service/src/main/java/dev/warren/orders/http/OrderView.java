package dev.warren.orders.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.events.CancellationReason;
import dev.warren.events.OrderId;
import dev.warren.events.OrderLine;
import dev.warren.events.OrderLines;
import dev.warren.events.TaxAmount;
import dev.warren.events.UserId;
import dev.warren.orders.saga.History;
import dev.warren.orders.saga.LineCount;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.Order.Cancelled;
import dev.warren.orders.saga.Order.Confirmed;
import dev.warren.orders.saga.Order.Open;
import dev.warren.orders.saga.OrderStatus;
import dev.warren.orders.shipping.ShippingHold;
import dev.warren.orders.support.Wait;
import io.micronaut.core.annotation.Introspected;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * An order.
 *
 * @param items the goods
 * @param paymentMethod the payment provider's token, of the method that paid if the customer chose another one;
 *     {@code none} if the total is zero
 * @param deliveryCountry an ISO 3166-1 alpha-2 code; {@code ZZ} if the country is unknown
 * @param reason why the order was cancelled; null unless it is cancelled
 * @param cancelledByStaff whether support, an operator, an approver or the approval deadline cancelled the order
 * @param settled whether the order is confirmed or cancelled and no credit release or refund is pending
 * @param waitingFor what the order is waiting for: {@code credit}, {@code approval}, {@code payment}, {@code customer},
 *     {@code bank}, {@code credit release}, {@code refund} (or confirmation that nothing was charged) or
 *     {@code credit release and refund}; null once the order is settled
 * @param deadline when the order times out and is cancelled; null once it is confirmed or cancelled
 * @param fulfilledAt when the last open unit was shipped or cancelled singly, also if the order was cancelled later;
 *     otherwise null
 * @param reference the reference that the order was placed with; omitted if there is none
 * @param refusalCode why an approver refused the order, such as {@code out-of-stock}, or {@code timeout} if it was not
 *     approved in time; otherwise omitted
 * @param confirmedAt when the order was confirmed, also if it was cancelled later; omitted if it was not, or if the
 *     time was not recorded
 * @param cancellableUntil the time until which the customer can cancel the confirmed order; omitted if the order is not
 *     confirmed, has a shipment, is fulfilled or has a return that withheld money, or if the shop has no cancellation
 *     window
 * @param shippingHold why the confirmed order cannot be fulfilled now; otherwise omitted. Only GET returns it
 * @param cancelledBy the member of staff who cancelled the order; returned only to support and operators
 * @param version rises with each event of the order. Send it as {@code expectedVersion} with every change
 * @param locale the customer's language; omitted if the order has none
 * @param hasAddress true if the order was given a delivery address; otherwise omitted
 * @param refusedSku the article that an approver named in its refusal; otherwise omitted
 * @param charges shipping, fees and added tax; omitted if there are none
 * @param taxes net, tax and gross for each rate; omitted if no rate is known and no tax is added. Lines whose amount is
 *     zero are in no row. Several added taxes on one line have the sum of their rates, or no rate if one of them has
 *     none
 * @param shipments omitted if there are none
 * @param returns omitted if there are none
 */
@Introspected
@JsonInclude(JsonInclude.Include.ALWAYS)
record OrderView(
        OrderId id,
        UserId userId,
        List<ItemView> items,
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
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String cancelledBy,
        long version,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String locale,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean hasAddress,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String refusedSku,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<ChargeView> charges,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<TaxAmount> taxes,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<ShipmentView> shipments,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<ReturnView> returns) {

    static OrderView of(Order order, Duration window, @Nullable ShippingHold hold, boolean isForStaff) {
        var placed = order.purchase().placed();
        History history = order.history();
        List<OrderLine> lines = order.purchase().lines();
        List<LineCount> counts = LineCount.of(order);
        var items = new ArrayList<ItemView>();
        var charges = new ArrayList<ChargeView>();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).kind() == OrderLine.Kind.GOODS) {
                items.add(ItemView.of(i + 1, lines.get(i), counts.get(i)));
            } else {
                charges.add(ChargeView.of(i + 1, lines.get(i), counts.get(i)));
            }
        }
        return new OrderView(
                order.id(),
                placed.userId(),
                items,
                placed.total(),
                Objects.requireNonNullElse(
                        history.paidWith(), order.purchase().method().spelling()),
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
                isForStaff && order instanceof Cancelled cancelled ? cancelled.cancelledBy() : null,
                order.progress().sequence(),
                order.purchase().locale(),
                order.addressId() == null ? null : Boolean.TRUE,
                history.refusedSku(),
                unlessEmpty(charges),
                unlessEmpty(OrderLines.taxes(lines)),
                unlessEmpty(history.shipments().stream().map(ShipmentView::of).toList()),
                unlessEmpty(history.returns().stream()
                        .map(it -> ReturnView.of(it, isForStaff))
                        .toList()));
    }

    private static <T> @Nullable List<T> unlessEmpty(List<T> list) {
        return list.isEmpty() ? null : list;
    }

    /** Returns the ETag. These fields can differ for one state of the order. */
    String version(Order order) {
        return order.version()
                + (cancellableUntil == null ? "" : "-" + cancellableUntil.toEpochMilli())
                + (shippingHold == null ? "" : "-" + shippingHold)
                + (namesStaff() ? "-staff" : "");
    }

    private boolean namesStaff() {
        return cancelledBy != null || (returns != null && returns.stream().anyMatch(it -> it.requestedBy() != null));
    }

    private static @Nullable String waitingFor(Order order) {
        return switch (order) {
            case Order.AwaitingApproval it -> "approval";
            case Order.AwaitingPayment it ->
                it.delay() == null ? "payment" : it.delay().party();
            case Open it -> Wait.of(it.status()).name().toLowerCase(Locale.ROOT);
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
