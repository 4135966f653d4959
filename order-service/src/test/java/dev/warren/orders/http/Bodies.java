package dev.warren.orders.http;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Bodies that people send to {@code POST /orders}. */
public final class Bodies {

    static final String USER = "019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62";

    private Bodies() {}

    /** Two items, 64.40 EUR. */
    public static String anOrder() {
        return order(item("TEA-DARJEELING-250G", "3", "12.50", "EUR") + "," + item("TEAPOT", "1", "26.9", "EUR"));
    }

    static String withReference(String reference) {
        return with(anOrder(), "\"reference\":\"" + reference + '"');
    }

    /** Adds fields, as in {@code "locale":"de"}, to an order. */
    static String with(String order, String fields) {
        return "{" + fields + "," + order.substring(1);
    }

    static String order(String items) {
        return "{\"userId\":\"%s\",\"items\":[%s],\"paymentMethod\":\"pm_card_visa\"}".formatted(USER, items);
    }

    static String item(String sku, String quantity, String amount, String currency) {
        return "{\"sku\":\"%s\",\"quantity\":%s,\"unitPrice\":{\"amount\":\"%s\",\"currency\":\"%s\"}}"
                .formatted(sku, quantity, amount, currency);
    }

    static String items(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> item("TEA-" + i, "1", "1.00", "EUR"))
                .collect(Collectors.joining(","));
    }
}
