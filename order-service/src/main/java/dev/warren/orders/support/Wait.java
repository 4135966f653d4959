package dev.warren.orders.support;

import dev.warren.orders.saga.OrderStatus;

/** What an order can wait for, and how that ends if nobody does anything. */
public enum Wait {
    CREDIT("user-service", "cancelled at its deadline; nothing was paid"),
    PAYMENT("payment-service", "confirmed once it is paid, otherwise cancelled at its deadline and refunded"),
    CUSTOMER("the customer", "confirmed once the customer has acted, otherwise cancelled by its deadline"),
    BANK("the customer's bank", "confirmed once the bank has paid, otherwise cancelled at its deadline"),
    RELEASE("user-service", "it is cancelled already; the credit is free once user-service answers"),
    REFUND(
            "payment-service",
            "it is cancelled already; settled once the money is back, which a bank may take days for");

    /** Who has to act: a service, by its name in the registry, unless it is the customer or their bank. */
    final String whom;

    final String end;

    Wait(String whom, String end) {
        this.whom = whom;
        this.end = end;
    }

    /** Of an open order that neither customer nor bank delays. */
    static Wait of(OrderStatus status) {
        return switch (status) {
            case PLACED -> CREDIT;
            case CREDIT_RESERVED -> PAYMENT;
            case CONFIRMED, CANCELLED -> throw new IllegalArgumentException(status + " is not open");
        };
    }
}
