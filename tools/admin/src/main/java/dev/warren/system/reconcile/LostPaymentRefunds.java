package dev.warren.system.reconcile;

import dev.warren.local.errors.LocalException;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.stripe.StripeReader;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.joda.money.Money;

/** Refunds the lost payments of lost or cancelled orders, each after the operator has confirmed it. */
public final class LostPaymentRefunds {
    private final StripeReader stripe;
    private final ShopRecords shop;
    private final List<Restore> restores;
    private final List<Difference> candidates = new ArrayList<>();

    /** @throws LocalException {@code REFUND_NOT_OFFERED} unless a restore is recorded and payment-service has started since */
    public LostPaymentRefunds(StripeReader stripe, ShopRecords shop) {
        this.stripe = stripe;
        this.shop = shop;
        this.restores = shop.restores();
        if (restores.isEmpty()) {
            throw new LocalException(
                    "REFUND_NOT_OFFERED",
                    "--refund is only for payments that a restore lost, and no restore is recorded. If you restored"
                            + " this shop, run after-restore first. Refund other payments in the Stripe Dashboard.");
        }
        if (!shop.canClaim()) {
            throw new LocalException(
                    "REFUND_NOT_OFFERED",
                    "payment-service has not migrated the restored database yet. Start the shop, and try again.");
        }
    }

    /** Remembers the difference if it may be refunded. */
    public void consider(Difference difference) {
        if (difference.refundable() != null && restores.stream().anyMatch(it -> it.lost(difference))) {
            candidates.add(difference);
        }
    }

    /**
     * Offers each remembered payment, the oldest first.
     *
     * @param confirms asks the operator a question
     * @return the number of payments that were refunded
     */
    public int offer(Predicate<String> confirms, PrintWriter out) {
        out.println("Payments that a restore lost and that can be refunded: " + candidates.size());
        int refunded = 0;
        for (Difference it : candidates.reversed()) {
            String payment = Objects.requireNonNull(it.payment());
            Money amount = Objects.requireNonNull(it.refundable());
            out.flush();
            String state = it.kind() == Difference.Kind.NO_ORDER ? "lost" : "cancelled";
            if (!confirms.test("Refund %s of %s from %s, for the %s order %s?"
                    .formatted(amount, payment, it.created(), state, it.order()))) {
                continue;
            }
            if (!shop.claim(payment, it.order())) {
                out.println("Not refunded, because an order has adopted %s.".formatted(payment));
                continue;
            }
            Refund refund = stripe.refund("reconcile-" + payment, payment, amount);
            out.println(
                    switch (refund.status()) {
                        case PENDING, SUCCEEDED -> {
                            refunded++;
                            yield "Refunded %s with %s.".formatted(refund.amount(), refund.reference());
                        }
                        case ASKED ->
                            "Stripe did not say whether it refunded %s. Run this command again later."
                                    .formatted(payment);
                        case WITHDRAWN ->
                            "Not refunded, because %s was refunded or disputed meanwhile.".formatted(payment);
                        case FAILED, CANCELLED, REPLACED, REPAID ->
                            "The refund of %s failed or was cancelled. Continue in the Stripe Dashboard."
                                    .formatted(payment);
                    });
        }
        return refunded;
    }
}
