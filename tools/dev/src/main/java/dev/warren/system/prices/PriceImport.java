package dev.warren.system.prices;

import dev.warren.local.errors.LocalException;
import dev.warren.orders.prices.Inheritance;
import dev.warren.orders.prices.Inheritance.AmbiguousRateException;
import dev.warren.orders.prices.Price;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares a file with the shop's price list, and decides which prices each of the file's articles will have. */
public final class PriceImport {
    private static final int MAX_REPORTED = 20;

    /** What to do with an article's price in a currency or at a time for which the file has none. */
    public enum Missing {
        REFUSE,
        KEEP,
        REMOVE
    }

    /** All prices of one article, before and after the import. */
    record Change(List<Price> before, List<Price> after) {
        /** Returns a line for each price that is removed or added. */
        List<String> lines() {
            return Stream.concat(
                            difference(before, after).map(it -> "Removed: " + describe(it)),
                            difference(after, before).map(it -> "Added:   " + describe(it)))
                    .toList();
        }

        private static String describe(Price it) {
            return it
                    + (it.name() == null ? "" : ", named \"" + it.name() + '"')
                    + (it.taxRate() == null ? "" : ", with " + Rates.percentage(it.taxRate()) + " tax");
        }

        private static Stream<Price> difference(List<Price> all, List<Price> except) {
            Set<Price> others = Set.copyOf(except);
            return Price.sorted(all).stream().filter(it -> !others.contains(it));
        }
    }

    private PriceImport() {}

    /**
     * Returns the file's articles whose prices change, in the order of the file.
     *
     * @throws LocalException {@code PRICES_MISSING} if a price would be lost and the user has not chosen,
     *     {@code PRICES_AMBIGUOUS} if a price has no tax rate and replaces prices with different ones, or
     *     {@code PRICES_TOO_MANY} if the shop would refuse the prices of an article
     */
    static List<Change> changes(List<Price> listed, List<Price> file, Missing missing, Instant now) {
        Map<String, List<Price>> current = bySku(listed);
        var changes = new ArrayList<Change>();
        var lost = new ArrayList<Price>();
        bySku(file).forEach((sku, imported) -> {
            List<Price> before = current.getOrDefault(sku, List.of());
            List<Price> uncovered = before.stream()
                    .flatMap(it -> uncovered(it, imported, now).stream())
                    .toList();
            lost.addAll(uncovered);
            var after = new LinkedHashSet<Price>();
            imported.forEach(it -> after.add(completed(it, before, now)));
            if (missing == Missing.KEEP) {
                after.addAll(uncovered);
            }
            if (!after.equals(Set.copyOf(before))) {
                var change = new Change(before, List.copyOf(after));
                PriceRequests.excess(change.after()).ifPresent(it -> {
                    throw new LocalException("PRICES_TOO_MANY", "nothing was imported. " + it + ".");
                });
                changes.add(change);
            }
        });
        if (missing == Missing.REFUSE && !lost.isEmpty()) {
            throw refusal(
                    "PRICES_MISSING",
                    "The file has no price for the currency or the period of these prices",
                    lost,
                    "Add --keep-missing to keep them, or --remove-missing to remove them.");
        }
        return changes;
    }

    /** The shop would do the same, but could then refuse a request in the middle of the import. */
    private static Price completed(Price price, List<Price> before, Instant now) {
        try {
            return Inheritance.complete(price, before, now);
        } catch (AmbiguousRateException e) {
            throw new LocalException(
                    "PRICES_AMBIGUOUS",
                    "nothing was imported. %s. Give its rate in a column tax_rate.".formatted(e.getMessage()),
                    e);
        }
    }

    /**
     * Exports of other systems write zero for a price that nobody has entered, and a free order is confirmed at once.
     *
     * @throws LocalException {@code PRICES_FREE} if the file has a price of zero that the list does not have yet
     */
    static void requireNothingNewIsFree(List<Price> listed, List<Price> file) {
        Set<Price> known = listed.stream()
                .filter(it -> it.price().isZero())
                .map(it -> it.with(null, null))
                .collect(Collectors.toSet());
        List<Price> free = file.stream()
                .filter(it -> it.price().isZero() && !known.contains(it.with(null, null)))
                .toList();
        if (!free.isEmpty()) {
            throw refusal(
                    "PRICES_FREE",
                    "These prices are zero, so customers would get the articles without paying",
                    free,
                    "Correct or delete their rows, or add --allow-free.");
        }
    }

    private static Map<String, List<Price>> bySku(List<Price> prices) {
        return prices.stream()
                .collect(Collectors.groupingBy(
                        Price::sku,
                        LinkedHashMap::new,
                        Collectors.<Price, List<Price>>toCollection(() -> new ArrayList<>(1))));
    }

    /** Returns the parts of a price's period for which the file has no price in its currency. The past needs none. */
    private static List<Price> uncovered(Price old, List<Price> imported, Instant now) {
        List<Price> replacements = Price.sorted(imported.stream()
                .filter(it -> it.price().isSameCurrency(old.price()))
                .toList());
        if (replacements.isEmpty()) {
            return List.of(old);
        }
        var parts = new ArrayList<Price>();
        Instant start = begins(old);
        for (Price replacement : replacements) {
            addPart(parts, old, start, begins(replacement));
            start = ends(replacement).isAfter(start) ? ends(replacement) : start;
        }
        addPart(parts, old, start, Instant.MAX);
        parts.removeIf(it -> !ends(it).isAfter(now));
        return parts;
    }

    private static void addPart(List<Price> parts, Price old, Instant start, Instant limit) {
        Instant end = limit.isBefore(ends(old)) ? limit : ends(old);
        if (start.isBefore(end)) {
            parts.add(new Price(
                    old.sku(),
                    old.price(),
                    start.equals(Instant.MIN) ? null : start,
                    end.equals(Instant.MAX) ? null : end,
                    old.name(),
                    old.taxRate()));
        }
    }

    private static Instant begins(Price price) {
        return Objects.requireNonNullElse(price.from(), Instant.MIN);
    }

    private static Instant ends(Price price) {
        return Objects.requireNonNullElse(price.until(), Instant.MAX);
    }

    private static LocalException refusal(String code, String problem, List<Price> prices, String remedy) {
        int more = prices.size() - MAX_REPORTED;
        return new LocalException(
                code,
                "nothing was imported. %s:%n  %s%s%n%s"
                        .formatted(
                                problem,
                                prices.stream()
                                        .limit(MAX_REPORTED)
                                        .map(Price::toString)
                                        .collect(Collectors.joining("\n  ")),
                                more > 0 ? "\n  and %s more".formatted(more) : "",
                                remedy));
    }
}
