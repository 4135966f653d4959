package dev.warren.orders.placing;

import dev.warren.edge.problem.ProblemException;
import dev.warren.events.Provider;
import dev.warren.messaging.UnavailableException;
import dev.warren.orders.placing.OrderRequest.Item;
import dev.warren.orders.prices.Price;
import dev.warren.orders.prices.Prices;
import io.micronaut.http.HttpStatus;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Applies the price list, if there is one, and the payment provider's limits. Thread-safe. */
@Singleton
public final class Pricing {
    /** How long the existence of a price list is cached, so that an order needs no query if there is none. */
    private static final Duration KNOWN_FOR = Duration.ofSeconds(1);

    private final Prices prices;
    private final Provider provider;
    private @Nullable CompletableFuture<Boolean> hasList;
    private long askedAt;

    Pricing(Prices prices, Provider provider) {
        this.prices = prices;
        this.provider = provider;
    }

    /** The price list has another price than the customer expects. */
    public static final class PriceChanged extends RuntimeException {
        private static final long serialVersionUID = 1L;
        public final String field;
        public final Money price;

        PriceChanged(String field, Money expected, Money price) {
            super(
                    "%s must be the current price, %s, but was %s; the order was not placed"
                            .formatted(field, price, expected),
                    null,
                    false,
                    false);
            this.field = field;
            this.price = price;
        }
    }

    /** A customer's order is always priced from the list. Other callers name their prices while the list is empty. */
    boolean usesList(boolean isCustomer) {
        return isCustomer || hasList().join();
    }

    /**
     * Completes the items with the current prices, names and tax rates of the list.
     *
     * @throws ProblemException 409 if an item has no single price
     * @throws PriceChanged if an item expects another price
     */
    List<Item> listed(List<Item> items) {
        var currency = items.stream()
                .map(Item::unitPrice)
                .filter(Objects::nonNull)
                .map(Money::getCurrencyUnit)
                .findFirst();
        var today = current(items).stream()
                .filter(it ->
                        currency.isEmpty() || currency.get().equals(it.price().getCurrencyUnit()))
                .collect(Collectors.groupingBy(Price::sku));
        return IntStream.range(0, items.size())
                .mapToObj(i ->
                        listed(items.get(i), today.getOrDefault(items.get(i).sku(), List.of()), i))
                .toList();
    }

    /** @throws ProblemException 400 if the payment provider cannot charge this total */
    void requirePayable(Money total) {
        if (!total.isZero()) {
            provider.refusesCharge(total).ifPresent(rule -> {
                throw ProblemException.invalid("total", total.getAmount().toPlainString(), rule);
            });
        }
    }

    /** Makes the next order check again whether there is a price list. */
    public synchronized void listChanged() {
        hasList = null;
    }

    /** Concurrent orders share one query. */
    private synchronized CompletableFuture<Boolean> hasList() {
        if (hasList == null
                || hasList.isCompletedExceptionally()
                || hasList.isDone() && System.nanoTime() - askedAt > KNOWN_FOR.toNanos()) {
            askedAt = System.nanoTime();
            hasList = CompletableFuture.supplyAsync(this::readHasList, Thread::startVirtualThread);
        }
        return hasList;
    }

    private boolean readHasList() {
        try {
            return prices.exist();
        } catch (SQLException e) {
            throw unavailable(e);
        }
    }

    private static UnavailableException unavailable(SQLException cause) {
        return new UnavailableException("the price list cannot be read", Duration.ofSeconds(2), cause);
    }

    private List<Price> current(List<Item> items) {
        try {
            return prices.current(items.stream().map(Item::sku).toList());
        } catch (SQLException e) {
            throw unavailable(e);
        }
    }

    private static Item listed(Item item, List<Price> today, int index) {
        if (item.overridesList() && today.size() != 1) {
            return item;
        }
        String at = "items[%s]".formatted(index);
        if (today.size() != 1) {
            throw new ProblemException(
                            HttpStatus.CONFLICT,
                            "NO_PRICE",
                            today.isEmpty()
                                    ? ("%s has no current price, or none in the order's currency. GET /prices lists the prices, and an operator adds them with ./warren prices import")
                                            .formatted(item.sku())
                                    : ("%s has prices in several currencies; set the unitPrice of one"
                                                    + " item to choose the currency")
                                            .formatted(item.sku()))
                    .at(at + ".sku", item.sku());
        }
        Price listed = today.getFirst();
        Money expected = item.overridesList() ? null : item.unitPrice();
        if (expected != null && !expected.equals(listed.price())) {
            throw new PriceChanged(at + ".unitPrice", expected, listed.price());
        }
        return item.completed(listed.price(), listed.taxRate(), listed.name());
    }
}
