package dev.warren.events;

/**
 * Why no credit was reserved for an order.
 *
 * @since 0.1.0
 */
public enum CreditRefusal {
    UNKNOWN_USER,
    INSUFFICIENT_CREDIT,
    CURRENCY_MISMATCH,
    /** A value that a later release has added. It is read, and never published. */
    UNRECOGNIZED
}
