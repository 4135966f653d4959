package dev.warren.system.reconcile;

import dev.warren.payments.provider.Dispute;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import dev.warren.payments.provider.stripe.StripeReader.Intent;
import dev.warren.system.reconcile.Difference.Kind;
import dev.warren.system.reconcile.ShopRecords.Match;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Compares one of Warren's PaymentIntents with what the shop has for it. It reads nothing itself. */
final class Comparison {

    /** The customer or the bank can still complete such a payment without the shop. */
    private static final Set<String> MAY_STILL_BE_PAID = Set.of("processing", "requires_action");

    private final Intent intent;
    private final Returns atStripe;
    private final UUID orderId;
    private final List<Difference> differences = new ArrayList<>();
    private boolean isInProgress;

    private Comparison(Intent intent, Returns atStripe, Match match) {
        this.intent = intent;
        this.atStripe = atStripe;
        this.orderId = Objects.requireNonNull(match.orderId());
    }

    /** @param atStripe all refunds and disputes of the intent */
    static Comparison of(Intent intent, Returns atStripe, Match match) {
        var comparison = new Comparison(intent, atStripe, match);
        StoredOrder order = match.order();
        StoredPayment payment = match.payment();
        if (order == null) {
            comparison.withoutOrder(payment);
        } else if (payment != null && intent.id().equals(payment.reference())) {
            comparison.recorded(order, payment);
        } else {
            comparison.notRecorded(order, payment);
        }
        return comparison;
    }

    /** Returns whether the shop knows these refunds and disputes, which need not be all that the intent has. */
    static boolean knows(Intent intent, Returns some, Match match) {
        var comparison = new Comparison(intent, some, match);
        StoredPayment payment = match.payment();
        if (match.order() != null && payment != null && intent.id().equals(payment.reference())) {
            comparison.returnsAtStripe(payment);
        }
        return comparison.differences.isEmpty();
    }

    List<Difference> differences() {
        return differences;
    }

    /** Whether the shop has yet to finish something that would otherwise be a difference. */
    boolean isInProgress() {
        return isInProgress;
    }

    private void withoutOrder(@Nullable StoredPayment payment) {
        if (holdsMoney()) {
            differences.add(new Difference(
                    Kind.NO_ORDER,
                    orderId,
                    intent.id(),
                    intent.created(),
                    payment == null ? "no such order" : "no such order, but " + payment.describe(),
                    intentInWords(),
                    payment == null ? refundable() : null));
        }
    }

    private void notRecorded(StoredOrder order, @Nullable StoredPayment payment) {
        if (!holdsMoney()) {
            return;
        }
        if (payment == null ? order.isOpen() : payment.isCapturing() && payment.reference() == null) {
            isInProgress = true;
        } else {
            differences.add(new Difference(
                    Kind.NOT_RECORDED,
                    orderId,
                    intent.id(),
                    intent.created(),
                    "a %s order with %s".formatted(order.status(), payment == null ? "no payment" : payment.describe()),
                    intentInWords(),
                    order.isCancelled() && (payment == null || payment.reference() == null) ? refundable() : null));
        }
    }

    /** Returns null unless the intent is paid and can be refunded, and no other order has adopted it. */
    private @Nullable Money refundable() {
        return isPaid() && orderId.equals(intent.order()) && !atStripe.blocksRefunds() ? left() : null;
    }

    private void recorded(StoredOrder order, StoredPayment payment) {
        if (payment.isCapturing()) {
            isInProgress = true;
        } else if (payment.isHeld()) {
            add(Kind.HELD, "a %s order with %s".formatted(order.status(), payment.describe()), intentInWords());
        } else if (payment.status().equals("DECLINED")) {
            if (holdsMoney()) {
                add(Kind.STATUS, payment.describe(), intentInWords());
            } else if (order.isConfirmed()) {
                add(Kind.NOT_PAID, "a CONFIRMED order of " + order.total(), intentInWords());
            }
        } else if (!isPaid()) {
            add(Kind.STATUS, payment.describe(), intentInWords());
        } else if (!intent.amount().equals(payment.amount()) || !intent.amount().equals(order.total())) {
            add(
                    Kind.AMOUNT,
                    "an order of %s with a payment of %s".formatted(order.total(), payment.amount()),
                    intentInWords());
        } else {
            returnsAtStripe(payment);
            returnsOnlyInShop(payment.returns());
            if (order.isCancelled() && differences.isEmpty()) {
                cancelled(order, payment);
            }
        }
    }

