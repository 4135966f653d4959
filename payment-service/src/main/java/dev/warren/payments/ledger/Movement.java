package dev.warren.payments.ledger;

import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * A sale, refund, repayment or chargeback, as its payment shows it at one moment.
 *
 * @param id orders the entries of one time
 * @param key identifies it among the payment's movements of its type
 * @param amount positive for every type
 * @param time when it was first recorded; the epoch for a refund from before the shop recorded such times
 * @param replacedAt when another refund took the place of this failed one; otherwise null
 */
public record Movement(
        UUID id,
        Type type,
        String key,
        Money amount,
        Instant time,
        String status,
        @Nullable String providerReference,
        @Nullable String author,
        @Nullable Instant replacedAt) {

    private static final Set<String> MOVED = Set.of("CAPTURED", "PENDING", "SUCCEEDED", "REPAID", "LOST");

    public enum Type {
        SALE,
        REFUND,
        /** A refund that the shop paid outside the provider. */
        REPAYMENT,
        CHARGEBACK
    }

    boolean hasMovedMoney() {
        return MOVED.contains(status);
    }
}
