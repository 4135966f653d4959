package dev.warren.events;

/**
 * Why an order was cancelled.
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
