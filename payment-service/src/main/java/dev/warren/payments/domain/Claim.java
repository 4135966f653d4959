package dev.warren.payments.domain;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.events.ReturnedUnits;
import java.util.List;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * What one return of the order is to be refunded, whether or not that has happened yet.
 *
 * @param refund the amount in the return's event
 * @param amount the amount to send, which an operator's decision can change
 * @param unassigned the unassigned money that was known when the amount was chosen
 * @param isInherited whether an earlier release accepted the return, and no operator has decided on it since
 * @param items empty if an earlier release stored the return
 */
public record Claim(Money refund, Money amount, Money unassigned, boolean isInherited, List<ReturnedUnits> items) {

    /**
     * Returns a hash that tells this return from another one with its number, which a restore can cause. An inherited
     * return has none, because an earlier release may repeat its call, and Stripe refuses a key with other parameters.
     */
    @Nullable
    String units() {
        return isInherited ? null : hash(items);
    }

    boolean isFor(List<ReturnedUnits> others) {
        String own = hash(items);
        return own == null || own.equals(hash(others));
    }

    /** Whether the units had shipped is left out, because a restore can lose the shipment too. */
    private static @Nullable String hash(List<ReturnedUnits> items) {
        List<String> lines = items.stream()
                .map(it -> it.line() + "x" + it.quantity())
                .sorted()
                .toList();
        return lines.isEmpty()
                ? null
                : UUID.nameUUIDFromBytes(String.join(",", lines).getBytes(UTF_8))
                        .toString();
    }

    Claim decided(Money newAmount, Money known) {
        return new Claim(refund, newAmount, known, false, items);
    }
}
