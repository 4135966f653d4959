package dev.warren.payments.provider;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the shop knew when it decided on a refund. Money that has gone back at the provider since then may have been for
 * the same purpose, so the refund must not be sent after it.
 *
 * @param known the keys of the refunds, and the references of the lost disputes, that the decision took into account
 * @param units the {@link Refund#units} to store with the refund
 */
public record RefundBasis(Set<String> known, @Nullable String units) {

    /** Begins the key of every refund that the shop itself requests. */
    public static final String OWN_KEYS = "refund-";

    /** A refund of any status counts, so that a late duplicate of a withdrawn call is withdrawn too. */
    public boolean isOutdatedBy(Returns atProvider) {
        return atProvider.refunds().stream().anyMatch(it -> !it.key().startsWith(OWN_KEYS) && !known.contains(it.key()))
                || atProvider.lostDisputes().stream().anyMatch(it -> !known.contains(it.reference()));
    }
}
