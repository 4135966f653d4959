package dev.warren.orders.storage;

import dev.warren.orders.saga.OrderStatus;

/**
 * An order's status, and for a cancelled order what is outstanding. The constants are in the order in which the SQL
 * function {@code order_state} numbers them. The frequent ones come last, because a read of an index can continue into
 * the phases before the one that it is for.
 */
public enum Phase {
    PLACED(OrderStatus.PLACED),
    CREDIT_RESERVED(OrderStatus.CREDIT_RESERVED),
    RELEASE_AND_REFUND(OrderStatus.CANCELLED),
    RELEASE(OrderStatus.CANCELLED),
    REFUND(OrderStatus.CANCELLED),
    SETTLED(OrderStatus.CANCELLED),
    CONFIRMED(OrderStatus.CONFIRMED);

    final OrderStatus status;

    Phase(OrderStatus status) {
        this.status = status;
    }
}
