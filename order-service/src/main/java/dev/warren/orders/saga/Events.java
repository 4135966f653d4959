package dev.warren.orders.saga;

import dev.warren.events.ApprovalEvent.ApprovalRequested;
import dev.warren.events.OrderEvent;
import dev.warren.events.OrderEvent.AddressChanged;
import dev.warren.events.OrderEvent.FreeOrderCancelled;
import dev.warren.events.OrderEvent.FreeOrderConfirmed;
import dev.warren.events.OrderEvent.ItemsReturned;
import dev.warren.events.OrderEvent.OrderCancelled;
import dev.warren.events.OrderEvent.OrderConfirmed;
import dev.warren.events.OrderEvent.OrderFulfilled;
import dev.warren.events.OrderEvent.OrderPlaced;
import dev.warren.events.OrderEvent.OrderShipped;
import dev.warren.events.OrderEvent.PaymentRequested;
import dev.warren.events.OrderEvent.ShipmentCorrected;
import dev.warren.events.OrderItem;
import dev.warren.events.OrderLines;
import dev.warren.events.ShopEvents;
import dev.warren.events.StockUnits;
import dev.warren.orders.saga.History.Return;
import dev.warren.orders.saga.History.Shipment;
import dev.warren.orders.saga.Order.Cancelled;
import dev.warren.orders.saga.OrderInput.EarlierEvent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds the events of an order from its state after a decision. */
final class Events {

    /**
     * How each event of an order is built again, in whichever version it was published. The requests for approval and
     * payment are left out, because they would start work for an order that has ended. The types that earlier releases
     * had for free orders become the ordinary ones.
     */
    static final Map<Class<?>, Rebuild> REBUILDS = Map.ofEntries(
            row(OrderPlaced.class, (order, _) -> Optional.of(order.purchase().placed())),
            row(ApprovalRequested.class, (_, _) -> Optional.empty()),
            row(PaymentRequested.class, (_, _) -> Optional.empty()),
            row(OrderConfirmed.class, (order, _) -> Optional.of(confirmed(order))),
            row(FreeOrderConfirmed.class, (order, _) -> Optional.of(confirmed(order))),
            row(OrderCancelled.class, (order, _) -> cancelledAgain(order)),
            row(FreeOrderCancelled.class, (order, _) -> cancelledAgain(order)),
            row(OrderFulfilled.class, (order, _) -> Optional.of(fulfilled(order))),
            row(AddressChanged.class, (order, _) -> Optional.of(addressChanged(order))),
            row(OrderShipped.class, Events::shippedAgain),
            row(ShipmentCorrected.class, Events::correctedAgain),
            row(ItemsReturned.class, Events::returnedAgain));

    interface Rebuild {
        Optional<OrderEvent> of(Order order, long sequence);
    }

    private Events() {}

    private static Map.Entry<Class<?>, Rebuild> row(Class<?> event, Rebuild rebuild) {
        return Map.entry(event, rebuild);
    }

    /** Charges stay out of the items, because an approver such as a stock service would take them for articles. */
    static ApprovalRequested approvalRequested(Purchase order) {
        List<OrderItem> goods = order.hasCharges()
                ? OrderLines.goods(order.lines())
                : order.placed().items();
        return new ApprovalRequested(
                order.id(),
                order.userId(),
                goods,
                OrderItem.total(goods),
                order.placed().deliveryCountry(),
                order.reference(),
                order.hasCharges() ? order.total() : null);
    }

    static PaymentRequested paymentRequested(Purchase order) {
        return new PaymentRequested(
                order.id(),
                order.userId(),
                order.total(),
                order.paymentMethod(),
                order.method().exactToken(),
                order.method().returnUrl(),
                order.checkoutHash(),
                order.reference(),
                order.locale());
    }

    static OrderEvent confirmed(Order it) {
        Purchase order = it.purchase();
        return new OrderConfirmed(
                order.id(),
                order.userId(),
                order.total(),
                order.placed().items(),
                order.placed().deliveryCountry(),
                order.reference(),
                order.locale(),
                it.addressId(),
                order.exactLines());
    }

    static OrderEvent fulfilled(Order it) {
        return new OrderFulfilled(it.id(), it.purchase().userId(), unitsIfSplit(it));
    }

    static OrderEvent cancelled(Cancelled it) {
        Purchase order = it.purchase();
        return new OrderCancelled(
                order.id(),
                order.userId(),
                order.total(),
                it.reason(),
                it.byStaff() ? Boolean.TRUE : null,
                order.reference(),
                order.locale(),
                unitsIfSplit(it));
    }

    static OrderEvent shipped(Order it, Shipment shipment) {
        Purchase order = it.purchase();
        return new OrderShipped(
                order.id(),
                order.userId(),
                order.total(),
                shipment.number(),
                shipment.items(),
                shipment.tracking(),
                StockCounts.of(it),
                order.reference(),
                order.locale(),
                it.addressId());
    }

    static OrderEvent corrected(Order it, Shipment shipment) {
        Purchase order = it.purchase();
        return new ShipmentCorrected(
                order.id(),
                order.userId(),
                order.total(),
                shipment.number(),
                shipment.items(),
                shipment.tracking(),
                order.reference(),
                order.locale(),
                it.addressId());
    }

    static OrderEvent returned(Order it, Return taken) {
        Purchase order = it.purchase();
        return new ItemsReturned(
                order.id(),
                order.userId(),
                order.total(),
                taken.number(),
                taken.items(),
                taken.restock(),
                taken.refund(),
                StockCounts.of(it),
                order.reference(),
                taken.unassigned());
    }

    static OrderEvent addressChanged(Order it) {
        return new AddressChanged(it.id(), it.purchase().userId(), Objects.requireNonNull(it.addressId()));
    }

    /** Builds an earlier event again, with the order's present address, tracking and stock counts. */
    static Optional<OrderEvent> again(Order order, EarlierEvent earlier) {
        return ShopEvents.find(earlier.type())
                .map(type -> REBUILDS.get(type.eventClass()))
                .flatMap(rebuild -> rebuild.of(order, earlier.sequence()));
    }

    private static Optional<OrderEvent> cancelledAgain(Order order) {
        return order instanceof Cancelled it ? Optional.of(cancelled(it)) : Optional.empty();
    }

    private static Optional<OrderEvent> shippedAgain(Order order, long sequence) {
        return order.history().shipments().stream()
                .filter(it -> it.sequence() == sequence)
                .findFirst()
                .map(it -> shipped(order, it));
    }

    /** Leaves out a correction that a later one has replaced. */
    private static Optional<OrderEvent> correctedAgain(Order order, long sequence) {
        return order.history().shipments().stream()
                .filter(it -> it.correctedSequence() == sequence)
                .findFirst()
                .map(it -> corrected(order, it));
    }

    private static Optional<OrderEvent> returnedAgain(Order order, long sequence) {
        return order.history().returns().stream()
                .filter(it -> it.sequence() == sequence)
                .findFirst()
                .map(it -> returned(order, it));
    }

    /** Without a shipment or a return, all units of an order move together, and its events need no counts. */
    private static @Nullable StockUnits unitsIfSplit(Order it) {
        return it.history().shipments().isEmpty() && it.history().returns().isEmpty() ? null : StockCounts.of(it);
    }
}