    private void cancelled(StoredOrder order, StoredPayment payment) {
        if (left().getAmountMinorLong() <= payment.keptMinor()) {
            return;
        }
        if (payment.isCancelled()
                ? Set.of("REFUNDING", "REFUND_PENDING", "DISPUTED").contains(payment.status())
                : order.awaitsRefund()) {
            isInProgress = true;
        } else {
            add(Kind.NOT_REFUNDED, "a CANCELLED order with " + payment.describe(), intentInWords());
        }
    }

    private void returnsAtStripe(StoredPayment payment) {
        for (Refund refund : atStripe.refunds()) {
            Refund known = known(refund, payment.returns()).orElse(null);
            if (known == null) {
                if (refund.counts()) {
                    add(Kind.REFUND, "no such refund", describe(refund));
                }
            } else if (isAwaited(known) && !payment.status().equals("UNRESOLVED")) {
                isInProgress = true;
            } else if (!known.amount().equals(refund.amount()) || isSent(known) != isSent(refund)) {
                add(Kind.REFUND, describe(known), describe(refund));
            }
        }
        for (Dispute dispute : atStripe.disputes()) {
            Dispute known = payment.returns().disputes().stream()
                    .filter(it -> it.reference().equals(dispute.reference()))
                    .findFirst()
                    .orElse(null);
            if (known == null
                    || known.outcome() != dispute.outcome()
                    || !known.amount().equals(dispute.amount())) {
                add(Kind.DISPUTE, known == null ? "no such dispute" : describe(known), describe(dispute));
            }
        }
    }

    private void returnsOnlyInShop(Returns inShop) {
        for (Refund refund : inShop.refunds()) {
            if (isSent(refund)
                    && atStripe.refunds().stream()
                            .noneMatch(it -> Objects.equals(it.reference(), refund.reference()))) {
                add(Kind.REFUND, describe(refund), "no such refund");
            }
        }
        for (Dispute dispute : inShop.disputes()) {
            if (atStripe.disputes().stream().noneMatch(it -> it.reference().equals(dispute.reference()))) {
                add(Kind.DISPUTE, describe(dispute), "no such dispute");
            }
        }
    }

    /** Until Stripe's response is stored, the shop knows its own refund only by the key. */
    private static Optional<Refund> known(Refund refund, Returns inShop) {
        return inShop.refunds().stream()
                .filter(it -> it.reference() == null
                        ? it.key().equals(refund.key())
                        : it.reference().equals(refund.reference()))
                .findFirst();
    }

    private static boolean isAwaited(Refund refund) {
        return refund.status() == RefundStatus.ASKED || refund.status() == RefundStatus.PENDING;
    }

    private static boolean isSent(Refund refund) {
        return refund.status() == RefundStatus.PENDING || refund.status() == RefundStatus.SUCCEEDED;
    }

    private boolean isPaid() {
        return intent.status().equals("succeeded");
    }

    private Money left() {
        return atStripe.left(intent.amount());
    }

    private boolean holdsMoney() {
        return isPaid() ? left().isPositive() : MAY_STILL_BE_PAID.contains(intent.status());
    }

    private void add(Kind kind, String inShop, String stripe) {
        differences.add(new Difference(kind, orderId, intent.id(), intent.created(), inShop, stripe, null));
    }

    private String intentInWords() {
        return "a payment of %s from %s with the status %s%s%s"
                .formatted(
                        intent.amount(),
                        intent.created(),
                        intent.status(),
                        left().equals(intent.amount()) ? "" : ", of which %s is left".formatted(left()),
                        atStripe.hasOpenDispute() ? ", and an open dispute" : "");
    }

    private static String describe(Refund refund) {
        return "the %s refund %s of %s"
                .formatted(
                        refund.status(), Objects.requireNonNullElse(refund.reference(), refund.key()), refund.amount());
    }

    private static String describe(Dispute dispute) {
        return "the %s dispute %s of %s"
                .formatted(
                        Objects.toString(dispute.outcome(), "open").toLowerCase(Locale.ROOT),
                        dispute.reference(),
                        dispute.amount());
    }
}
