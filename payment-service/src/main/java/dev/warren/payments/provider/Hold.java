package dev.warren.payments.provider;

/** Why a charge waits for an operator. */
public enum Hold {
    /** The customer may have been charged, and the provider cannot tell. */
    CAPTURE_UNKNOWN,
    /** The order was paid before a restore, and that payment was refunded or disputed since. */
    EARLIER_PAYMENT_RETURNED,
    /** The earlier payment has another amount, belongs to another order, or is one of several. */
    EARLIER_PAYMENT_MISMATCH
}
