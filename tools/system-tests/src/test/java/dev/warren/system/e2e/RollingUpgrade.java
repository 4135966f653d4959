package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Load;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * An older version of the system gives way to this one: {@code ./warren test --upgrade-from v0.1.0}. By its name it is left out wherever
 * tests are not named one by one.
 */
class RollingUpgrade {

    private static final Site NEWER = Site.ofTest("upgrade");
    private static final Site OLDER = new Site(
            Path.of(System.getProperty("warren.older")), NEWER.folder(), NEWER.programs(), NEWER.environment());

    @Test
    void instance_by_instance_under_load_and_nothing_is_lost() throws Exception {
        try (Rig rig = Rig.at(OLDER).start()) {
            var load = new Load(rig.edge("order-service"));
            var accepted = new ArrayList<String>();
            accepted.addAll(
                    replace(rig, load, "notification-service", "user-service", "payment-service", "order-service"));
            accepted.addAll(replace(rig, load, "order-service", "notification-service"));
            Audit.of(rig, accepted);
        }
    }

    /** Kubernetes replaces all services at once, so order-service can be the first. */
    @Test
    void in_the_opposite_order_everything_catches_up_and_earlier_refunds_and_disputes_hold_shipping() throws Exception {
        try (Rig rig = Rig.at(OLDER.withStripe(true)).start()) {
            Edge old = rig.edge("order-service");
            String user = new Load(old).users().getFirst();
            String refunded = confirmed(old, user, "10.00", "pm_card_visa");
            String disputed = confirmed(old, user, "10.00", "pm_card_createDispute");
            String cancelled = confirmed(old, user, "10.00", "pm_card_visa");
            String shipped = confirmed(old, user, "10.00", "pm_card_visa");
            refund(old, refunded, "10.00");
            refund(old, shipped, "4.00");
            awaitPayment(old, refunded, "REFUNDED");
            awaitPayment(old, disputed, "DISPUTED");
            JsonNode confirmedAt = old.read("/orders/" + shipped).get("updatedAt");

            replace(rig, "order-service");
            Edge shop = rig.edge("order-service");
            shop.post("/orders/" + refunded + "/fulfill").expect(409);
            shop.post("/orders/" + cancelled + "/cancel").expect(202);
            String free = confirmed(shop, user, "0.00", "pm_card_visa");
            await().until(() -> isSettled(shop, cancelled)
                    || !parked(rig, "payment-service").isEmpty());
            List.of("payment-service", "user-service", "notification-service").forEach(it -> replace(rig, it));

            await().until(() -> isSettled(shop, cancelled));
            awaitPayment(shop, cancelled, "REFUNDED");
            await().until(() ->
                    !shop.read("/notifications?orderId=" + free).get("items").isEmpty());
            await().untilAsserted(() -> assertThat(rig.names())
                    .allSatisfy(it -> assertThat(parked(rig, it)).isEmpty()));
            assertThat(shop.read("/users/" + user).at("/credit/reserved/amount").asText())
                    .isEqualTo("0.00");
            assertThat(refund(shop, shipped, "4.00").get("refunds")).hasSize(1);
            assertThat(shop.read("/orders/" + shipped).get("confirmedAt")).isEqualTo(confirmedAt);
            assertThat(shop.read("/orders?status=CONFIRMED&fulfilled=false").findValuesAsText("id"))
                    .containsExactlyInAnyOrder(shipped, free);
            shop.post("/orders/" + refunded + "/fulfill").expect(409);
            shop.post("/orders/" + disputed + "/fulfill").expect(409);
            shop.post("/orders/" + shipped + "/fulfill").expect(202);
        }
    }

    private static String confirmed(Edge shop, String user, String price, String method) throws IOException {
        String id = shop.post("/orders", Orders.order(user, "book", 1, price, method))
                .expect(202)
                .get("id")
                .asText();
        await().until(() -> shop.read("/orders/" + id).get("status").asText().equals("CONFIRMED"));
        return id;
    }

    /** A second call for the same order repeats the request. */
    private static JsonNode refund(Edge shop, String order, String euros) throws IOException {
        return shop.post(
                        "/payments/" + paymentOf(shop, order).get("id").asText() + "/refunds",
                        Map.of("amount", Map.of("amount", euros, "currency", "EUR")),
                        Map.of("Idempotency-Key", order))
                .expect(202);
    }

    private static JsonNode paymentOf(Edge shop, String order) {
        return shop.read("/payments?orderId=" + order).at("/items/0");
    }

    private static void awaitPayment(Edge shop, String order, String status) {
        await().until(() -> paymentOf(shop, order).path("status").asText(), status::equals);
    }

    private static boolean isSettled(Edge shop, String order) {
        return shop.read("/orders/" + order).get("settled").asBoolean();
    }

    private static JsonNode parked(Rig rig, String service) {
        return rig.edge(service).read("/dead-letters?status=PARKED").get("items");
    }

    /** Returns the orders that were placed meanwhile, at the edge of a service that stays. */
    private static List<String> replace(Rig rig, Load load, String door, String... services) throws Exception {
        var placing = load.through(rig.edge(door)).stream(8, Duration.ZERO);
        for (String service : services) {
            replace(rig, service);
        }
        return placing.stop();
    }

    private static void replace(Rig rig, String service) {
        ServiceProcess older = rig.service(service);
        rig.add(service, NEWER.project()).launch();
        rig.awaitReady();
        rig.remove(older);
        rig.awaitReady();
    }
}
