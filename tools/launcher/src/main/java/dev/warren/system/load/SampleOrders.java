package dev.warren.system.load;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.errors.LocalException;
import dev.warren.system.http.Edge;

/** Reads the orders of the demo and the tour, which can continue only if the approvers grant them. */
public final class SampleOrders {

    private SampleOrders() {}

    /** @throws LocalException with the given code if the order was not approved */
    public static JsonNode readUnlessRefused(String code, Edge shop, String id) {
        JsonNode order = shop.read("/orders/" + id);
        if (order.hasNonNull("refusalCode")) {
            throw new LocalException(
                    code,
                    ("the sample order for the article %s was not approved: %s. %s names the approver. Make it grant"
                                    + " such orders, for example by adding stock, and try again.")
                            .formatted(
                                    order.at("/items/0/sku").asText(),
                                    order.get("refusalCode").asText(),
                                    shop.pageOf(id)));
        }
        return order;
    }
}
