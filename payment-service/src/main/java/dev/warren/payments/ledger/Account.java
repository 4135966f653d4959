package dev.warren.payments.ledger;

import dev.warren.payments.provider.Mode;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The payment that an entry belongs to.
 *
 * @param paymentId null if a restore lost the shop's record of the payment
 * @param captureReference the provider's ID of the payment
 * @param mode null for a payment of an earlier release
 */
public record Account(
        UUID orderId,
        @Nullable UUID paymentId,
        String captureReference,
        @Nullable Mode mode) {}
