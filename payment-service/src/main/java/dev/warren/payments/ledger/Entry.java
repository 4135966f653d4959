package dev.warren.payments.ledger;

import dev.warren.payments.ledger.Movement.Type;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * One entry of the ledger. It never changes once it is stored.
 *
 * @param number from 1 within the order
 * @param orderReference null if the order has none, or order-service does not know the order
 * @param country null if order-service does not know the order
 * @param type for a reversal, the type of the entry that it reverses
 * @param reverses the number of that entry; null unless this is a reversal
 * @param time null for a refund from before the shop recorded such times
 * @param status that of the movement when it was booked
 * @param author the operator who requested it; null for any other entry
 * @param parts the amount by tax rate
 * @param units the returned units that it pays for; empty if they are unknown
 */
public record Entry(
        Account account,
        int number,
        @Nullable String orderReference,
        @Nullable String country,
        Type type,
        @Nullable Integer reverses,
        @Nullable Instant time,
        UUID movementId,
        String key,
        String status,
        @Nullable String providerReference,
        @Nullable String author,
        List<Part> parts,
        List<Units> units) {

    /** The parts of the export, in their order. */
    public enum Section {
        SALES,
        REFUNDS,
        CHARGEBACKS,
        REVERSALS
    }

    public boolean isReversal() {
        return reverses != null;
    }

    /** Whether the shop received the money. */
    public boolean isIncoming() {
        return (type == Type.SALE) != isReversal();
    }

    /** Negative for money that left the shop. */
    public Money amount() {
        return isIncoming() ? gross() : gross().negated();
    }

    Money gross() {
        return Money.total(parts.stream().map(Part::gross).toList());
    }

    Section section() {
        return isReversal()
                ? Section.REVERSALS
                : switch (type) {
                    case SALE -> Section.SALES;
                    case REFUND, REPAYMENT -> Section.REFUNDS;
                    case CHARGEBACK -> Section.CHARGEBACKS;
                };
    }

    Entry reversal(int nextNumber, Instant now, String cause, List<Part> reversedParts) {
        return new Entry(
                account,
                nextNumber,
                orderReference,
                country,
                type,
                number,
                now,
                movementId,
                key,
                cause,
                providerReference,
                null,
                reversedParts,
                units);
    }

    Entry at(Instant newTime) {
        return new Entry(
                account,
                number,
                orderReference,
                country,
                type,
                reverses,
                newTime,
                movementId,
                key,
                status,
                providerReference,
                author,
                parts,
                units);
    }
}
