package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.edge.security.SigningSecret;
import dev.warren.edge.security.TokenSigner;
import dev.warren.local.internal.system.Secrets;
import dev.warren.local.stripe.StripeStandIn;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.SharedRig;
import dev.warren.system.rig.Site.Extras;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A customer asks a secured user-service for their erasure. The shop uses the fake Stripe server, which has disputes. */
@ExtendWith(SharedRig.class)
@Order(SharedRig.LAST_BUT_ONE)
@Tag("slow")
@NullMarked
class OwnErasureIT {

    private static final Map<String, String> ADDRESS =
            Map.of("name", "Ada", "line1", "1 Elm Street", "city", "Leeds", "country", "GB");

    private final String secret = Secrets.newPassword() + Secrets.newPassword();
    private final Rig system;
    private final Edge orders;
    private final Edge payments;
    private final String user;
    private final ServiceProcess secured;
    private final Edge customer;

    OwnErasureIT(Rig system) throws IOException {
        this.system = system;
        orders = system.edge("order-service");
        payments = system.edge("payment-service");
        user = system.edge("user-service")
                .post("/users", Map.of("name", "Ada", "email", "ada@example.com"))
                .expect(201)
                .get("id")
                .asText();
        secured = system.add("user-service");
        var tokens = new TokenSigner(new SigningSecret(secret), Clock.systemUTC());
        customer = secured.edge().with(tokens.customer(UUID.fromString(user), Duration.ofHours(1)));
    }

    @BeforeEach
    void secureUsersAndUseStripe() {
        secured.launch(
                new Extras(List.of(), Map.of("MICRONAUT_SECURITY_ENABLED", "true", "EDGE_SECURITY_SECRET", secret)));
        restartPayments(
                new Extras(List.of(), StripeStandIn.environment(system.stripe().uri())));
        secured.awaitReady();
    }

    @AfterEach
    void restoreTheShop() {
        system.remove(secured);
        restartPayments(Extras.NONE);
        system.awaitReady();
    }

    private void restartPayments(Extras extras) {
        ServiceProcess service = system.service("payment-service");
        service.stop();
        service.launch(extras);
        service.awaitReady();
    }

    @Test
    void a_customer_is_erased_only_when_no_order_refund_dispute_or_delivery_is_open() throws IOException {
        String unpaid = place("pm_card_threeDSecure2Required");
        awaitPayment(unpaid, "/action", "AUTHENTICATE");
        expectRefusal("These orders are not finished: " + unpaid);
        orders.post("/orders/%s/cancel".formatted(unpaid)).expect(202);
        StockedShop.settled(orders, unpaid);

        String refunded = place("pm_card_pendingRefund");
        StockedShop.settled(orders, refunded);
        String payment = awaitPayment(refunded, "/status", "CAPTURED").get("id").asText();
        payments.post("/payments/%s/refunds".formatted(payment), Map.of()).expect(202);
        JsonNode refund = awaitPayment(refunded, "/refunds/0/status", "PENDING").at("/refunds/0");
        expectRefusal("refund or dispute: " + refunded);
        system.stripe().books().decide(refund.get("reference").asText(), true);
        awaitPayment(refunded, "/refunds/0/status", "SUCCEEDED");
        // A refunded order cannot ship, so its address is no reason to refuse.
        orders.put("/orders/%s/address".formatted(refunded), ADDRESS).expect(202);

        String disputed = place("pm_card_createDispute", Map.of("deliveryAddress", ADDRESS));
        StockedShop.settled(orders, disputed);
        JsonNode dispute = awaitPayment(disputed, "/status", "DISPUTED").at("/disputes/0");
        expectRefusal("refund or dispute: " + disputed);
        orders.post("/orders/%s/fulfill".formatted(disputed)).expect(409);
        system.stripe().books().decide(dispute.get("reference").asText(), true);
        awaitPayment(disputed, "/status", "CAPTURED");
        expectRefusal("These orders are not finished: %s.".formatted(disputed));
        orders.post("/orders/%s/fulfill".formatted(disputed)).expect(202);

        customer.delete("/users/" + user).expect(202);
        customer.get("/users/" + user).expect(410);
    }

    private void expectRefusal(String cause) throws IOException {
        JsonNode problem = customer.delete("/users/" + user).expect(409);
        assertThat(problem.get("code").asText()).isEqualTo("OPEN_ORDERS");
        assertThat(problem.get("detail").asText()).contains(cause);
        customer.get("/users/" + user).expect(200);
    }

    private String place(String card) throws IOException {
        return place(card, Map.of("deliveryCountry", "GB"));
    }

    private String place(String card, Map<String, ?> delivery) throws IOException {
        var order = new HashMap<>(Orders.order(user, "book", 1, "20.00", card));
        order.putAll(delivery);
        return orders.post("/orders", order).expect(202).get("id").asText();
    }

    private JsonNode awaitPayment(String order, String field, String value) {
        return await().until(
                        () -> payments.read("/payments?orderId=" + order).at("/items/0"),
                        it -> it.at(field).asText().equals(value));
    }
}
