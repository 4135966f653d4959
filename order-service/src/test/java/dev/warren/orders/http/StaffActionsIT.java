package dev.warren.orders.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.warren.events.OrderId;
import dev.warren.events.PaymentEvent.PaymentCaptured;
import dev.warren.events.PaymentId;
import dev.warren.events.UserEvent.CreditReserved;
import dev.warren.events.UserId;
import dev.warren.local.TestClient.Answer;
import dev.warren.local.TestTokens;
import dev.warren.local.internal.service.RunningService;
import dev.warren.orders.RunningOrderService;
import dev.warren.orders.shipping.FakeInstances;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.joda.money.Money;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** Who may override a price in a secured shop with a price list, and what the log says about staff. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Isolated("it listens to a logger of the whole JVM")
@Tag("slow")
class StaffActionsIT {

    private static final Logger LOGGER = (Logger) LoggerFactory.getLogger("dev.warren.orders");
    private static final String BACKEND = TestTokens.operator("backend");
    private static final String CUSTOMER = TestTokens.customer(Bodies.USER);
    private static final String LISTED = "{\"sku\":\"TEA\",\"quantity\":1}";
    private static final String COUPON = overridden(Bodies.item("TEA", "2", "9.00", "EUR"), true);

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            log.add(event.getFormattedMessage());
        }
    };

    @AutoClose
    private RunningOrderService service;

    @BeforeAll
    void start() {
        appender.start();
        LOGGER.addAppender(appender);
        LOGGER.setLevel(Level.INFO);
        var settings = new HashMap<String, Object>(RunningService.SECURED);
        settings.put("orders.price-overrides", "true");
        settings.put(FakeInstances.SETTING, "true");
        service = RunningOrderService.start(settings);

        String prices = "{\"prices\":[{\"sku\":\"TEA\",\"price\":{\"amount\":\"12.50\",\"currency\":\"EUR\"}}]}";
        assertThat(post("/prices", prices, BACKEND).status()).isEqualTo(204);
    }

    @AfterAll
    void stopListening() {
        LOGGER.setLevel(null);
        LOGGER.detachAppender(appender);
    }

    @Test
    void an_operator_overrides_single_items_and_is_logged() {
        String shipping = overridden(Bodies.item("SHIPPING", "1", "4.90", "EUR"), true);

        Answer placed = place(String.join(",", LISTED, COUPON, shipping), BACKEND);

        assertThat(placed.json(202).at("/total/amount").asText()).isEqualTo("35.40");
        assertThat(placed.text()).doesNotContain("backend");
        assertThat(actionsFor(placed.id()))
                .containsExactly("backend: the price EUR 9.00 of items[1]", "backend: the price EUR 4.90 of items[2]");
        assertThat(service.client()
                        .get("/orders/" + placed.id() + "/events", "Authorization", "Bearer " + BACKEND)
                        .json(200)
                        .findValuesAsText("author"))
                .containsExactly("backend");
    }

    @Test
    void the_list_binds_the_other_items_of_an_operator() {
        String cheap = Bodies.item("TEA", "1", "1.00", "EUR");

        place(COUPON + "," + cheap, BACKEND).problem(409, "PRICE_CHANGED");
        place(overridden(cheap, false), BACKEND).problem(409, "PRICE_CHANGED");
        place(overridden(LISTED, true), BACKEND).problem(400, "MISSING_FIELD");
        place(COUPON.replace("9.00", "-1.00"), BACKEND).problem(400, "INVALID_VALUE");
    }

    @Test
    void no_other_role_overrides_a_price() {
        for (String token : List.of(CUSTOMER, TestTokens.support(), TestTokens.listener(), TestTokens.registrant())) {
            place(COUPON, token).problem(403, "FORBIDDEN");
        }
        service.post("/orders", Bodies.order(COUPON)).problem(401, "TOKEN_MISSING");
    }

    @Test
    void an_unsecured_shop_refuses_an_override() {
        try (var unsecured = RunningOrderService.start(Map.of("orders.price-overrides", "true"))) {
            unsecured.post("/orders", Bodies.order(COUPON)).problem(403, "FORBIDDEN");
        }
    }

    @Test
    void a_fulfillment_and_a_cancellation_are_logged_only_if_they_are_accepted() throws Exception {
        String id = place(LISTED, CUSTOMER).id();
        String path = "/orders/" + id;
        post(path + "/fulfill", "", TestTokens.operator("too early")).problem(409, "CONFLICT");
        pay(id);

        try (var payments = service.nothingIsHeld()) {
            await().until(() -> post(path + "/fulfill", "", BACKEND).status() == 202);
        }
        post(path + "/cancel", "{\"refundShipped\":true}", TestTokens.operator("night shift"))
                .json(202);

        assertThat(actionsFor(id)).containsExactly("backend: a fulfillment", "night shift: a cancellation");
    }

    @Test
    void a_shipment_its_correction_and_a_return_are_logged_once() throws Exception {
        String id = place(LISTED, CUSTOMER).id();
        String path = "/orders/" + id;
        String unit = "{\"items\":[{\"line\":1,\"quantity\":1}],\"restock\":true,\"expectedVersion\":6}";
        String[] headers = {"Authorization", "Bearer " + BACKEND, "Idempotency-Key", "a"};
        pay(id);

        try (var payments = service.nothingIsHeld()) {
            await().until(() ->
                    post(path + "/fulfill", "{\"carrier\":\"UPS\"}", BACKEND).status() == 202);
            for (int i = 0; i < 2; i++) {
                service.client()
                        .send("PUT", path + "/shipments/1", "{\"carrier\":\"GLS\"}", headers)
                        .json(202);
                assertThat(service.post(path + "/returns", unit, headers)
                                .json(202)
                                .findValuesAsText("requestedBy"))
                        .containsExactly("backend");
            }
        }

        assertThat(actionsFor(id))
                .containsExactly("backend: a shipment", "backend: a correction of shipment 1", "backend: a return");
    }

    @Test
    void the_cancellation_of_a_customer_is_not_attributed_to_staff() {
        String id = place(LISTED, CUSTOMER).id();

        post("/orders/" + id + "/cancel", "", CUSTOMER).json(202);
        post("/orders/" + id + "/cancel", "", TestTokens.support()).json(202);

        assertThat(actionsFor(id)).isEmpty();
    }

    private void pay(String id) {
        var order = new OrderId(UUID.fromString(id));
        var user = new UserId(UUID.fromString(Bodies.USER));
        Money total = Money.parse("EUR 12.50");
        service.publish(new CreditReserved(order, user, total));
        service.publish(new PaymentCaptured(new PaymentId(UUID.randomUUID()), order, user, total, "capture-1"));
    }

    private List<String> actionsFor(String order) {
        return log.stream()
                .filter(it -> it.startsWith("Staff action by ") && it.endsWith(" for order " + order))
                .map(it -> it.replace("Staff action by ", "").replace(" for order " + order, ""))
                .toList();
    }

    static String overridden(String item, boolean value) {
        return "{\"overridePrice\":" + value + "," + item.substring(1);
    }

    private Answer place(String items, String token) {
        return post("/orders", Bodies.order(items), token);
    }

    private Answer post(String path, String body, String token) {
        return service.post(path, body, "Authorization", "Bearer " + token);
    }
}
