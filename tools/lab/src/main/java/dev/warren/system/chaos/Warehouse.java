package dev.warren.system.chaos;

import static dev.warren.system.load.Orders.euros;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.system.check.Amount;
import dev.warren.system.check.Call;
import dev.warren.system.check.ClientHistory;
import dev.warren.system.http.Edge;
import dev.warren.system.http.Edge.Answer;
import dev.warren.system.load.Orders;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Careless staff during a chaos run. They try to ship confirmed orders, whole or in parts, including those that are
 * disputed and those that they have just refunded in full. They take returns, give samples away as free orders, and
 * place orders that come by phone. Thread-safe.
 */
final class Warehouse {

    private static final Logger log = LoggerFactory.getLogger(Warehouse.class);
    private static final String CLIENT = "warehouse";
    private static final int EVERY_NTH_ORDER = 2;
    private static final int EVERY_NTH_GOES_IN_PARTS = 6;
    private static final int EVERY_NTH_IS_REFUNDED = 8;
    private static final int EVERY_NTH_TURN_HAS_A_SAMPLE = 5;

    /** Longer than clocks may be apart, so that the checker can tell that the refund came first. */
    private static final Duration PACKING = Duration.ofSeconds(2);

    private record Parcel(UUID order, Instant due, boolean inParts) {}

    private interface Exchange {
        Answer send() throws IOException;
    }

    private final Edge orders;
    private final Edge payments;
    private final ClientHistory history;
    private final List<String> users;
    private final Set<UUID> seen = new HashSet<>();
    private final Queue<Parcel> parcels = new ArrayDeque<>();
    private int turns;
    private int samples;
    private int held;
    private boolean isOver;

    /** @param users the first of them gets the samples and the phone orders */
    Warehouse(Edge orders, Edge payments, ClientHistory history, List<String> users) {
        this.orders = orders;
        this.payments = payments;
        this.history = history;
        this.users = users;
    }

    /** Takes one turn. A fault ends it, and the next turn continues with the remaining parcels. */
    synchronized void act() {
        if (isOver) {
            return;
        }
        try {
            while (!parcels.isEmpty() && parcels.element().due().isBefore(Instant.now())) {
                ship(parcels.element());
                parcels.remove();
            }
            for (JsonNode order :
                    orders.get("/orders?status=CONFIRMED&limit=10").body().path("items")) {
                pack(order);
            }
            if (turns++ % EVERY_NTH_TURN_HAS_A_SAMPLE == 0) {
                giveSample();
                takePhoneOrder();
            }
        } catch (IOException e) {
            log.debug("The warehouse got no response: {}", e.getMessage());
        }
    }

    private void pack(JsonNode order) throws IOException {
        UUID id = UUID.fromString(order.get("id").asText());
        if (!seen.add(id)) {
            return;
        }
        if (seen.size() % EVERY_NTH_IS_REFUNDED == 0) {
            for (JsonNode payment :
                    payments.get("/payments?orderId=" + id).body().path("items")) {
                payments.post("/payments/" + payment.get("id").asText() + "/refunds", Map.of());
            }
        }
        if (seen.size() % EVERY_NTH_ORDER == 0 || order.has("shippingHold")) {
            parcels.add(new Parcel(id, Instant.now().plus(PACKING), seen.size() % EVERY_NTH_GOES_IN_PARTS == 0));
        }
    }

    /** After a fault, all steps are repeated with the same keys. A step that the order has no units for is refused. */
    private void ship(Parcel parcel) throws IOException {
        UUID order = parcel.order();
        if (!parcel.inParts()) {
            post(new Call.Fulfill(order), "/orders/" + order + "/fulfill", Map.of());
            return;
        }
        amend(new Call.Ship(order, "part"), Map.of("trackingNumber", "1", "items", oneUnitOf(1)));
        put(order, "shipments/1", Map.of("carrier", "DHL", "trackingNumber", "2"));
        takeBack(order, "broken", Map.of("items", oneUnitOf(1), "shipped", true, "restock", false));
        takeBack(order, "sold-out", Map.of("items", oneUnitOf(2), "shipped", false, "restock", true));
        amend(new Call.Ship(order, "rest"), Map.of("trackingNumber", "3"));
        // A client that has missed the response repeats a return.
        takeBack(order, "broken", Map.of("items", oneUnitOf(1), "shipped", true, "restock", false));
    }

    private static List<Map<String, Integer>> oneUnitOf(int line) {
        return List.of(Map.of("line", line, "quantity", 1));
    }

