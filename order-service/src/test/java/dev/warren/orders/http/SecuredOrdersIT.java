package dev.warren.orders.http;

import static dev.warren.orders.Fixtures.TOTAL;
import static dev.warren.orders.Fixtures.USER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.events.Catalogue;
import dev.warren.events.EventContract;
import dev.warren.events.OrderId;
import dev.warren.events.PaymentEvent.PaymentCaptured;
import dev.warren.events.PaymentHolds;
import dev.warren.events.PaymentId;
import dev.warren.events.UserEvent;
import dev.warren.events.UserEvent.CreditReserved;
import dev.warren.events.UserId;
import dev.warren.events.UserLookup;
import dev.warren.local.TestClient.Answer;
import dev.warren.local.TestTokens;
import dev.warren.local.internal.service.RunningService;
import dev.warren.messaging.requests.Requests;
import dev.warren.orders.RunningOrderService;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What keeps a secured shop without a price list from losing money. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class SecuredOrdersIT {

    private static final String OPERATOR = TestTokens.operator("olga");
    private static final String CUSTOMER = TestTokens.customer(Bodies.USER);
    private static final String WITH_TAX = Bodies.anOrder().replace("{\"sku\"", "{\"taxRate\":\"0.07\",\"sku\"");

    @AutoClose
    private final RunningOrderService shop = RunningOrderService.start(0, Map.of());

    private final RunningService service = shop.startService(settings());

    private static Map<String, String> settings() {
        var settings = new HashMap<>(RunningService.SECURED);
        settings.put("orders.cancellation-window", "30m");
        settings.put("payments.provider", "");
        return settings;
    }

    @Test
    void only_an_operator_names_prices_and_tax_rates() {
        post("/orders", Bodies.anOrder(), CUSTOMER).problem(409, "NO_PRICE");
        post("/orders", Bodies.order(Bodies.item("TEA", "1", "0", "EUR")), CUSTOMER)
                .problem(409, "NO_PRICE");
        assertThat(post("/orders", WITH_TAX, CUSTOMER)
                        .problem(403, "FORBIDDEN")
                        .get("field")
                        .asText())
                .isEqualTo("items[0].taxRate");
        post("/orders", WITH_TAX, OPERATOR).json(202);
    }

    @Test
    void only_an_operator_adds_names_charges_and_discounts() {
        String euro = "\"amount\":{\"amount\":\"1.00\",\"currency\":\"EUR\"}";
        Map.of(
                        "items[0].name", Bodies.anOrder().replace("{\"sku\"", "{\"name\":\"Tea\",\"sku\""),
                        "charges", Bodies.with(Bodies.anOrder(), "\"charges\":[{\"kind\":\"FEE\"," + euro + "}]"),
                        "discounts", Bodies.with(Bodies.anOrder(), "\"discounts\":[{" + euro + "}]"))
                .forEach((field, order) -> {
                    JsonNode problem = post("/orders", order, CUSTOMER).problem(403, "FORBIDDEN");
                    assertThat(problem.get("field").asText()).isEqualTo(field);
                    post("/orders", order, OPERATOR).json(202);
                });
    }

    @Test
    void only_the_backend_places_orders_by_default_and_a_new_shop_with_orders_starts_without_the_setting() {
        post("/orders", Bodies.anOrder(), OPERATOR).json(202);
        var properties = shop.properties();
        properties.remove("orders.backend-only");
        try (var strict = RunningService.start(properties, settings())) {
            Answer refused = strict.client().post("/orders", Bodies.anOrder(), "Authorization", "Bearer " + CUSTOMER);

            assertThat(refused.problem(403, "FORBIDDEN").get("detail").asText()).contains("ORDERS_BACKEND_ONLY=false");
            strict.client()
                    .post("/orders", Bodies.anOrder(), "Authorization", "Bearer " + OPERATOR)
                    .json(202);
        }
    }

    @Test
    void an_overridden_price_keeps_the_name_and_rate_of_the_list() {
        var settings = settings();
        settings.put("orders.price-overrides", "true");
        String[] operator = {"Authorization", "Bearer " + OPERATOR};
        try (var listed = RunningOrderService.start(settings)) {
            listed.post("/prices", """
                    {"prices": [{"sku": "TEAPOT", "price": {"amount": "30.00", "currency": "EUR"},
                                 "name": "Teapot", "taxRate": "0.19"}]}""", operator);

            String overridden = Bodies.anOrder().replace("{\"sku\"", "{\"overridePrice\":true,\"sku\"");
            JsonNode order = listed.post("/orders", overridden, operator).json(202);

            assertThat(order.at("/total/amount").asText()).isEqualTo("64.40");
            assertThat(order.findValuesAsText("name")).containsExactly("Teapot");
            assertThat(order.findValuesAsText("taxRate")).containsExactly("0", "0.19");
        }
    }

    @Test
    void a_customer_can_repeat_an_order_that_was_accepted_with_its_own_prices() {
        String[] operator = {"Authorization", "Bearer " + OPERATOR, "Idempotency-Key", "earlier"};
        String[] customer = {"Authorization", "Bearer " + CUSTOMER, "Idempotency-Key", "earlier"};
        JsonNode first = service.client().post("/orders", WITH_TAX, operator).json(202);

        assertThat(service.client().post("/orders", WITH_TAX, customer).json(202))
                .isEqualTo(first);
        service.client()
                .post("/orders", WITH_TAX.replace("12.50", "0.01"), customer)
                .problem(422, "IDEMPOTENCY_KEY_REUSED");
    }

    @Test
    void a_customer_cancels_only_until_the_time_that_the_order_shows() {
        String recent = confirmed(USER);
        String old = confirmed(USER);
        shop.run(
                "update orders set confirmed_at = confirmed_at - interval '31 minutes' where id = '%s'".formatted(old));

        JsonNode order = get("/orders/" + recent, CUSTOMER).json(200);
        assertThat(Instant.parse(order.get("confirmedAt").asText()).plus(Duration.ofMinutes(30)))
                .isEqualTo(order.get("cancellableUntil").asText());
        post("/orders/" + recent + "/cancel", "", CUSTOMER).json(202);
        post("/orders/" + old + "/cancel", "", CUSTOMER).problem(409, "CONFLICT");
    }

    @Test
    void only_staff_see_who_cancelled() {
        String path = "/orders/" + post("/orders", Bodies.anOrder(), OPERATOR).id();
        post(path + "/cancel", "", OPERATOR).json(202);

        assertThat(get(path, TestTokens.support()).text()).contains("\"cancelledBy\":\"olga\"");
        for (String token : List.of(CUSTOMER, TestTokens.reader())) {
            assertThat(get(path, token).text()).contains("BY_STAFF").doesNotContain("olga");
            assertThat(get("/orders", token).text()).doesNotContain("olga");
        }
        assertThat(post(path + "/cancel", "", CUSTOMER).text()).doesNotContain("olga");
    }

    @Test
    void a_held_order_is_neither_listed_to_ship_nor_fulfilled_until_its_hold_ends() throws Exception {
        var user = new UserId(UUID.randomUUID());
        List<String> ids = Stream.generate(() -> confirmed(user)).limit(5).toList();
        String toShip = "/orders?status=CONFIRMED&fulfilled=false&limit=1&userId=" + user;
        var held = new PaymentHolds.Found(
                Stream.of(2, 4).map(i -> UUID.fromString(ids.get(i))).toList(), List.of(UUID.fromString(ids.get(3))));
        String etag;
        try (var payments = shop.somebodyAnswersHolds(asked -> held)) {
            JsonNode first = get(toShip, OPERATOR).json(200);
            JsonNode second = get(toShip + "&cursor=" + first.get("nextCursor").asText(), OPERATOR)
                    .json(200);
            assertThat(first.findValuesAsText("id")).containsExactly(ids.get(1));
            assertThat(second.findValuesAsText("id")).containsExactly(ids.get(0));
            assertThat(second.get("nextCursor").isNull()).isTrue();
            assertThat(get(toShip + "&q=" + ids.get(4), OPERATOR).json(200).get("items"))
                    .isEmpty();
            await().untilAsserted(() -> assertThat(
                            get("/orders?userId=" + user, OPERATOR).json(200).findValuesAsText("shippingHold"))
                    .containsExactly("REFUNDED", "DISPUTED", "REFUNDED"));
            fulfill(ids.get(3)).problem(409, "SHIPPING_HOLD");
            fulfill(ids.get(4)).problem(409, "SHIPPING_HOLD");
            etag = get("/orders/" + ids.get(4), OPERATOR).header("ETag");
        }
        try (var payments = shop.nothingIsHeld()) {
            await().untilAsserted(() -> assertThat(
                            get("/orders/" + ids.get(4), OPERATOR).header("ETag"))
                    .isNotEqualTo(etag));
            fulfill(ids.get(4)).json(202);
        }
        try (var payments = shop.somebodyAnswersHolds(asked -> {
            throw new IllegalStateException("no database");
        })) {
            fulfill(ids.get(4)).json(202);
            fulfill(ids.get(0)).problem(503, "UNAVAILABLE");
            get(toShip, OPERATOR).problem(503, "UNAVAILABLE");
            assertThat(get("/orders/" + ids.get(0), OPERATOR)
                            .json(200)
                            .get("shippingHold")
                            .asText())
                    .isEqualTo("UNKNOWN");
        }
    }

    @Test
    void an_order_is_open_while_it_is_in_progress_or_its_cancellation_is_not_settled() {
        var user = new UserId(UUID.randomUUID());
        confirmed(user);
        OrderId order = place(user);
        assertThat(open(user)).containsExactly(order.value());

        post("/orders/" + order + "/cancel", "", OPERATOR).json(202);
        assertThat(open(user)).containsExactly(order.value());

        shop.publish(new UserEvent.CreditReleased(order, user, TOTAL));
        await().until(() -> open(user).isEmpty());
    }

    private List<UUID> open(UserId user) {
        return service.bean(Requests.class)
                .ask(EventContract.request(Catalogue.OPEN_ORDERS), new UserLookup(user), Duration.ofSeconds(30))
                .join()
                .ids();
    }

    private OrderId place(UserId user) {
        return OrderId.parse(post("/orders", Bodies.anOrder().replace(Bodies.USER, user.toString()), OPERATOR)
                .id());
    }

    private String confirmed(UserId user) {
        OrderId order = place(user);
        shop.publish(new CreditReserved(order, user, TOTAL));
        shop.publish(new PaymentCaptured(new PaymentId(UUID.randomUUID()), order, user, TOTAL, "capture-1"));
        await().until(() -> shop.count("orders where status = 'CONFIRMED' and id = '%s'".formatted(order)) == 1);
        return order.toString();
    }

    private Answer fulfill(String order) {
        return post("/orders/" + order + "/fulfill", "", OPERATOR);
    }

    private Answer get(String path, String token) {
        return service.client().get(path, "Authorization", "Bearer " + token);
    }

    private Answer post(String path, String body, String token) {
        return service.client().post(path, body, "Authorization", "Bearer " + token);
    }
}
