package dev.warren.system.reconcile;

import dev.warren.events.OrderId;
import dev.warren.payments.provider.stripe.StripeReader;
import dev.warren.payments.provider.stripe.StripeReader.Intent;
import dev.warren.system.reconcile.Difference.Kind;
import dev.warren.system.reconcile.ShopRecords.Match;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One comparison of a period. It walks back through Stripe's payments and the shop's orders together, a page at a time,
 * so its memory does not depend on the number of payments. The shop may run meanwhile. It writes nothing.
 */
public final class Reconciliation {
    private static final int BATCH = 500;
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

    /** An order's PaymentIntent is newer than the order, unless Stripe's clock is behind by more than this. */
    private static final Duration CLOCKS = Duration.ofMinutes(5);

    /**
     * @param payments Warren's PaymentIntents in the period
     * @param inProgress those payments with work that the shop has yet to finish
     * @param ofOtherProviders confirmed orders that were not paid through Stripe
     */
    public record Summary(
            long payments, long inProgress, long ofOtherSystems, long ofOtherProviders, long differences) {}

    private final StripeReader stripe;
    private final ShopRecords shop;
    private final Consumer<Difference> found;
    private final PrintWriter progress;

    /** The orders whose payment was in Stripe's list, and which the walk through the orders has not passed yet. */
    private final NavigableSet<OrderId> listed = new TreeSet<>();

    /** The intents that were read one by one, so that none is reported twice. */
    private final Set<String> examined = new HashSet<>();

    private UUID ordersReached = new UUID(0, 0);
    private Instant reached = Instant.EPOCH;
    private long progressShown = System.nanoTime();
    private long payments;
    private long inProgress;
    private long ofOtherSystems;
    private long ofOtherProviders;
    private long differences;

    private Reconciliation(StripeReader stripe, ShopRecords shop, Consumer<Difference> found, PrintWriter progress) {
        this.stripe = stripe;
        this.shop = shop;
        this.found = found;
        this.progress = progress;
    }

    /** Compares the payments, refunds and disputes that Stripe created in the period, and the orders placed in it. */
    public static Summary run(
            StripeReader stripe,
            ShopRecords shop,
            Instant from,
            Instant to,
            Consumer<Difference> found,
            PrintWriter progress) {
        return new Reconciliation(stripe, shop, found, progress).compare(from, to);
    }

    private Summary compare(Instant from, Instant to) {
        progress.printf("Reading Stripe's records%n").flush();
        reached = to;
        ordersReached = ShopRecords.firstIdAt(to.plusMillis(1));
        var reversals = new Reversals(stripe, from, to, this::showProgress);
        for (var pages = stripe.intents(from, to); pages.hasNext(); ) {
            comparePage(pages.next(), reversals);
            compareOrdersBackTo(reached.plus(CLOCKS));
            showProgress();
        }
        compareOrdersBackTo(from);
        List<Reversals.OfIntent> rest = reversals.rest();
        for (int i = 0; i < rest.size(); i += BATCH) {
            compareEarlierPayments(rest.subList(i, Math.min(i + BATCH, rest.size())));
        }
        return new Summary(payments, inProgress, ofOtherSystems, ofOtherProviders, differences);
    }

    private void comparePage(List<Intent> page, Reversals reversals) {
        var matches = shop.match(page);
        for (Intent intent : page) {
            reached = intent.created();
            Match match = matches.apply(intent);
            if (match.orderId() == null) {
                ofOtherSystems++;
                continue;
            }
            payments++;
            var comparison = Comparison.of(intent, reversals.take(intent), match);
            if (match.order() == null) {
                // An order is stored before its intent is created, so reading again would show the same.
                report(comparison);
            } else if (!comparison.differences().isEmpty()) {
                listed.add(new OrderId(match.orderId()));
                examine(intent);
            } else if (!examined.contains(intent.id())) {
                if (match.payment() != null
                        && intent.id().equals(match.payment().reference())) {
                    listed.add(new OrderId(match.orderId()));
                }
                report(comparison);
            }
        }
    }

    /** Finds the confirmed orders for which Stripe's list had no payment. */
    private void compareOrdersBackTo(Instant time) {
        UUID first = ShopRecords.firstIdAt(time);
        while (new OrderId(first).compareTo(new OrderId(ordersReached)) < 0) {
            List<StoredOrder> orders = shop.confirmed(first, ordersReached, BATCH);
            var unlisted = orders.stream()
                    .filter(it -> !listed.contains(new OrderId(it.id())))
                    .toList();
            var stored = shop.paymentsOf(unlisted.stream().map(StoredOrder::id).toList());
            unlisted.forEach(order -> compareUnlisted(order, stored.get(order.id())));
            ordersReached = orders.size() < BATCH ? first : orders.getLast().id();
        }
        listed.tailSet(new OrderId(ordersReached), true).clear();
    }

    /** Its intent may lie outside the period, or be older than the order that adopted it. */
    private void compareUnlisted(StoredOrder order, @Nullable StoredPayment payment) {
        String reference = payment == null ? null : payment.reference();
        String inShop = "a CONFIRMED order of %s with %s"
                .formatted(order.total(), payment == null ? "no payment" : payment.describe());
        if (reference == null) {
            if (payment != null && payment.isCapturing()) {
                inProgress++;
            } else {
                report(new Difference(Kind.NOT_PAID, order.id(), null, null, inShop, "no payment in the period", null));
            }
        } else if (!reference.startsWith("pi_")) {
            ofOtherProviders++;
        } else {
            stripe.intent(reference)
                    .ifPresentOrElse(
                            this::examine,
                            () -> report(new Difference(
                                    Kind.NOT_AT_STRIPE, order.id(), reference, null, inShop, "no such payment", null)));
            showProgress();
        }
    }

    private void compareEarlierPayments(List<Reversals.OfIntent> batch) {
        var matches = shop.match(batch.stream().map(Reversals.OfIntent::intent).toList());
        batch.stream()
                .filter(it -> !Comparison.knows(it.intent(), it.returns(), matches.apply(it.intent())))
                .forEach(it -> examine(it.intent()));
    }

    /**
     * The lists were read at other moments than the databases. A difference counts only if Stripe still shows it between
     * two equal readings of the shop, and payment-service has had the time to learn of it.
     */
    private void examine(Intent listedIntent) {
        if (!examined.add(listedIntent.id())) {
            return;
        }
        Match before = shop.match(List.of(listedIntent)).apply(listedIntent);
        Intent intent = stripe.intent(listedIntent.id()).orElse(listedIntent);
        var comparison = Comparison.of(intent, stripe.returns(intent.id()), before);
        boolean isAboutReturns =
                comparison.differences().stream().anyMatch(it -> it.kind() == Kind.REFUND || it.kind() == Kind.DISPUTE);
        if (!Objects.equals(before, shop.match(List.of(intent)).apply(intent))
                || isAboutReturns && stripe.hasRecentNews(intent.id())) {
            inProgress++;
        } else {
            report(comparison);
        }
        showProgress();
    }

    private void report(Comparison comparison) {
        comparison.differences().forEach(this::report);
        if (comparison.isInProgress()) {
            inProgress++;
        }
    }

    private void report(Difference difference) {
        differences++;
        found.accept(difference);
    }

    private void showProgress() {
        if (System.nanoTime() - progressShown >= PROGRESS_INTERVAL.toNanos()) {
            progressShown = System.nanoTime();
            progress.printf("Read %s of Stripe's payments, back to %s%n", payments + ofOtherSystems, reached)
                    .flush();
        }
    }
}
