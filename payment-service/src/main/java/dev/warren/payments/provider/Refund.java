package dev.warren.payments.provider;

import io.micronaut.core.annotation.Introspected;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * A refund of all or part of a payment.
 *
 * @param key the idempotency key of the refund, or its reference if it was created directly at the provider
 * @param reference the provider's id for the refund; null until the provider has assigned one
 */
@Introspected
public record Refund(
        String key,
        Money amount,
        RefundStatus status,
        @Nullable String reference) {

    /**
     * The status of a refund. It never returns to an earlier value, but a SUCCEEDED refund can still become FAILED, or
     * CANCELLED if the shop cancels it at the provider. A WITHDRAWN refund was not sent, because the provider showed a
     * dispute or too little left to refund. A FAILED refund becomes REPLACED when another refund takes its place, or
     * REPAID when an operator records that the customer received the money another way.
     */
    public enum RefundStatus {
        ASKED,
        PENDING,
        SUCCEEDED,
        FAILED,
        WITHDRAWN,
        CANCELLED,
        REPLACED,
        REPAID
    }

    /** Whether the customer has the money, or is about to. */
    public boolean counts() {
        return status.compareTo(RefundStatus.FAILED) < 0 || status == RefundStatus.REPAID;
    }

    public Refund with(RefundStatus next) {
        return new Refund(key, amount, next, reference);
    }
}
