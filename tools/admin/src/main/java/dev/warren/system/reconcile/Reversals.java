package dev.warren.system.reconcile;

import dev.warren.payments.provider.Returns;
import dev.warren.payments.provider.stripe.StripeReader;
import dev.warren.payments.provider.stripe.StripeReader.Intent;
import dev.warren.payments.provider.stripe.StripeReader.Reversal;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Stripe's refunds and disputes, read in step with the list of payments. They are newer than their payment, so all of a
 * payment's are known once the lists have been read back to it. Only those of payments that are still to come are kept.
 */
final class Reversals {

    record OfIntent(Intent intent, Returns returns) {}

    private final Map<String, OfIntent> waiting = new LinkedHashMap<>();
    private final Instant from;
    private final Instant to;
    private final Runnable onPage;
    private final Cursor refunds;
    private final Cursor disputes;

    Reversals(StripeReader stripe, Instant from, Instant to, Runnable onPage) {
        this.from = from;
        this.to = to;
        this.onPage = onPage;
        this.refunds = new Cursor(stripe.refunds(from));
        this.disputes = new Cursor(stripe.disputes(from));
    }

    /** Returns all refunds and disputes of an intent of the period, and forgets them. */
    Returns take(Intent intent) {
        refunds.readBackTo(intent.created());
        disputes.readBackTo(intent.created());
        OfIntent found = waiting.remove(intent.id());
        return found == null ? Returns.NONE : found.returns();
    }

    /** Returns those of the period that belong to earlier payments. Call it after the last {@link #take}. */
    List<OfIntent> rest() {
        refunds.readBackTo(Instant.MIN);
        disputes.readBackTo(Instant.MIN);
        return List.copyOf(waiting.values());
    }

    private void keep(Reversal reversal) {
        Intent intent = reversal.intent();
        if (intent == null || intent.created().isAfter(to)) {
            return;
        }
        if (!reversal.created().isAfter(to) || intent.created().getEpochSecond() >= from.getEpochSecond()) {
            waiting.merge(
                    intent.id(),
                    new OfIntent(intent, reversal.returns()),
                    (newer, older) -> new OfIntent(intent, both(older.returns(), newer.returns())));
        }
    }

    /** Not {@link Returns#with}, which would take two refunds with the same key for one. */
    private static Returns both(Returns first, Returns second) {
        return new Returns(
                Stream.concat(first.refunds().stream(), second.refunds().stream())
                        .toList(),
                Stream.concat(first.disputes().stream(), second.disputes().stream())
                        .toList());
    }

    private final class Cursor {
        private final Iterator<List<Reversal>> pages;
        private Instant reached = Instant.MAX;

        Cursor(Iterator<List<Reversal>> pages) {
            this.pages = pages;
        }

        void readBackTo(Instant time) {
            while (pages.hasNext() && !reached.isBefore(time)) {
                for (Reversal reversal : pages.next()) {
                    keep(reversal);
                    reached = reversal.created();
                }
                onPage.run();
            }
        }
    }
}
