package dev.warren.payments.domain;

import java.util.UUID;

/**
 * The request with an idempotency key that created a refund, or made another change.
 *
 * @param partial whether it named less than what then remained
 */
public record RefundRequest(UUID id, String idempotencyKey, boolean partial) {}
