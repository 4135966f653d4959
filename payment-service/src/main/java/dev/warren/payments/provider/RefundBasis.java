package dev.warren.payments.provider;

import java.util.Set;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * What the shop knew when it decided on a refund. Money that has gone back at the provider since then may have been for
 * the same purpose, so the refund must not be sent after it.
 *
 * @param known the keys of the refunds, and the references of the lost disputes, that the decision took into account
 * @param units the {@link Refund#units} to store with the refund
 * @param otherAttempts null unless the refund is for a return
 */
public record RefundBasis(
        Set<String> known, @Nullable String units, @Nullable OtherAttempts otherAttempts) {

    /** Begins the key of every refund that the shop itself requests. */
    public static final String OWN_KEYS = "refund-";

    /**
     * Limits the other refunds of the same return. A call that a dispute withdrew can have a duplicate that arrives
     * after the dispute is won, and only one of that duplicate and the next attempt may be paid.
     *
     * @param keyPrefix begins each of their keys
     * @param limit the amount of the return, less that of this refund
     */
    public record OtherAttempts(String keyPrefix, Money limit) {}

    /**
     * A refund of any status counts, so that a late duplicate of a withdrawn call is withdrawn too.
     *
     * @param atProvider does not have this refund
     */
    public boolean isOutdatedBy(Returns atProvider) {
        return atProvider.refunds().stream().anyMatch(it -> !it.key().startsWith(OWN_KEYS) && !known.contains(it.key()))
                || atProvider.lostDisputes().stream().anyMatch(it -> !known.contains(it.reference()))
                || otherAttempts != null && exceedsLimit(otherAttempts, atProvider);
    }

    /** A refund for other units belongs to a return that a restore has lost. */
    private boolean exceedsLimit(OtherAttempts attempts, Returns atProvider) {
        return attempts.limit()
                .minus(atProvider.refunds().stream()
                        .filter(it -> it.key().startsWith(attempts.keyPrefix()))
                        .filter(it -> units == null || it.units() == null || units.equals(it.units()))
                        .map(Refund::amount)
                        .toList())
                .isNegative();
    }
}
