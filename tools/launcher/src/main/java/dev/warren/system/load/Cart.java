package dev.warren.system.load;

import dev.warren.system.check.Amount;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * What a customer orders, in euros.
 *
 * @param fields the fields of {@code POST /orders} that determine the order's lines
 * @param total calculated here, so that the checker need not trust the shop's
 */
public record Cart(Map<String, Object> fields, Amount total) {

    private static final int SKUS = 97;
    private static final long PRICE = 999;

    /** Returns some units of one article, without a rate, a charge or a discount. */
    public static Cart plain(int n, int quantity) {
        return new Cart(Map.of("items", List.of(item(n, quantity, PRICE))), new Amount(quantity * PRICE, "EUR"));
    }

    /** Returns several articles with shipping, a discount, and either included rates or a sales tax. */
    public static Cart mixed(int n, Random random) {
        boolean addsTax = random.nextBoolean();
        var items = new ArrayList<Map<String, Object>>();
        long total = 0;
        for (int line = random.nextInt(2, 4); line > 0; line--) {
            int quantity = random.nextInt(1, 4);
            long price = random.nextLong(300, 1_000);
            var item = new HashMap<>(item(n + line, quantity, price));
            if (!addsTax) {
                item.put("taxRate", random.nextBoolean() ? "0.07" : "0.19");
            }
            items.add(item);
            total += quantity * price;
        }
        long discount = random.nextLong(1, 200);
        total -= discount;
        var charges = new ArrayList<Map<String, Object>>();
        if (addsTax) {
            long tax = total * 8_875 / 100_000;
            charges.add(Map.of("kind", "TAX", "amount", euros(tax), "taxRate", "0.08875"));
            total += tax;
        }
        long shipping = 490;
        charges.add(Map.of("kind", "SHIPPING", "amount", euros(shipping), "taxRate", addsTax ? "0" : "0.19"));
        Map<String, Object> reduction =
                random.nextBoolean() ? Map.of("amount", euros(discount)) : Map.of("amount", euros(discount), "line", 1);
        return new Cart(
                Map.of("items", items, "charges", charges, "discounts", List.of(reduction)),
                new Amount(total + shipping, "EUR"));
    }

    /** Returns the body of {@code POST /orders}. */
    Map<String, Object> order(String userId, String paymentMethod) {
        var body = new HashMap<>(fields);
        body.put("userId", userId);
        body.put("paymentMethod", paymentMethod);
        return body;
    }

    private static Map<String, Object> item(int n, int quantity, long cents) {
        return Map.of("sku", "sku-" + n % SKUS, "quantity", quantity, "unitPrice", euros(cents));
    }

    private static Map<String, Object> euros(long cents) {
        return Orders.euros(BigDecimal.valueOf(cents, 2).toPlainString());
    }
}
