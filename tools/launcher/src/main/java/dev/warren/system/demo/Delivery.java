package dev.warren.system.demo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.system.http.Edge;
import dev.warren.system.load.SampleItem;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The requests of the demo's order that is shipped and partly returned. It ships everything and restocks nothing, which
 * works with any approver that keeps stock.
 */
record Delivery(Edge shop, DemoOutput output) {

    private static final Map<String, String> ADDRESS = Map.of(
            "name", "Ada Rich", "line1", "Musterstraße 1", "postalCode", "10115", "city", "Berlin", "country", "DE");

    /** Returns the body of {@code POST /orders} for two units and an address. */
    static Map<String, Object> order(SampleItem item, String userId, String paymentMethod) {
        var order = new HashMap<>(item.order(userId, paymentMethod, 2));
        order.put("deliveryAddress", ADDRESS);
        return order;
    }

    /** @param id of a confirmed order */
    void shipAndReturn(int number, String id) throws IOException {
        JsonNode shipped = post(number, id, "fulfill", Map.of("carrier", "DHL", "trackingNumber", "DEMO-0001"));
        var oneUnit = List.of(Map.of("line", 1, "quantity", 1));
        long version = shipped.get("version").asLong();
        post(number, id, "returns", Map.of("items", oneUnit, "restock", false, "expectedVersion", version));
    }

    private JsonNode post(int number, String id, String action, Map<String, ?> body) throws IOException {
        String path = "/orders/%s/%s".formatted(id, action);
        JsonNode order = shop.post(path, body, Map.of("Idempotency-Key", "demo-" + action))
                .expect(202);
        output.print("#%s POST %s → 202".formatted(number, path));
        return order;
    }
}
