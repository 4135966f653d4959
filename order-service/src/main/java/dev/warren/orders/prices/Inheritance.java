package dev.warren.orders.prices;

import dev.warren.events.ExactRate;
import dev.warren.orders.prices.PricesRefusedException.Reason;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Gives a new price that has no name or tax rate those of the prices that it replaces. */
final class Inheritance {

    private Inheritance() {}

    /**
     * @param stored all stored prices of the same SKU
     * @throws PricesRefusedException if the price has no rate, and its closest predecessors do not agree on one
     */
    static Price complete(Price price, List<Price> stored, Instant now) {
        List<Price> sameCurrency = stored.stream()
                .filter(it -> it.price().isSameCurrency(price.price()))
                .toList();
        // Another currency usually means another country, where the article has the same name but not the same tax.
        List<Price> named = sameCurrency.isEmpty() ? stored : sameCurrency;
        return price.with(
                price.name() == null ? latestName(closest(price, named, now)) : price.name(),
                price.taxRate() == null ? commonRate(price, closest(price, sameCurrency, now)) : price.taxRate());
    }

    private static List<Price> closest(Price price, List<Price> stored, Instant now) {
        List<Price> overlapping = prefer(stored, it -> it.overlaps(price, Price.EARLIEST));
        // A rate that applied only in the past must not make a current price ambiguous.
        return prefer(overlapping, it -> it.overlaps(price, now));
    }

    private static List<Price> prefer(List<Price> prices, Predicate<Price> isCloser) {
        List<Price> closer = prices.stream().filter(isCloser).toList();
        return closer.isEmpty() ? prices : closer;
    }

    private static @Nullable String latestName(List<Price> prices) {
        return Price.sorted(prices).stream()
                .filter(it -> it.name() != null)
                .max(Comparator.comparing(Price::begins))
                .map(Price::name)
                .orElse(null);
    }

    private static @Nullable ExactRate commonRate(Price price, List<Price> prices) {
        List<String> rates = prices.stream()
                .map(it -> Objects.toString(it.taxRate(), "none"))
                .distinct()
                .sorted()
                .toList();
        if (rates.size() > 1) {
            throw new PricesRefusedException(
                    Reason.AMBIGUOUS_RATE,
                    "%s has no tax rate, and the stored prices of its SKU have different ones: %s"
                            .formatted(price, String.join(", ", rates)));
        }
        return prices.isEmpty() ? null : prices.getFirst().taxRate();
    }
}
