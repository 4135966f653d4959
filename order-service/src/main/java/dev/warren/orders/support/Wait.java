package dev.warren.orders.support;

import dev.warren.orders.saga.OrderStatus;

/** What an order is waiting for. */
public enum Wait {
    CREDIT("user-service", "the order is cancelled at its deadline; nothing has been charged"),
    PAYMENT(
            "payment-service",
            "the order is confirmed when the payment succeeds, or cancelled at its deadline and any charge refunded"),
    CUSTOMER(
            "the customer",
            "the order is confirmed when the customer completes the payment, or cancelled by its deadline"),
    BANK("the customer's bank", "the order is confirmed when the bank pays, or cancelled at its deadline"),
    RELEASE(
            "user-service",
            "the order is already cancelled; its credit is released when user-service handles the cancellation"),
    REFUND(
            "payment-service",
            "the order is already cancelled; it is settled when the refund completes, which can take several days"),
    APPROVAL("the approvers", "the order is cancelled at its deadline; nothing has been charged");

    /** Who has to act: a service, by its name in the registry, or else the customer, their bank or the approvers. */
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
            case CONFIRMED, CANCELLED ->
                throw new IllegalArgumentException(
                        "Internal error: expected an open order but its status was " + status);
        };
    }
}
