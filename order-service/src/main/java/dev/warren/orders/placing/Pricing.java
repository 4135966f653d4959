package dev.warren.orders.placing;

import dev.warren.edge.problem.ProblemException;
import dev.warren.events.Provider;
import dev.warren.events.TaxRate;
import dev.warren.messaging.UnavailableException;
import dev.warren.orders.prices.Price;
import dev.warren.orders.prices.Prices;
import dev.warren.orders.saga.Order;
import dev.warren.orders.storage.Orders;
import io.micronaut.http.HttpStatus;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Applies the price list, if there is one, and the payment provider's limits. Thread-safe. */
@Singleton
public final class Pricing {
    /** How long the existence of a price list is cached, so that an order needs no query if there is none. */
    private static final Duration KNOWN_FOR = Duration.ofSeconds(1);

    private final Prices prices;
    private final Orders orders;
    private final Provider provider;
    private @Nullable CompletableFuture<Boolean> hasList;
    private long askedAt;

    Pricing(Prices prices, Orders orders, Provider provider) {
        this.prices = prices;
        this.orders = orders;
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

    /** @param earlier the order that was already placed under the request's key, or null */
    record Priced(OrderRequest request, @Nullable Order earlier) {}

    /** A customer's order is always priced from the list. Other callers name their prices while the list is empty. */
    Priced price(OrderRequest request, @Nullable String key, boolean isCustomer) {
        boolean usesList = isCustomer || hasList().join();
        if (!usesList && request.items().stream().allMatch(it -> it.unitPrice() != null)) {
            return new Priced(request, null);
        }
        try {
            Optional<Order> earlier = key == null ? Optional.empty() : orders.placedUnder(request.userId(), key);
            if (earlier.isPresent()) {
                return new Priced(repeated(request, earlier.get()), earlier.get());
            }
            if (isCustomer) {
                requireNoTaxRate(request);
            }
            return new Priced(usesList ? listed(request) : request, null);
        } catch (SQLException e) {
            throw unavailable(e);
        }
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

    /** A repeated request gets the prices of the first one, even if the list has changed since. */
    private static OrderRequest repeated(OrderRequest request, Order earlier) {
        var then = earlier.purchase().placed().items();
        return request.priced(i -> Objects.requireNonNullElse(
                request.items().get(i).unitPrice(),
                then.get(Math.min(i, then.size() - 1)).unitPrice()));
    }

    private static void requireNoTaxRate(OrderRequest request) {
        for (int i = 0; i < request.items().size(); i++) {
            if (request.items().get(i).taxRate() instanceof TaxRate rate) {
                String field = "items[%s].taxRate".formatted(i);
                throw new ProblemException(
                                HttpStatus.FORBIDDEN,
                                "FORBIDDEN",
                                field + " cannot be set with a customer's token. Omit it")
                        .at(field, rate.toString());
            }
        }
    }

    private OrderRequest listed(OrderRequest request) throws SQLException {
        var items = request.items();
        var currency = items.stream()
                .map(OrderRequest.Item::unitPrice)
                .filter(Objects::nonNull)
                .map(Money::getCurrencyUnit)
                .findFirst();
        var today = prices.current(items.stream().map(OrderRequest.Item::sku).toList()).stream()
                .filter(it ->
                        currency.isEmpty() || currency.get().equals(it.price().getCurrencyUnit()))
                .collect(Collectors.groupingBy(Price::sku));
        return request.priced(i -> items.get(i).overridesList()
                ? request.price(i)
                : only(today.getOrDefault(items.get(i).sku(), List.of()), items.get(i), "items[%s]".formatted(i)));
    }

    private static Money only(List<Price> today, OrderRequest.Item item, String at) {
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
        Money price = today.getFirst().price();
        if (item.unitPrice() != null && !item.unitPrice().equals(price)) {
            throw new PriceChanged(at + ".unitPrice", item.unitPrice(), price);
        }
        return price;
    }
}
