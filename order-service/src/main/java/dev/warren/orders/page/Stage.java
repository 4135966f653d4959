package dev.warren.orders.page;

import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.Order.AwaitingApproval;
import dev.warren.orders.saga.Order.AwaitingCredit;
import dev.warren.orders.saga.Order.AwaitingPayment;
import dev.warren.orders.saga.Order.Cancelled;
import dev.warren.orders.saga.Order.Confirmed;
import dev.warren.orders.saga.OrderStatus;
import dev.warren.orders.storage.OrderFilter;
import dev.warren.orders.storage.Phase;
import java.util.List;

/** A node of the saga map, with the SQL condition that selects its orders. {@code journey.js} draws the nodes. */
enum Stage {
    /** The start of the map, which every order has passed. */
    PLACED("true"),
    /** The order waits for its credit or for its approvers. */
    CREDIT("status = 'PLACED'"),
    PAYMENT("status = 'CREDIT_RESERVED' and delayed_by is null"),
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
            case CREDIT -> orders.in(Phase.PLACED);
            case PAYMENT -> orders.in(Phase.CREDIT_RESERVED).where("delayed_by is null");
            case DELAYED -> orders.in(Phase.CREDIT_RESERVED).where("delayed_by is not null");
            case CONFIRMED -> orders.in(Phase.CONFIRMED).fulfilled(false);
            case FULFILLED -> orders.in(Phase.CONFIRMED).fulfilled(true);
            case CANCELLED -> orders.withStatus(OrderStatus.CANCELLED);
            case RELEASE -> orders.in(Phase.RELEASE, Phase.RELEASE_AND_REFUND);
            case REFUND -> orders.in(Phase.REFUND, Phase.RELEASE_AND_REFUND);
            case SETTLED -> orders.in(Phase.SETTLED);
        };
    }

    /** Returns where the order is now. A cancelled order can wait for its credit release and its refund at once. */
    static List<Stage> of(Order order) {
        return switch (order) {
            case AwaitingCredit it -> List.of(CREDIT);
            case AwaitingApproval it -> List.of(CREDIT);
            case AwaitingPayment it -> List.of(it.delay() == null ? PAYMENT : DELAYED);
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
