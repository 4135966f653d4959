package dev.warren.system.e2e;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Site;
import dev.warren.system.shop.AddedServiceReader;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Steps for tests of a shop with the template {@code stock}, which a build with {@code -Pexamples} has. */
final class StockedShop {

    static final Map<String, String> APPROVALS = Map.of("ORDERS_APPROVALS", "stock");

    private StockedShop() {}

    static Site site(String name) {
        Site site = Site.ofTest(name);
        var stock = AddedServiceReader.in(List.of(site.project().resolve("examples/stock")));
        return new Site(site.project(), site.folder(), site.programs(), site.environment(), stock);
    }

    static String register(Edge shop) throws IOException {
        return shop.post("/users", Orders.user("Ada", "ada@example.com", "1000000.00"))
                .expect(201)
                .get("id")
                .asText();
    }

    static JsonNode settled(Edge shop, String order) {
        return await().until(
                        () -> shop.read("/orders/" + order),
                        it -> it.get("settled").asBoolean());
    }
}
