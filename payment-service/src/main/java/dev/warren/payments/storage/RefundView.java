package dev.warren.payments.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import io.micronaut.core.annotation.Introspected;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * A refund of all or part of a payment.
 *
 * @param key the idempotency key of the refund, or its reference if it was created directly at the provider. The refund
 *     of a return has the key {@code refund-ORDER-return-NUMBER-ATTEMPT}. If that refund is withdrawn, or gets only a
 *     part because too little remains, the next attempt pays the rest as far as money remains or returns
 * @param reference the provider's id for the refund; null until the provider has assigned one
 * @param requestedBy the operator who requested the refund, if that is known; returned only to support and operators
 * @param repaidBy the operator who recorded that it was paid another way; returned like {@code requestedBy}
 */
@Introspected
@Schema(name = "Refund")
public record RefundView(
        String key,
        Money amount,
        RefundStatus status,
        @Nullable String reference,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String requestedBy,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String repaidBy) {

    static RefundView of(Refund refund, Map<String, String> authors) {
        return new RefundView(
                refund.key(),
                refund.amount(),
                refund.status(),
                refund.reference(),
                authors.get(refund.key()),
                authors.get(Captured.repaymentOf(refund.key())));
    }

    Refund refund() {
        return new Refund(key, amount, status, reference);
    }
}
