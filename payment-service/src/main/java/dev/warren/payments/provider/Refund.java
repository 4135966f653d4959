package dev.warren.payments.provider;

import io.micronaut.core.annotation.Introspected;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * Money on its way back.
 *
 * @param key under which it was asked for; its reference, if somebody has made it at the provider
 * @param reference what the provider calls it; null as long as it calls it nothing
 */
@Introspected
public record Refund(
        String key,
        Money amount,
        RefundStatus status,
        @Nullable String reference) {

    /** It only goes forward: a refund that has succeeded can still fail. One that has failed is REPLACED once another makes up for it. */
    public enum RefundStatus {
        ASKED,
        PENDING,
        SUCCEEDED,
        FAILED,
        REPLACED
    }

    /** Whether the customer has the money, or is about to. */
    public boolean counts() {
        return status.compareTo(RefundStatus.FAILED) < 0;
    }
}
