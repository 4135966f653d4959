package dev.warren.payments.provider;

import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/**
 * The provider's record of when money moved, from which the ledger learns what a restore lost. Without a bean of this
 * type, a lost movement is booked when an order adopts its payment.
 */
public interface ProviderHistory {

    /**
     * A capture, a refund or a chargeback, or the reversal of one. The provider can report it more than once.
     *
     * @param reference the provider's ID of the payment, the refund or the dispute
     */
    record Moved(String captureReference, String reference, boolean isReversal, Instant time) {}

    /**
     * Lists the account's movements of a period, as far as the provider still has them. Blocks. Thread-safe.
     *
     * @throws OutcomeUnknownException if the provider is unavailable
     */
    void list(Instant from, Instant to, Consumer<List<Moved>> pages);
}
