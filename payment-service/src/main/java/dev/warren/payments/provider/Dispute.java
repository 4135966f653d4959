package dev.warren.payments.provider;

import dev.warren.events.PaymentStep;
import io.micronaut.core.annotation.Introspected;
import java.time.Instant;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * A chargeback or an inquiry that the customer opened with their bank.
 *
 * @param until the deadline for responding to the dispute at the payment provider
 * @param outcome how the dispute ended; null while it is open
 * @param status the provider's name for the state of the dispute, such as {@code under_review}; null if it is unknown
 * @param readAt when the dispute was last read from the provider; null if that is unknown
 * @param refundable whether the provider still accepts refunds of the payment, as it does during an inquiry
 */
@Introspected
public record Dispute(
        String reference,
        Money amount,
        Instant until,
        PaymentStep.@Nullable Outcome outcome,
        @Nullable String status,
        @Nullable Instant readAt,
        boolean refundable) {

    public Dispute(
            String reference,
            Money amount,
            Instant until,
            PaymentStep.@Nullable Outcome outcome,
            @Nullable String status,
            @Nullable Instant readAt) {
        this(reference, amount, until, outcome, status, readAt, false);
    }

    public Dispute withReadAt(@Nullable Instant time) {
        return new Dispute(reference, amount, until, outcome, status, time, refundable);
    }

    /** Whether the events about the two would be equal. */
    public boolean isPublishedAs(Dispute other) {
        return reference.equals(other.reference)
                && amount.equals(other.amount)
                && outcome == other.outcome
                && (outcome != null || until.equals(other.until));
    }
}
