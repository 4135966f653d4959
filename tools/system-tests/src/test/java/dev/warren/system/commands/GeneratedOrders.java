package dev.warren.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.rabbitmq.client.Channel;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Orders;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/** Places orders and applies random actions to them, while the services that they wait for are paused in turn. */
final class GeneratedOrders {

    enum Action {
        RESEND_REQUEST,
        FULFILL,
        REFUND,
        RESEND_EMAIL,
        ERASE_USER,
        CANCEL
    }

    private record Placed(String id, String user) {}

    private record Kind(String price, String method) {}

    private static final List<Kind> KINDS = List.of(
            new Kind("12.50", "pm_card_visa"),
            new Kind("0.00", "pm_card_visa"),
            new Kind("40.00", "pm_card_visa"),
            new Kind("7.00", "pm_card_declined"),
            new Kind("99.00", "pm_card_visa"),
            new Kind("5000.00", "pm_card_visa"));

    private final Edge shop;
    private final Channel broker;
    private final Random random;
    private final List<Placed> orders = new ArrayList<>();
    private final Set<Action> accepted = new TreeSet<>();

    GeneratedOrders(Edge shop, Channel broker, Random random) {
        this.shop = shop;
        this.broker = broker;
        this.random = random;
    }

    /** Returns the ids of the orders, once all are settled. */
    List<String> generate(int count) throws IOException {
        var users = new ArrayList<String>();
        for (int i = 0; i < count; i++) {
            users.add(register());
        }
        paused("payment-service", () -> {
            paused("user-service", () -> {
                for (int i = 0; i < count; i++) {
                    place(users.get(i), KINDS.get(i % KINDS.size()));
                }
                actWhileWaiting();
            });
            // The replies of user-service are now under way, so that some commands overtake them.
            actWhileWaiting();
        });
        awaitSettled();
        for (Action action : Action.values()) {
            applyToSome(action, 2);
        }
        applyToSome(Action.RESEND_REQUEST, 2);
        cancelDuringAFullRefund();
        awaitSettled();
        return orders.stream().map(Placed::id).toList();
    }

    /** Returns the actions that the shop accepted for at least one order. */
    Set<Action> accepted() {
        return accepted;
    }

    /** The provider's outage keeps the refund pending while the order is cancelled. */
    private void cancelDuringAFullRefund() throws IOException {
        Placed order = place(register(), KINDS.getFirst());
        awaitSettled();
        shop.put("/simulated-provider", Map.of("outage", true)).expect(200);
        try {
            assertThat(postToFirst("/payments", order, "refunds", Map.of())).isTrue();
            assertThat(apply(Action.CANCEL, order)).isTrue();
        } finally {
            shop.put("/simulated-provider", Map.of()).expect(200);
        }
    }

    private String register() throws IOException {
        return shop.post("/users", Orders.user("Ada", "ada@example.org", "1000.00"))
                .expect(201)
                .get("id")
                .asText();
    }

    private Placed place(String user, Kind kind) throws IOException {
        var body = Orders.order(user, "book", 1, kind.price(), kind.method());
        var order = new Placed(shop.post("/orders", body).expect(202).get("id").asText(), user);
        orders.add(order);
        return order;
    }

    private void actWhileWaiting() throws IOException {
        applyToSome(Action.RESEND_REQUEST, 3);
        applyToSome(Action.CANCEL, 8);
        applyToSome(Action.RESEND_REQUEST, 3);
    }

    /** Applies the action to one order in {@code oneIn}, and to further ones until the shop has ever accepted it. */
    private void applyToSome(Action action, int oneIn) throws IOException {
        Collections.shuffle(orders, random);
        for (int i = 0; i < orders.size() && (i < orders.size() / oneIn || !accepted.contains(action)); i++) {
            if (apply(action, orders.get(i))) {
                accepted.add(action);
            }
        }
    }

    private boolean apply(Action action, Placed order) throws IOException {
        String path = "/orders/" + order.id();
        return switch (action) {
            case RESEND_REQUEST -> isAccepted(shop.post(path + "/resend"));
            case FULFILL -> isAccepted(shop.post(path + "/fulfill"));
            case CANCEL -> isAccepted(shop.post(path + "/cancel", Map.of("refundShipped", true)));
            case ERASE_USER -> isAccepted(shop.delete("/users/" + order.user()));
            case RESEND_EMAIL -> postToFirst("/notifications", order, "resend", Map.of());
            case REFUND ->
                postToFirst(
                        "/payments", order, "refunds", Map.of("amount", Map.of("amount", "2.50", "currency", "EUR")));
        };
    }

    private boolean postToFirst(String collection, Placed order, String action, Object body) throws IOException {
        JsonNode items = shop.read(collection + "?orderId=" + order.id()).get("items");
        var key = Map.of("Idempotency-Key", UUID.randomUUID().toString());
        return !items.isEmpty()
                && isAccepted(shop.post(
                        "%s/%s/%s".formatted(collection, items.get(0).get("id").asText(), action), body, key));
    }

    /** The shop refuses an action that does not fit the order's state. */
    private static boolean isAccepted(Edge.Answer answer) {
        if (answer.status() != 409) {
            answer.expect(202);
        }
        return answer.status() == 202;
    }

    private void awaitSettled() {
        for (Placed order : orders) {
            await().until(() ->
                    shop.read("/orders/" + order.id()).get("settled").asBoolean());
        }
    }

    private interface Steps {
        void run() throws IOException;
    }

    private void paused(String service, Steps steps) throws IOException {
        String handlers = "/services/%s/page/api/console/handlers/".formatted(service);
        var everywhere = Map.of("name", service, "scope", "service");
        shop.post(handlers + "pause", everywhere).expect(200);
        try {
            // A service stops consuming shortly after it is paused.
            await().until(() -> broker.consumerCount(service + ".events") == 0);
            steps.run();
        } finally {
            shop.post(handlers + "resume", everywhere).expect(200);
        }
    }
}
