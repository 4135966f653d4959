package dev.warren.system.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.system.load.Orders;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A request that places an order, without its idempotency key. */
record OrderRequest(String body, Map<String, String> headers) {
    static final List<String> SKUS =
            IntStream.range(0, 97).mapToObj(n -> "sku-" + n).toList();
    static final String PRICE = "9.99";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String CARD = "pm_card_visa";

    /** Enough that neighbours differ in user, article and amount. */
    private static final int DIFFERENT_ORDERS = 1_000;

    /** Returns the requests that the load generator sends in turn. Every user has at least one. */
    static List<OrderRequest> all(Subject subject, List<String> users) {
        List<Map<String, String>> headers =
                users.stream().map(user -> headers(subject, user)).toList();
        return IntStream.range(0, Math.max(DIFFERENT_ORDERS, users.size()))
                .mapToObj(n -> new OrderRequest(
                        JSON.valueToTree(order(subject.setting(), users.get(n % users.size()), n))
                                .toString(),
                        headers.get(n % users.size())))
                .toList();
    }

    private static Map<String, String> headers(Subject subject, String user) {
        return subject.shop()
                .map(shop -> Map.of("Authorization", "Bearer " + shop.tokenOf(user), "Prefer", "wait=30"))
                .or(() -> subject.token().map(token -> Map.of("Authorization", "Bearer " + token)))
                .orElse(Map.of());
    }

    private static Map<String, Object> order(Setting setting, String user, int n) {
        String sku = SKUS.get(n % SKUS.size());
        int quantity = 1 + n % 3;
        return switch (setting) {
            case LIVE ->
                Map.of(
                        "userId",
                        user,
                        "items",
                        List.of(Map.of("sku", sku, "quantity", quantity)),
                        "paymentMethod",
                        CARD);
            case ENGINE -> Orders.order(user, sku, quantity, PRICE, CARD);
        };
    }
}
