package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.SharedRig;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The rules about money and goods that need more than one service. */
@ExtendWith(SharedRig.class)
@Tag("slow")
@NullMarked
class OrderRulesIT {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Rig system;
    private final Edge shop;
    private final String user;

    OrderRulesIT(Rig system) throws IOException {
        this.system = system;
        shop = system.edge("order-service");
        user = shop.post("/users", Orders.user("Ada", "ada@example.com", "100.00"))
                .expect(201)
                .get("id")
                .asText();
    }

    @Test
    void an_order_can_be_shipped_only_while_a_part_of_its_payment_remains() throws IOException {
        String kept = confirmed("20.00");
        String refunded = confirmed("20.00");

        refund(kept, "19.99");
        refund(refunded, "20.00");

        assertThat(toShip()).containsExactly(kept);
        assertThat(fulfill(refunded).expect(409).get("code").asText()).isEqualTo("SHIPPING_HOLD");
        assertThat(shop.read("/orders/" + refunded).get("status").asText()).isEqualTo("CONFIRMED");
        fulfill(kept).expect(202);
        refund(kept, "0.01");
        fulfill(kept).expect(202);
        assertThat(toShip()).isEmpty();
        Audit.ofOwnOrders(system, List.of(kept, refunded));
    }

    @Test
    void a_paid_order_frees_its_credit_and_its_cancellation_frees_nothing_more() throws IOException {
        String first = confirmed("80.00");
        await().until(() -> available().equals("100.00"));
        String second = confirmed("80.00");

        shop.post("/orders/%s/cancel".formatted(first)).expect(202);

        Audit.ofOwnOrders(system, List.of(first, second));
        assertThat(available()).isEqualTo("100.00");
        assertThat(settled("100.01").get("reason").asText()).isEqualTo("INSUFFICIENT_CREDIT");
    }

    @Test
    void a_free_order_reaches_a_consumer_of_the_ordinary_events_and_can_be_shipped() throws Exception {
        var received = new ConcurrentHashMap<String, JsonNode>();
        try (var connection = system.broker().administrator().newConnection("warehouse");
                var channel = connection.createChannel()) {
            String queue = channel.queueDeclare().getQueue();
            channel.queueBind(queue, "order.events", "order.confirmed.v1");
            channel.queueBind(queue, "order.events", "order.cancelled.v1");
            channel.basicConsume(
                    queue,
                    true,
                    (tag, it) -> received.put(
                            it.getProperties().getType() + " "
                                    + it.getProperties().getCorrelationId(),
                            JSON.readTree(it.getBody())),
                    tag -> {});

            String order = confirmed("0.00");
            assertThat(toShip()).containsExactly(order);
            fulfill(order).expect(202);
            shop.post("/orders/%s/cancel".formatted(order)).expect(202);

            String confirmation = "order.confirmed.v1 " + order;
            String cancellation = "order.cancelled.v1 " + order;
            await().untilAsserted(() -> assertThat(received).containsKeys(confirmation, cancellation));
            assertThat(received.get(confirmation).findValuesAsText("sku")).containsExactly("book");
            assertThat(received.get(cancellation).get("reason").asText()).isEqualTo("BY_STAFF");
            Audit.ofOwnOrders(system, List.of(order));
            assertThat(shop.read("/payments?orderId=" + order).get("items")).isEmpty();
            shop.post("/users/%s/notes".formatted(user), Map.of("orderId", order, "text", "It was a sample."))
                    .expect(201);
        }
    }

    @Test
    void a_request_to_cancel_some_items_does_not_cancel_the_order() throws IOException {
        String order = confirmed("20.00");
        String cancel = "/orders/%s/cancel".formatted(order);

        shop.post(cancel, Map.of("items", List.of(Map.of("sku", "book")))).expect(400);

        assertThat(toShip()).containsExactly(order);
        assertThat(shop.post(cancel, Map.of()).expect(202).get("status").asText())
                .isEqualTo("CANCELLED");
        StockedShop.settled(shop, order);
    }

    private JsonNode settled(String price) throws IOException {
        var order = shop.post("/orders", Orders.order(user, "book", 1, price, "pm_card_visa"))
                .expect(202);
        return StockedShop.settled(shop, order.get("id").asText());
    }

    private String confirmed(String price) throws IOException {
        JsonNode order = settled(price);
        assertThat(order.get("status").asText()).as("%s", order).isEqualTo("CONFIRMED");
        return order.get("id").asText();
    }

    private void refund(String order, String euros) throws IOException {
        String payment =
                shop.read("/payments?orderId=" + order).at("/items/0/id").asText();
        shop.post(
                        "/payments/%s/refunds".formatted(payment),
                        Map.of("amount", Map.of("amount", euros, "currency", "EUR")),
                        Map.of("Idempotency-Key", euros))
                .expect(202);
    }

    private Edge.Answer fulfill(String order) throws IOException {
        return shop.post("/orders/%s/fulfill".formatted(order));
    }

    private List<String> toShip() {
        return shop.read("/orders?status=CONFIRMED&fulfilled=false&userId=" + user)
                .findValuesAsText("id");
    }

    private String available() {
        return shop.read("/users/" + user).at("/credit/available/amount").asText();
    }
}
