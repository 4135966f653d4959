package dev.warren.payments.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.payments.provider.Refund.RefundStatus;
import io.micronaut.core.annotation.Introspected;
import java.time.Instant;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * A refund with its order and its times.
 *
 * @param key identifies the refund, and is its {@code key} in the payment
 * @param reference the provider's id for the refund; null until the provider has assigned one
 * @param idempotencyKey the {@code Idempotency-Key} of the request that created the refund; null if it had none, or if
 *     an earlier release handled it
 * @param createdAt when the shop requested the refund, or learned of one that was made at the provider; null if that
 *     was before the shop recorded such times
 * @param updatedAt when the refund entered its status; null if that was before the shop recorded such times
 * @param requestedBy the operator who requested the refund, if that is known; returned only to support and operators
 * @param repaidBy the operator who recorded that it was paid another way; returned like {@code requestedBy}
 */
@Introspected
public record RefundSummary(
        String key,
        UUID paymentId,
        UUID orderId,
        Money amount,
        RefundStatus status,
        @Nullable String reference,
        @Nullable String idempotencyKey,
        @Nullable Instant createdAt,
        @Nullable Instant updatedAt,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String requestedBy,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String repaidBy) {

    public RefundSummary withoutAuthor() {
        return new RefundSummary(
                key, paymentId, orderId, amount, status, reference, idempotencyKey, createdAt, updatedAt, null, null);
    }
}
