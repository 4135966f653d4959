package dev.warren.system.timings;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The bodies of requests. */
final class Bodies {

    static final String USER = """
            {"name": "Grace Hopper", "email": "grace@example.com"}""";
    static final String LIMITED_USER = """
            {"name": "Grace Hopper", "email": "grace@example.com", "creditLimit": {"amount": "9.00", "currency": "EUR"}}""";
    static final String ADDRESS = """
            {"name": "Grace Hopper", "line1": "Hauptstraße 1", "postalCode": "10115", "city": "Berlin", "country": "DE"}""";

    private Bodies() {}

    static String items(int count) {
        return repeated(count, "{\"sku\": \"ARTICLE-%s\", \"quantity\": 1}");
    }

    static String order(String user, int items, String paymentMethod) {
        return """
                {"userId": "%s", "items": [%s], "paymentMethod": "%s", "reference": "cart", "deliveryAddress": %s}""".formatted(user, items(items), paymentMethod, ADDRESS);
    }

    static String prices(String prefix, int count) {
        String price = "{\"sku\": \"" + prefix + """
                -%s", "price": {"amount": "12.50", "currency": "EUR"}, "name": "Tea", "taxRate": "0.07"}""";
        return "{\"prices\": [%s]}".formatted(repeated(count, price));
    }

    private static String repeated(int count, String format) {
        return IntStream.range(0, count).mapToObj(format::formatted).collect(Collectors.joining(", "));
    }
}
