package dev.warren.payments.provider;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.micronaut.core.annotation.Introspected;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * A refund of all or part of a payment.
 *
 * @param key the idempotency key of the refund, or its reference if it was created directly at the provider
 * @param reference the provider's id for the refund; null until the provider has assigned one
 * @param units a hash of the returned units that the refund is for; null if the provider has none for it
 * @param awaitsFunds whether the refund is pending because the shop's balance at the provider is too low
 */
@Introspected
public record Refund(
        String key,
        Money amount,
        RefundStatus status,
        @Nullable String reference,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String units,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean awaitsFunds) {

    public Refund(String key, Money amount, RefundStatus status, @Nullable String reference) {
        this(key, amount, status, reference, null, false);
    }

    /**
     * The status of a refund. It never returns to an earlier value, but a SUCCEEDED refund can still become FAILED, or
     * CANCELLED if the shop cancels it at the provider. A WITHDRAWN refund was not sent, because the provider showed a
     * dispute, or other money that had gone back. A FAILED refund becomes REPLACED when another refund or an operator's
     * decision takes its place, or REPAID when an operator records that the customer received the money another way.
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
        return new Refund(key, amount, next, reference, units, false);
    }
}
