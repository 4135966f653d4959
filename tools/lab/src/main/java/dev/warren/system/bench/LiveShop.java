package dev.warren.system.bench;

import dev.warren.edge.security.TokenSigner;
import dev.warren.system.http.Edge;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The parts that a system has only in the live setting.
 *
 * @param prices order-service, with an operator's token
 * @param stock the approver, with an operator's token
 * @param stripe the fake Stripe server
 */
record LiveShop(TokenSigner tokens, Edge prices, Edge stock, Edge stripe) {

    /** Longer than any measurement. */
    static final Duration TOKEN_LIFETIME = Duration.ofDays(1);

    private static final long UNITS = 1_000_000_000;

    /** Puts the articles on the price list, and gives them more units than a measurement orders. */
    void offer(List<String> skus, String euros) throws IOException {
        Map<String, String> price = Map.of("amount", euros, "currency", "EUR");
        var list = skus.stream().map(sku -> Map.of("sku", sku, "price", price)).toList();
        prices.post("/prices", Map.of("prices", list)).expect(204);
        for (String sku : skus) {
            stock.put("/articles/" + sku, Map.of("onHand", UNITS)).expect(200);
        }
    }

    String tokenOf(String user) {
        return tokens.customer(UUID.fromString(user), TOKEN_LIFETIME);
    }

    boolean hasUndeliveredWebhooks() {
        return !stripe.read("/webhooks").required("idle").asBoolean();
    }
}
