package dev.warren.payments.export;

import java.time.Instant;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * Money that the shop has received or given back for one order.
 *
 * @param id of a sale, the payment's id. The ids of all other types sort by their time
 * @param paid the amount of the whole payment
 * @param amount positive for every type
 * @param time the epoch for a refund from before the shop recorded such times
 * @param key of a refund or a repayment; otherwise empty
 * @param replacedAt when another refund took the place of this failed one, which therefore moved no money; otherwise
 *     null
 */
record Movement(
        UUID id,
        Type type,
        UUID orderId,
        UUID paymentId,
        Money paid,
        Money amount,
        Instant time,
        String status,
        @Nullable String providerReference,
        String key,
        @Nullable Instant replacedAt) {

    enum Type {
        SALE,
        REFUND,
        /** A refund that the shop paid outside the provider. */
        REPAYMENT,
        CHARGEBACK
    }
}
