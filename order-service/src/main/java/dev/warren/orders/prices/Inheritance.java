package dev.warren.orders.prices;

import dev.warren.events.ExactRate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Gives a new price that has no name or tax rate those of the prices that it replaces. */
public final class Inheritance {

    /** The replaced prices have different tax rates, or have one only in other currencies, so the new price must state its own. */
    public static final class AmbiguousRateException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private AmbiguousRateException(Price price, String stored, List<String> rates) {
            super("%s has no tax rate, and the stored prices of its SKU have %s: %s"
                    .formatted(price, stored, String.join(", ", rates)));
        }
    }

    private Inheritance() {}

    /**
     * @param stored all stored prices of the same SKU
     * @throws AmbiguousRateException if the price has no rate, and its closest predecessors do not agree on one
     *     or are in another currency
     */
    public static Price complete(Price price, List<Price> stored, Instant now) {
        List<Price> closest = prefer(stored, it -> it.price().isSameCurrency(price.price()));
        closest = prefer(closest, it -> it.overlaps(price, Price.EARLIEST));
        // A rate that applied only in the past must not make a current price ambiguous.
        closest = prefer(closest, it -> it.overlaps(price, now));
        return price.with(
                price.name() == null ? latestName(closest) : price.name(),
                price.taxRate() == null ? commonRate(price, closest) : price.taxRate());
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
            throw new AmbiguousRateException(price, "different ones", rates);
        }
        // Another currency usually means another country, with its own tax.
        if (prices.stream().anyMatch(it -> it.taxRate() != null && !it.price().isSameCurrency(price.price()))) {
            throw new AmbiguousRateException(price, "one only in other currencies", rates);
        }
        return prices.isEmpty() ? null : prices.getFirst().taxRate();
    }
}
