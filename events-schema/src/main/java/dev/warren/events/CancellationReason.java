package dev.warren.events;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * Why an order was cancelled.
 *
 * @since 0.1.0
 */
@API(status = STABLE)
public enum CancellationReason {
    UNKNOWN_USER,
    INSUFFICIENT_CREDIT,
    CURRENCY_MISMATCH,
    CREDIT_TIMEOUT,
    PAYMENT_TIMEOUT,
    PAYMENT_DECLINED,
    /** On request: of the customer, or of staff if the event has {@code byStaff}. */
    BY_CUSTOMER
}
