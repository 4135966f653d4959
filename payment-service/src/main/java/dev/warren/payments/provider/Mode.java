package dev.warren.payments.provider;

/** Whether a payment moved real money. Stripe's sandbox and the simulated provider are {@code TEST}. */
public enum Mode {
    LIVE,
    TEST
}
