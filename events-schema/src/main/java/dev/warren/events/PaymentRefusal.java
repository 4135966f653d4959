package dev.warren.events;

/**
 * Why no payment was captured for an order.
 *
 * @since 0.1.0
 */
public enum PaymentRefusal {
    DECLINED_BY_PROVIDER,
    /** The order's cancellation arrived before its payment request. */
    ORDER_CANCELLED,
    /** A value that a later release has added. It is read, and never published. */
    UNRECOGNIZED
}
