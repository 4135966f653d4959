package dev.warren.orders.prices;

import dev.warren.orders.prices.PricesRefusedException.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.joda.money.CurrencyUnit;

/** Decides how new prices change the list. {@code POST /prices} and the import of a file both follow these rules. */
public final class PriceChanges {

    /** What to do with an article's stored price in a currency or at a time for which it gets no new one. */
    public enum Missing {
        REFUSE,
        KEEP,
        REMOVE
    }

    /** All prices of one article, before and after a change. */
    public record Change(String sku, List<Price> before, List<Price> after) {}

    private PriceChanges() {}

    /**
     * Returns the articles whose prices change, in the order of the new prices.
     *
     * @param stored at least the stored prices of the articles that get new ones
     * @param taxed the currencies in which a stored price {@link Price#isTaxed is taxed}
     * @throws PricesRefusedException if a price or a tax would be lost unasked
     */
    public static List<Change> of(
            List<Price> stored, Set<CurrencyUnit> taxed, List<Price> prices, Missing missing, Instant now) {
        Map<String, List<Price>> storedBySku = bySku(stored);
        var changes = new ArrayList<Change>();
        var lost = new ArrayList<Price>();
        var completed = new ArrayList<Price>();
        bySku(prices).forEach((sku, ofArticle) -> {
            List<Price> before = storedBySku.getOrDefault(sku, List.of());
            if (missing != Missing.REMOVE) {
                requireNoPlanReplaced(before, ofArticle, now);
            }
            var after = new LinkedHashSet<Price>();
            ofArticle.forEach(it -> after.add(Inheritance.complete(it, before, now)));
            completed.addAll(after);
            List<Price> uncovered = before.stream()
                    .flatMap(it -> uncovered(it, ofArticle, now).stream())
                    .toList();
            switch (missing) {
                case REFUSE -> lost.addAll(uncovered);
                case KEEP -> after.addAll(uncovered);
                case REMOVE -> {}
            }
            if (!after.equals(Set.copyOf(before))) {
                changes.add(new Change(sku, before, List.copyOf(after)));
            }
        });
        if (!lost.isEmpty()) {
            throw new PricesRefusedException(
                    Reason.REMOVES_PRICES, "No new price has the currency or the period of these stored prices", lost);
        }
        // A repeated request changes nothing, and must succeed again even if others have added rates since.
        if (!changes.isEmpty()) {
            requireRates(completed, taxed, now);
        }
        return changes;
    }

    /** A price without dates can mean the regular price, or the end of a sale and of every planned change. */
    private static void requireNoPlanReplaced(List<Price> stored, List<Price> prices, Instant now) {
        for (Price price : prices) {
            if (price.from() == null && price.until() == null) {
                List<Price> periods = stored.stream()
                        .filter(it -> it.currency().equals(price.currency()) && !it.hasEnded(now))
                        .toList();
                if (periods.size() > 1) {
                    throw new PricesRefusedException(
                            Reason.REPLACES_PERIODS, "A price without dates would replace all these periods", periods);
                }
            }
        }
    }

    private static void requireRates(List<Price> prices, Set<CurrencyUnit> taxedBefore, Instant now) {
        var taxed = new HashSet<>(taxedBefore);
        prices.stream().filter(it -> it.isTaxed(now)).forEach(it -> taxed.add(it.currency()));
        List<Price> untaxed = prices.stream()
                .filter(it -> it.taxRate() == null && !it.hasEnded(now) && taxed.contains(it.currency()))
                .toList();
        if (!untaxed.isEmpty()) {
            throw new PricesRefusedException(
                    Reason.LACKS_RATE,
                    "These prices have no tax rate, although other prices in their currency have one",
                    untaxed);
        }
    }

    private static Map<String, List<Price>> bySku(List<Price> prices) {
        return prices.stream()
                .collect(Collectors.groupingBy(
                        Price::sku,
                        LinkedHashMap::new,
                        Collectors.<Price, List<Price>>toCollection(() -> new ArrayList<>(1))));
    }

    /** Returns the parts of a price's period that have no new price in its currency. The past needs none. */
    private static List<Price> uncovered(Price old, List<Price> prices, Instant now) {
        List<Price> replacements = Price.sorted(prices.stream()
                .filter(it -> it.currency().equals(old.currency()))
                .toList());
        if (replacements.isEmpty()) {
            return List.of(old);
        }
        var parts = new ArrayList<Price>();
        Instant start = old.begins();
        for (Price replacement : replacements) {
            old.between(start, replacement.begins()).ifPresent(parts::add);
            start = replacement.ends().isAfter(start) ? replacement.ends() : start;
        }
        old.between(start, old.ends()).ifPresent(parts::add);
        parts.removeIf(it -> it.hasEnded(now));
        return parts;
    }
}
