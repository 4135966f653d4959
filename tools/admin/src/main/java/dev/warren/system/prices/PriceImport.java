package dev.warren.system.prices;

import dev.warren.local.errors.LocalException;
import dev.warren.orders.prices.Price;
import dev.warren.orders.prices.PriceChanges;
import dev.warren.orders.prices.PriceChanges.Change;
import dev.warren.orders.prices.PriceChanges.Missing;
import dev.warren.orders.prices.PricesRefusedException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.joda.money.CurrencyUnit;

/** Compares a file with the price list first, because the shop could refuse a request in the middle of the import. */
final class PriceImport {
    private PriceImport() {}

    /**
     * Returns the file's articles whose prices change, in the order of the file.
     *
     * @param taxed the currencies in which a listed price is known to be taxed
     * @throws LocalException {@code PRICES_MISSING} if a price would be lost and the user has not chosen,
     *     {@code TAX_RATE_REQUIRED} or {@code PRICES_AMBIGUOUS} if a price must state its tax rate, or
     *     {@code PRICES_TOO_MANY} if the prices of an article would not fit into one request
     */
    static List<Change> changes(
            List<Price> listed, Set<CurrencyUnit> taxed, List<Price> file, Missing missing, Instant now) {
        List<Change> changes;
        try {
            changes = PriceChanges.of(listed, taxed, file, missing, now);
        } catch (PricesRefusedException e) {
            String problem = String.valueOf(e.getMessage());
            throw switch (e.reason()) {
                case REMOVES_PRICES ->
                    refusal(
                            "PRICES_MISSING",
                            problem,
                            "Add --keep-missing to keep them, or --remove-missing to remove them.");
                case REPLACES_PERIODS ->
                    refusal(
                            "PRICES_MISSING",
                            problem,
                            "Edit an export to keep the periods, or add --remove-missing to replace them all.");
                case LACKS_RATE ->
                    refusal(
                            "TAX_RATE_REQUIRED",
                            problem,
                            "Give each its rate in a column tax_rate, or 0% if it is exempt.");
                case AMBIGUOUS_RATE -> refusal("PRICES_AMBIGUOUS", problem, "Give its rate in a column tax_rate.");
            };
        }
        for (Change change : changes) {
            PriceRequests.excess(change.after()).ifPresent(it -> {
                throw new LocalException("PRICES_TOO_MANY", "nothing was imported. " + it + ".");
            });
        }
        return changes;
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
                    "These prices are zero, so customers would get the articles without paying: "
                            + PricesRefusedException.describe(free),
                    "Correct or delete their rows, or add --allow-free.");
        }
    }

    /** Returns a line for each price that is removed or added. */
    static List<String> lines(Change change) {
        return Stream.concat(
                        difference(change.before(), change.after()).map(it -> "Removed: " + describe(it)),
                        difference(change.after(), change.before()).map(it -> "Added:   " + describe(it)))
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

    private static LocalException refusal(String code, String problem, String remedy) {
        return new LocalException(code, "nothing was imported. %s.%n%s".formatted(problem, remedy));
    }
}
