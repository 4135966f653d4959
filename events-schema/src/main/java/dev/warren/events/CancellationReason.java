package dev.warren.events;

/**
 * Why an order was cancelled.
 *
 * <p>A new reason needs no new event version. Add it to the schema of {@code order.cancelled.v1}, and word it in the
 * emails, on the live page and in the example checkout. The previous release must still read the order's row, so
 * order-service stores the nearest known reason, and refines it in another column.
 *
 * @since 0.1.0
 */
public enum CancellationReason {
    UNKNOWN_USER,
    INSUFFICIENT_CREDIT,
    CURRENCY_MISMATCH,
    CREDIT_TIMEOUT,
    PAYMENT_TIMEOUT,
    PAYMENT_DECLINED,
    /** The customer asked for it. With {@code byStaff}, which stored events can have, the shop did. */
    BY_CUSTOMER,
    /** Support or an operator asked for it. */
    BY_STAFF,
    /** An approver refused the order. */
    APPROVAL_REFUSED,
    /** An approver did not answer in time. */
    APPROVAL_TIMEOUT,
    /** The customer did not complete a step of the payment, such as 3-D Secure, in time. */
    PAYMENT_ABANDONED,
    /** A reason that a later release has added. It is read, and never published. */
    UNRECOGNIZED
}
