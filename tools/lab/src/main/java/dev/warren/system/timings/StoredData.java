package dev.warren.system.timings;

import dev.warren.fixtures.Together;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/** What the shop holds while it is timed: a few known entities that never change, and the orders around them. */
final class StoredData {

    static final int MANY_ITEMS = 100;
    static final String CARD = "pm_card_visa";

    /** One in so many orders is really placed. As many messages become dead letters. */
    private static final int REAL = 20;

    private static final int BUYERS = 16;

    final IsolatedShop shop;
    final ShopClient client;
    final BrokenMessages messages;
    final Instant start = Instant.now();
    final String largeCustomer;
    final String smallCustomer;
    final String smallOrder;
    final String largeOrder;
    final Instant afterKnownOrders;

    /** Has the first 200 real orders. */
    final String regularCustomer;

    /** The end of the period of the first real orders. */
    Instant afterFirstOrders = Instant.MAX;

    /** The large customer's, at the end of the journal. */
    String newestOrder = "";

    private final Copies copies;
    private int placed;
    private int copied;

    StoredData(IsolatedShop shop) {
        this.shop = shop;
        client = new ShopClient(shop);
        client.call(204, "POST /prices", Bodies.prices("ARTICLE", MANY_ITEMS));
        largeCustomer = register();
        smallCustomer = register();
        regularCustomer = register();
        messages = new BrokenMessages(shop, client, confirm(smallCustomer, 1));
        smallOrder = confirm(largeCustomer, 1);
        largeOrder = confirm(largeCustomer, MANY_ITEMS);
        copies = new Copies(shop, largeCustomer, smallOrder, returnedOrder());
        // An export makes the ledger book these orders, whose entries are copied too.
        String export = "GET /payments/export?from=1970-01-01&to=1970-01-01";
        client.send(client.request(export, "", client.operator).build(), 200);
        afterKnownOrders = Instant.now().plusSeconds(1);
    }

    private String returnedOrder() {
        String order = confirm(largeCustomer, 2);
        String path = "POST /orders/" + order;
        var shipped = client.call(202, path + "/fulfill", "{\"carrier\": \"DHL\"}");
        client.call(202, path + "/returns", """
                {"items": [%s], "restock": true, "expectedVersion": %s}""".formatted(Bodies.items(1), shipped.get("version")));
        client.awaitValue("/payments?orderId=" + order, "/items/0/refunds/0/status", "SUCCEEDED");
        client.call(201, "POST /users/%s/notes".formatted(largeCustomer), """
                {"orderId": "%s", "text": "Returned one item."}""".formatted(order));
        return order;
    }

    String register() {
        return client.call(201, "POST /users", Bodies.USER).get("id").asText();
    }

    String place(String user, int items, String paymentMethod) {
        return client.call(202, "POST /orders", Bodies.order(user, items, paymentMethod))
                .get("id")
                .asText();
    }

    /** Places an order, and waits until its confirmation is sent, which is its last step. */
    String confirm(String user, int items) {
        String order = place(user, items, CARD);
        awaitEmail(order);
        return order;
    }

    void awaitEmail(String order) {
        client.awaitValue("/notifications?orderId=" + order, "/items/0/status", "SENT");
    }

    /** Places the real share of so many orders in all, and waits for them. */
    void placeOrders(int total) {
        int from = placed;
        placed = total / REAL;
        Together.run(IntStream.range(0, BUYERS).mapToObj(buyer -> () -> {
            String other = register();
            // Bounds the backlog, so that no wait is long.
            for (int next = from + buyer; next < placed; next += 10 * BUYERS) {
                List<String> orders = IntStream.iterate(next, n -> n < placed, n -> n + BUYERS)
                        .limit(10)
                        .mapToObj(n -> place(n < 200 && from == 0 ? regularCustomer : other, 1, CARD))
                        .toList();
                awaitEmail(orders.getLast());
            }
        }));
        newestOrder = confirm(largeCustomer, 1);
        if (from == 0) {
            afterFirstOrders = Instant.now();
        }
    }

    /** Adds the rest of so many orders in all with SQL, and the dead letters. */
    void copyOrders(int total) throws SQLException, IOException, TimeoutException {
        int wanted = total - total / REAL;
        messages.park((wanted - copied) / (REAL - 1));
        copies.add(copied + 1, wanted);
        copied = wanted;
    }
}
