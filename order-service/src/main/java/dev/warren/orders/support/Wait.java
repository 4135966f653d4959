package dev.warren.orders.support;

import dev.warren.orders.saga.OrderStatus;

/** What an order is waiting for. */
public enum Wait {
    CREDIT("user-service", "the order is cancelled at its deadline; nothing has been charged"),
    PAYMENT(
            "payment-service",
            "the order is confirmed when the payment succeeds, or cancelled at its deadline and any charge refunded"),
    CUSTOMER(
            Party.CUSTOMER,
            "the customer",
            "the order is confirmed when the customer completes the payment, or cancelled by its deadline"),
    BANK(Party.BANK, "the customer's bank", "the order is confirmed when the bank pays, or cancelled at its deadline"),
    RELEASE(
            "user-service",
            "the order is already cancelled; its credit is released when user-service handles the cancellation"),
    REFUND(
            "payment-service",
            "the order is already cancelled; it is settled when the refund completes, which can take several days"),
    APPROVAL(Party.APPROVERS, "the approvers", "the order is cancelled at its deadline; nothing has been charged");

    /** Determines the advice that {@link Diagnosis} gives. */
    enum Party {
        SERVICE,
        CUSTOMER,
        BANK,
        APPROVERS
    }

    final Party party;

    /** Who has to act: a service, by its name in the registry, or else the customer, their bank or the approvers. */
    final String whom;

    final String end;

    Wait(String service, String end) {
        this(Party.SERVICE, service, end);
    }

    Wait(Party party, String whom, String end) {
        this.party = party;
        this.whom = whom;
        this.end = end;
    }

    /** Returns the wait of an open order that waits for neither its approvers, its customer nor a bank. */
    public static Wait of(OrderStatus status) {
        return switch (status) {
            case PLACED -> CREDIT;
            case CREDIT_RESERVED -> PAYMENT;
            case CONFIRMED, CANCELLED ->
                throw new IllegalArgumentException(
                        "Internal error: expected an open order but its status was " + status);
        };
    }
}
