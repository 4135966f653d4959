package dev.warren.orders.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.events.NotificationId;
import dev.warren.events.OrderId;
import dev.warren.events.Search;
import dev.warren.local.TestClient;
import dev.warren.orders.RunningOrderService;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A shop with a price list and Stripe, whose other services are away. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ShopHttpIT {
    private static final String AT_TODAYS_PRICE = Bodies.order("{\"sku\":\"TEA\",\"quantity\":2}");

    @AutoClose
    private final RunningOrderService service =
            RunningOrderService.start(Map.of("payments.provider", "stripe", "orders.usual-wait", "1ms"));

    @AfterEach
    void no_list() {
        assertThat(service.delete("/prices?sku=TEA").status()).isEqualTo(204);
    }

    private static String tea(String amount, String more) {
        return "{\"sku\":\"TEA\",\"price\":{\"amount\":\"%s\",\"currency\":\"EUR\"}%s}".formatted(amount, more);
    }

    private int list(String... prices) {
        return service.post("/prices", "{\"prices\":[%s]}".formatted(String.join(",", prices)))
                .status();
    }

    private TestClient.Answer order(String sku, String amount, String currency) {
        return service.post("/orders", Bodies.order(Bodies.item(sku, "1", amount, currency)));
    }

    private List<String> listed(String query) {
        return service.get("/orders?" + query).json(200).findValuesAsText("id");
    }

    @Test
    void an_order_costs_what_the_list_says_today() {
        service.post("/orders", AT_TODAYS_PRICE).problem(400, "MISSING_FIELD");
        assertThat(list(
                        tea("9.00", ",\"until\":\"2020-01-01T00:00:00Z\""),
                        tea("12.50", ",\"from\":\"2020-01-01T00:00:00Z\"")))
                .isEqualTo(204);

        assertThat(service.post("/orders", AT_TODAYS_PRICE)
                        .json(202)
                        .at("/total/amount")
                        .asText())
                .isEqualTo("25.00");
        order("TEA", "12.5", "EUR").json(202);
        assertThat(order("TEA", "9.00", "EUR")
                        .problem(409, "PRICE_CHANGED")
                        .at("/price/amount")
                        .asText())
                .isEqualTo("12.50");
        order("TEA", "12.50", "USD").problem(409, "NO_PRICE");
        order("CUP", "12.50", "EUR").problem(409, "NO_PRICE");
    }

    @Test
    void a_repeated_order_keeps_the_price_at_which_it_was_placed() {
        list(tea("12.50", ""));
        var first = service.post("/orders", AT_TODAYS_PRICE, "Idempotency-Key", "once")
                .json(202);
        list(tea("14.00", ""));

        assertThat(service.post("/orders", AT_TODAYS_PRICE, "Idempotency-Key", "once")
                        .json(202))
                .isEqualTo(first);
        assertThat(service.post(
                                "/orders",
                                Bodies.order(Bodies.item("TEA", "2", "12.50", "EUR")),
                                "Idempotency-Key",
                                "once")
                        .json(202))
                .isEqualTo(first);
        service.post("/orders", AT_TODAYS_PRICE.replace(":2", ":3"), "Idempotency-Key", "once")
                .problem(422, "IDEMPOTENCY_KEY_REUSED");

        no_list();
        assertThat(service.post("/orders", AT_TODAYS_PRICE, "Idempotency-Key", "once")
                        .json(202))
                .isEqualTo(first);
    }

    @Test
    void a_card_number_is_refused_in_any_form_and_never_repeated() {
        String order = Bodies.order(Bodies.item("TEA", "1", "12.50", "EUR"));
        for (String method : List.of(
                "\"4242424242424242\"",
                "\"card_4242_4242_4242_4242\"",
                "\"4242 4242 4242 4242\"",
                "\"4242-4242-4242-4241 12/30\"",
                "4242424242424242",
                "{\"number\":\"4242424242424242\"}")) {
            var answer = service.post("/orders", order.replace("\"pm_card_visa\"", method));

            assertThat(answer.status()).as(method).isEqualTo(400);
            assertThat(answer.text()).contains("paymentMethod").doesNotContain("4242");
        }
        for (String token : List.of("pm_a4242424242424242b", "4242424242424241")) {
            service.post("/orders", order.replace("pm_card_visa", token)).json(202);
        }
    }

    @Test
    void a_list_with_a_mistake_changes_nothing() {
        assertThat(list(tea("9.00", ""), tea("12.50", ",\"from\":\"2020-01-01T00:00:00Z\"")))
                .isEqualTo(409);
        assertThat(list(tea("-1.00", ""))).isEqualTo(400);
        assertThat(list(tea("1.00", ",\"from\":2027"))).isEqualTo(400);
        assertThat(list(tea("1.00", ",\"until\":\"1899-12-30T00:00:00Z\""))).isEqualTo(400);
        assertThat(service.get("/prices").json(200).get("items")).isEmpty();
    }

    @Test
    void what_stripe_would_not_take_is_not_placed() {
        assertThat(order("TEA", "0.49", "EUR")
                        .problem(400, "INVALID_VALUE")
                        .get("detail")
                        .asText())
                .isEqualTo("total must be at least 0.50 for Stripe but was EUR 0.49");
    }

    @Test
    void an_order_is_found_by_what_people_type_and_the_search_is_on_record() {
        var placed = order("TEA", "1234.50", "EUR").json(202);
        String id = placed.get("id").asText();
        order("TEA", "123450", "JPY").json(202);
        var day = Instant.ofEpochMilli(UUID.fromString(id).getMostSignificantBits() >>> 16)
                .atZone(ZoneOffset.UTC)
                .toLocalDate();

        assertThat(listed("q=" + day)).contains(id);
        String printed = DateTimeFormatter.ofPattern("MMM d, uuuu", Locale.US).format(day) + ", 20:58";
        assertThat(listed("q=" + URLEncoder.encode(printed, StandardCharsets.UTF_8)))
                .contains(id);
        assertThat(listed("q=" + day.minusDays(2))).isEmpty();
        // These zones are 25 hours apart, so they never have the same date.
        var east = ZoneId.of("Pacific/Kiritimati");
        var dayInEast = Instant.ofEpochMilli(UUID.fromString(id).getMostSignificantBits() >>> 16)
                .atZone(east)
                .toLocalDate();
        assertThat(listed("q=" + dayInEast + "&zone=" + east)).contains(id);
        assertThat(listed("q=" + dayInEast + "&zone=Pacific/Pago_Pago")).doesNotContain(id);
        service.get("/orders?q=" + day + "&zone=Mars").problem(400, "INVALID_VALUE");
        assertThat(listed("q=1234.50&status=CONFIRMED")).isEmpty();
        for (String typed : List.of(
                id.toUpperCase(Locale.ROOT),
                "Order: " + id,
                "…" + id.substring(28),
                id.substring(20),
                id.substring(0, 35),
                "1234.5",
                "1.234,50 €",
                "eur 1,234.50",
                "<%s@notifications.warren>".formatted(NotificationId.of(OrderId.parse(id), 3, 33)))) {
            assertThat(listed("q=" + URLEncoder.encode(typed, StandardCharsets.UTF_8)))
                    .as(typed)
                    .containsExactly(id);
        }
        assertThat(service.get("/orders/searches")
                        .json(200)
                        .at("/items/0/shown/0")
                        .asText())
                .isEqualTo(id);
        service.get("/orders?q=03/04/2027").problem(400, "INVALID_VALUE");
        var unanswered = service.get("/orders?q=ada@example.com");
        unanswered.problem(503, "UNAVAILABLE");
        assertThat(unanswered.text()).contains("user-service did not reply");
    }

    @Test
    void a_text_that_looks_like_an_id_or_an_amount_also_finds_a_person() throws InterruptedException {
        var user = UUID.randomUUID();
        String ofPerson = service.post("/orders", Bodies.anOrder().replace(Bodies.USER, user.toString()))
                .id();
        String ofTotal = order("TEA", "7654321", "JPY").id();
        try (var users = service.somebodyAnswersSearches(search -> new Search.Hits(List.of(user)))) {
            for (String typed : List.of("kim_sample84", "Top%2010", "987654321", "01.02.1990")) {
                assertThat(listed("q=" + typed)).as(typed).containsExactly(ofPerson);
            }
            assertThat(listed("q=7654321")).containsExactly(ofTotal, ofPerson);
            assertThat(listed("q=7,654,321")).containsExactly(ofTotal);

            var first = service.get("/orders?q=7654321&limit=1").json(200);
            assertThat(listed("q=7654321&limit=1&cursor="
                            + first.get("nextCursor").asText()))
                    .containsExactly(ofPerson);
        }
    }

    @Test
    void orders_that_wait_are_listed_by_cause_and_ask_again_together() {
        String id = order("TEA", "5.00", "EUR").id();
        service.cancel(id).json(202);

        await().untilAsserted(() -> assertThat(service.get("/orders/waiting").text())
                .contains("\"cause\":\"RELEASE\",\"orders\":1,\"waitsFor\":\"user-service, which is not running\""));
        assertThat(listed("waiting=RELEASE")).containsExactly(id);
        assertThat(service.post("/orders/waiting/resend?cause=RELEASE", "").json(200))
                .hasToString("{\"orders\":1,\"more\":false}");
        assertThat(service.get("/orders/" + id + "/events").json(200).findValuesAsText("type"))
                .endsWith("order.cancelled.v1", "order.cancelled.v1");
    }

    @Test
    void a_reference_is_found_with_a_number_sign() {
        String id = service.post("/orders", Bodies.withReference("10042")).id();

        assertThat(listed("q=%2310042")).containsExactly(id);
    }
}
