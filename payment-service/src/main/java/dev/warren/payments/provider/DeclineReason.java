package dev.warren.payments.provider;

/**
 * Why the last payment method failed. Every value is safe to show to the customer: a card that was reported as lost,
 * stolen or fraudulent is just {@code DECLINED}.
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
