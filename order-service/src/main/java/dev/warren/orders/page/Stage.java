package dev.warren.orders.page;

import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.Order.AwaitingPayment;
import dev.warren.orders.saga.Order.Cancelled;
import dev.warren.orders.saga.Order.Confirmed;
import dev.warren.orders.saga.Order.Open;
import dev.warren.orders.saga.OrderStatus;
import dev.warren.orders.saga.Outstanding;
import dev.warren.orders.storage.OrderFilter;
import java.util.List;

/** A node of the saga map, with the SQL condition that selects its orders. {@code journey.js} draws the nodes. */
enum Stage {
    /** The start of the map, which every order has passed. */
    PLACED("true"),
    /** The order waits for its credit or for its approvers. */
    CREDIT("status = 'PLACED'"),
    /** The order waits for its payment, or in a later step that has no node of its own. */
    PAYMENT("deadline is not null and status <> 'PLACED' and delayed_by is null"),
    /** The payment waits for the customer or for the customer's bank. */
    DELAYED("status = 'CREDIT_RESERVED' and delayed_by is not null"),
    CONFIRMED("status = 'CONFIRMED' and fulfilled_at is null"),
    FULFILLED("status = 'CONFIRMED' and fulfilled_at is not null"),
    /** Contains the three stages below. */
    CANCELLED("status = 'CANCELLED'"),
    RELEASE("outstanding <> 'NOTHING' and outstanding <> 'REFUND'"),
    REFUND("outstanding <> 'NOTHING' and outstanding <> 'RELEASE'"),
    SETTLED("status = 'CANCELLED' and outstanding = 'NOTHING'");

    /** The stages in which an order waits for a reply. */
    static final List<Stage> WAITING = List.of(CREDIT, PAYMENT, DELAYED, RELEASE, REFUND);

    /** The other stages, for which the map shows totals. */
    static final List<Stage> PASSED = List.of(PLACED, CONFIRMED, FULFILLED, CANCELLED, SETTLED);

    final String condition;

    Stage(String condition) {
        this.condition = condition;
    }

    /** Narrows a list to the orders that meet the condition. */
    OrderFilter narrow(OrderFilter orders) {
        return switch (this) {
            case PLACED -> orders;
            case CREDIT -> orders.withStatus(OrderStatus.PLACED);
            case PAYMENT ->
                orders.withStatuses(it -> it.isOpen() && it != OrderStatus.PLACED)
                        .where("delayed_by is null");
            case DELAYED -> orders.withStatus(OrderStatus.CREDIT_RESERVED).where("delayed_by is not null");
            case CONFIRMED -> orders.withStatus(OrderStatus.CONFIRMED).fulfilled(false);
            case FULFILLED -> orders.withStatus(OrderStatus.CONFIRMED).fulfilled(true);
            case CANCELLED -> orders.withStatus(OrderStatus.CANCELLED);
            case RELEASE -> orders.withOutstanding(Outstanding.RELEASE, Outstanding.RELEASE_AND_REFUND);
            case REFUND -> orders.withOutstanding(Outstanding.REFUND, Outstanding.RELEASE_AND_REFUND);
            case SETTLED -> orders.withOutstanding(Outstanding.NOTHING);
        };
    }

    /** Returns where the order is now. A cancelled order can wait for its credit release and its refund at once. */
    static List<Stage> of(Order order) {
        return switch (order) {
            case AwaitingPayment it when it.delay() != null -> List.of(DELAYED);
            case Open it -> List.of(it.status() == OrderStatus.PLACED ? CREDIT : PAYMENT);
            case Confirmed it -> List.of(it.fulfilledAt() == null ? CONFIRMED : FULFILLED);
            case Cancelled it ->
                switch (it.outstanding()) {
                    case NOTHING -> List.of(SETTLED);
                    case RELEASE -> List.of(RELEASE);
                    case REFUND -> List.of(REFUND);
                    case RELEASE_AND_REFUND -> List.of(REFUND, RELEASE);
                };
        };
    }
}
