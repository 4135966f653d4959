package dev.warren.payments.provider;

/**
 * Why the last payment method failed. Every value is safe to show to the customer: a card that was reported as lost,
 * stolen or fraudulent is just {@code DECLINED}. {@code INSUFFICIENT_FUNDS} includes an exceeded limit of the card.
 * {@code INCORRECT_DETAILS} is a wrong number, expiry date, security code or postal code. After
 * {@code PROCESSING_ERROR}, the same card may work. {@code METHOD_UNUSABLE} is a method that is unknown, used up, not
 * enabled, saved for another user or without a mandate, or a card that does not support the purchase or currency.
 */
public enum DeclineReason {
    DECLINED,
    INSUFFICIENT_FUNDS,
    EXPIRED_CARD,
    INCORRECT_DETAILS,
    AUTHENTICATION_FAILED,
    PROCESSING_ERROR,
    METHOD_UNUSABLE
}
