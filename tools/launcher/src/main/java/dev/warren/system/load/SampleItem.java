package dev.warren.system.load;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.errors.LocalException;
import dev.warren.system.http.Edge;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An article for the orders of the demo and the tour. */
public record SampleItem(String sku, BigDecimal price, String currency) {

    private static final int CREDIT_FOR_ORDERS = 80;

    /** For a shop without a price list, which accepts any price. */
    public static SampleItem book(String euros) {
        return new SampleItem("book", new BigDecimal(euros), "EUR");
    }

    /**
     * Returns the first article that has a current price above zero, or empty if the shop has no price list.
     *
     * @throws LocalException {@code NO_PRICE} if the list has no such article
     */
    public static Optional<SampleItem> fromPriceList(Edge shop) {
        JsonNode page = shop.read("/prices?limit=100");
        if (page.get("items").isEmpty()) {
            return Optional.empty();
        }
        while (true) {
            Optional<SampleItem> item = firstForSale(page.get("items"), Instant.now());
            if (item.isPresent()) {
                return item;
            }
            if (!page.hasNonNull("nextCursor")) {
                throw new LocalException(
                        "NO_PRICE",
                        "the price list has no current price above zero, so no sample order can be paid. Add one with"
                                + " ./warren prices import FILE");
            }
            page = shop.read(
                    "/prices?limit=100&cursor=" + page.get("nextCursor").asText());
        }
    }

    static Optional<SampleItem> firstForSale(JsonNode prices, Instant now) {
        return prices.valueStream()
                .filter(it -> !it.hasNonNull("from")
                        || !Instant.parse(it.get("from").asText()).isAfter(now))
                .filter(it -> !it.hasNonNull("until")
                        || Instant.parse(it.get("until").asText()).isAfter(now))
                .map(it -> new SampleItem(
                        it.get("sku").asText(),
                        new BigDecimal(it.at("/price/amount").asText()),
                        it.at("/price/currency").asText()))
                .filter(it -> it.price.signum() > 0)
                .findFirst();
    }

    /** Returns a credit limit that covers all sample orders. */
    public BigDecimal ampleCredit() {
        return price.multiply(BigDecimal.valueOf(CREDIT_FOR_ORDERS));
    }

    /** Returns the body of {@code POST /users}, with a limit in this article's currency. */
    public Map<String, Object> user(String name, String email, BigDecimal creditLimit) {
        return Map.of("name", name, "email", email, "creditLimit", money(creditLimit));
    }

    /** Returns the body of {@code POST /orders} for one unit. */
    public Map<String, Object> order(String userId, String paymentMethod) {
        return order(userId, paymentMethod, 1);
    }

    public Map<String, Object> order(String userId, String paymentMethod, int quantity) {
        return Map.of(
                "userId", userId,
                "items", List.of(Map.of("sku", sku, "quantity", quantity, "unitPrice", money(price))),
                "paymentMethod", paymentMethod);
    }

    private Map<String, String> money(BigDecimal amount) {
        return Map.of("amount", amount.toPlainString(), "currency", currency);
    }
}
