package dev.warren.system.page;

import dev.warren.system.http.Edge;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

/** A price list whose only article for sale costs 1200 yen, after one that is free and one that has expired. */
record YenPriceList(Edge shop) implements AutoCloseable {

    YenPriceList(Edge shop) {
        this.shop = shop;
        var prices = List.of(
                Map.of("sku", "FREE", "price", yen("0")),
                Map.of("sku", "OLD", "price", yen("900"), "until", "2020-01-01T00:00:00Z"),
                Map.of("sku", "TEA", "price", yen("1200")));
        try {
            shop.post("/prices", Map.of("prices", prices)).expect(204);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, String> yen(String amount) {
        return Map.of("amount", amount, "currency", "JPY");
    }

    @Override
    public void close() throws IOException {
        for (String sku : List.of("FREE", "OLD", "TEA")) {
            shop.delete("/prices?sku=" + sku).expect(204);
        }
    }
}
