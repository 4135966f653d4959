package dev.warren.system.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.system.check.Amount;
import dev.warren.system.check.Call;
import dev.warren.system.check.ClientHistory;
import dev.warren.system.load.Edge;
import dev.warren.system.load.Edge.Answer;
import dev.warren.system.load.Orders;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Careless staff during a chaos run. They try to fulfill confirmed orders, including those that are disputed and those
 * that they have just refunded in full. They also give samples away as free orders. Thread-safe.
 */
final class Warehouse {

    private static final Logger log = LoggerFactory.getLogger(Warehouse.class);
    private static final String CLIENT = "warehouse";
    private static final int EVERY_NTH_ORDER = 2;
    private static final int EVERY_NTH_IS_REFUNDED = 8;
    private static final int EVERY_NTH_TURN_HAS_A_SAMPLE = 5;

    /** Longer than clocks may be apart, so that the checker can tell that the refund came first. */
    private static final Duration PACKING = Duration.ofSeconds(2);

    private record Parcel(UUID order, Instant due) {}

    private final Edge orders;
    private final Edge payments;
    private final ClientHistory history;
    private final String sampleUser;
    private final Set<UUID> seen = new HashSet<>();
    private final Queue<Parcel> parcels = new ArrayDeque<>();
    private int turns;
    private int samples;
    private int held;
    private boolean isOver;

    Warehouse(Edge orders, Edge payments, ClientHistory history, String sampleUser) {
        this.orders = orders;
        this.payments = payments;
        this.history = history;
        this.sampleUser = sampleUser;
    }

    /** Takes one turn. A fault ends it, and the next turn continues with the remaining parcels. */
    synchronized void act() {
        if (isOver) {
            return;
        }
        try {
            while (!parcels.isEmpty() && parcels.element().due().isBefore(Instant.now())) {
                ship(parcels.element().order());
                parcels.remove();
            }
            for (JsonNode order :
                    orders.get("/orders?status=CONFIRMED&limit=10").body().path("items")) {
                pack(order);
            }
            if (turns++ % EVERY_NTH_TURN_HAS_A_SAMPLE == 0) {
                giveSample();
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
            parcels.add(new Parcel(id, Instant.now().plus(PACKING)));
        }
    }

    private void ship(UUID order) throws IOException {
        Answer answer = post(new Call.Fulfill(order), "/orders/" + order + "/fulfill", Map.of());
        if (answer.body().path("code").asText().equals("SHIPPING_HOLD")) {
            held++;
        }
    }

    /** Every second sample is cancelled again. */
    private void giveSample() throws IOException {
        Answer answer = post(
                new Call.Place(UUID.fromString(sampleUser), null, new Amount(0, "EUR")),
                "/orders",
                Orders.order(sampleUser, "sample", 1, "0.00", "pm_card_visa"));
        if (answer.status() == 202 && samples++ % 2 == 0) {
            UUID order = UUID.fromString(answer.body().get("id").asText());
            post(new Call.Cancel(order), "/orders/" + order + "/cancel", Map.of());
        }
    }

    /** @throws IOException if the outcome is unknown */
    private Answer post(Call.Request request, String path, Object body) throws IOException {
        long call = history.invoke(CLIENT, request);
        Answer answer = orders.post(path, body);
        if (answer.status() >= 500) {
            throw new IOException("HTTP status " + answer.status() + " for " + path);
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
