package dev.warren.payments.provider;

import dev.warren.events.OrderId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The provider's own records of payments, in which those that a restore lost are found. No method changes anything.
 * Each blocks, and throws {@link OutcomeUnknownException} if the provider is unavailable. Thread-safe.
 */
public interface PaymentRecords {

    /**
     * Returns the references of the payments that were created for an order. It may miss a payment that is so recent
     * that the provider still knows its idempotency key.
     *
     * @return empty if the provider cannot tell, as opposed to an empty list if there are none
     */
    Optional<List<String>> find(OrderId order);

    /** Returns the current state of a payment. */
    Recorded read(String reference);

    /**
     * Lists all of the shop's payments that were created in a period, however recent they are.
     *
     * @param cursor the cursor of the last page that was stored; null to begin
     */
    void list(Instant from, Instant to, @Nullable String cursor, Consumer<Page> pages);

    /** How far a payment has got, in ascending order. */
    enum Progress {
        /** No payment method was tried. */
        UNUSED,
        /** It was declined or cancelled, or has a method that is not confirmed. */
        UNPAID,
        /** It waits for the customer or the bank, and can succeed without a further call. */
        PENDING,
        PAID
    }

    /** @param orderId the order for which it was created; null if the provider no longer says so */
    record Recorded(String reference, @Nullable OrderId orderId, Money amount, Progress progress) {}

    record Listed(
            String reference, OrderId orderId, @Nullable String checkoutHash) {}

    record Page(List<Listed> payments, String cursor) {}
}