    private void amend(Call.Ship request, Map<String, Object> fields) throws IOException {
        amend(request, request.orderId(), "fulfill", request.key(), fields);
    }

    /** If money has gone back without naming units, they take it as paid for these. */
    private void takeBack(UUID order, String key, Map<String, Object> fields) throws IOException {
        Answer plain = amend(new Call.Return(order, key, false), order, "returns", key, fields);
        if (plain.body().path("code").asText().equals("REFUND_REQUIRED")) {
            var body = new HashMap<>(fields);
            body.put("refund", euros("0.00"));
            amend(new Call.Return(order, key, true), order, "returns", key, body);
        }
    }

    private Answer amend(Call.Request request, UUID order, String route, String key, Map<String, Object> fields)
            throws IOException {
        JsonNode version = orders.get("/orders/" + order).body().path("version");
        if (!version.isNumber()) {
            throw new IOException("Order " + order + " could not be read");
        }
        var body = new HashMap<>(fields);
        body.put("expectedVersion", version.asLong());
        return record(
                request, () -> orders.post("/orders/" + order + "/" + route, body, Map.of("Idempotency-Key", key)));
    }

    /** Unlike the customers' orders, it has a language, an address, and both included and added tax. */
    private void takePhoneOrder() throws IOException {
        var body = Map.of(
                "userId", users.getFirst(),
                "paymentMethod", "pm_card_visa",
                "locale", "de-DE",
                "deliveryAddress", address("Hauptstraße 1"),
                "items",
                        List.of(
                                Map.of("sku", "tea", "quantity", 3, "unitPrice", euros("4.00"), "taxRate", "0.07"),
                                Map.of("sku", "mug", "quantity", 2, "unitPrice", euros("9.00"))),
                "charges",
                        List.of(
                                Map.of("kind", "SHIPPING", "amount", euros("4.90"), "taxRate", "0.19"),
                                Map.of("kind", "TAX", "amount", euros("1.53"), "covers", List.of(2))),
                "discounts", List.of(Map.of("amount", euros("1.00"))));
        var place = new Call.Place(UUID.fromString(users.getFirst()), null, new Amount(3543, "EUR"));
        Answer answer = post(place, "/orders", body);
        if (answer.status() == 202) {
            UUID order = UUID.fromString(answer.body().get("id").asText());
            seen.add(order);
            parcels.add(new Parcel(order, Instant.now().plus(PACKING), true));
            put(order, "address", address("Hauptstraße 2"));
        }
    }

    private static Map<String, String> address(String street) {
        return Map.of("name", "Erika Muster", "line1", street, "postalCode", "50667", "city", "Köln", "country", "DE");
    }

    /** Every second sample is cancelled again. */
    private void giveSample() throws IOException {
        Answer answer = post(
                new Call.Place(UUID.fromString(users.getFirst()), null, new Amount(0, "EUR")),
                "/orders",
                Orders.order(users.getFirst(), "sample", 1, "0.00", "pm_card_visa"));
        if (answer.status() == 202 && samples++ % 2 == 0) {
            UUID order = UUID.fromString(answer.body().get("id").asText());
            post(new Call.Cancel(order), "/orders/" + order + "/cancel", Map.of());
        }
    }

    private Answer post(Call.Request request, String path, Object body) throws IOException {
        return record(request, () -> orders.post(path, body));
    }

    private void put(UUID order, String route, Object body) throws IOException {
        record(new Call.Correct(order), () -> orders.put("/orders/" + order + "/" + route, body));
    }

    /** @throws IOException if the outcome is unknown */
    private Answer record(Call.Request request, Exchange exchange) throws IOException {
        long call = history.invoke(CLIENT, request);
        Answer answer = exchange.send();
        if (answer.status() >= 500) {
            throw new IOException("HTTP status " + answer.status() + " for " + request);
        }
        if (answer.body().path("code").asText().equals("SHIPPING_HOLD")) {
            held++;
        }
        if (answer.status() >= 300) {
            history.fail(call, answer.status());
        } else {
            JsonNode order = answer.body();
            history.ok(
                    call,
                    UUID.fromString(order.get("id").asText()),
                    order.get("status").asText(),
                    order.get("settled").asBoolean());
        }
        return answer;
    }

    /** Stops acting, and blocks until the current turn has ended. */
    synchronized void finish() {
        isOver = true;
    }

    /** Returns how many fulfillments order-service has refused because the money had gone back or was disputed. */
    synchronized int held() {
        return held;
    }
}
