package dev.warren.orders.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.fixtures.RefusalTable;
import dev.warren.fixtures.Revalidation;
import dev.warren.fixtures.Together;
import dev.warren.local.TestClient.Answer;
import dev.warren.orders.RunningOrderService;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Two instances, asked in turn: nobody can tell them apart. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OrdersHttpIT {

    @AutoClose
    private final RunningOrderService service = RunningOrderService.start(2, Map.of());

    @Test
    void an_order_is_accepted_said_and_found_again() {
        var accepted = service.post("/orders", Bodies.anOrder());
        var order = accepted.json();

        assertThat(accepted.status()).isEqualTo(202);
        assertThat(accepted.header("Location")).isEqualTo("/orders/" + accepted.id());
        assertThat(accepted.header("Idempotent-Replayed")).isNull();
        assertThat(UUID.fromString(accepted.id()).version()).isEqualTo(7);
        String placedAt = order.get("placedAt").asText();
        String deadline = order.get("deadline").asText();
        assertThat(deadline).endsWith("Z").isGreaterThan(placedAt);
        assertThat(order).hasToString("""
                {"id":"%s","userId":"%s","items":[\
                {"line":1,"sku":"TEA-DARJEELING-250G","quantity":3,"unitPrice":{"amount":"12.50","currency":"EUR"},\
                "taxRate":"0","amount":{"amount":"37.50","currency":"EUR"},"shipped":0,"cancelled":0,"returned":0},\
                {"line":2,"sku":"TEAPOT","quantity":1,"unitPrice":{"amount":"26.90","currency":"EUR"},\
                "taxRate":"0","amount":{"amount":"26.90","currency":"EUR"},"shipped":0,"cancelled":0,"returned":0}],\
                "total":{"amount":"64.40","currency":"EUR"},"paymentMethod":"pm_card_visa","deliveryCountry":"ZZ",\
                "status":"PLACED","reason":null,"cancelledByStaff":false,\
                "settled":false,"waitingFor":"credit","deadline":"%s",\
                "placedAt":"%s","updatedAt":"%4$s","fulfilledAt":null,"version":1}""".formatted(accepted.id(), Bodies.USER, deadline, placedAt));

        assertThat(service.hearOf(accepted.id()).getProperties().getType()).isEqualTo("order.placed.v2");
        assertThat(service.get("/orders/" + accepted.id()).json()).isEqualTo(order);
    }

    @Test
    void an_order_may_say_where_it_goes_and_what_tax_is_in_it_which_changes_no_total() throws Exception {
        var body = Bodies.anOrder()
                .replace("\"quantity\":3", "\"quantity\":3,\"taxRate\":\"0.07\"")
                .replaceFirst("\\{", "{\"deliveryCountry\":\"DE\",");
        var accepted = service.post("/orders", body);

        assertThat(accepted.status()).as(accepted.text()).isEqualTo(202);
        assertThat(accepted.json().get("deliveryCountry").asText()).isEqualTo("DE");
        assertThat(accepted.json().at("/items/0/taxRate").asText()).isEqualTo("0.07");
        assertThat(accepted.json().at("/total/amount").asText()).isEqualTo("64.40");
        assertThat(service.get("/orders/" + accepted.id()).json()).isEqualTo(accepted.json());
        var said = new ObjectMapper().readTree(service.hearOf(accepted.id()).getBody());
        assertThat(said.get("deliveryCountry").asText()).isEqualTo("DE");
        assertThat(said.at("/items/0/taxRate").asText()).isEqualTo("0.07");
        assertThat(said.at("/items/1/taxRate").asText()).isEqualTo("0");
        assertThat(said.at("/paymentMethod/kind").asText()).isEqualTo("CARD");
    }

    @Test
    void the_same_order_under_the_same_key_is_the_same_order() {
        String key = UUID.randomUUID().toString();
        var first = service.post("/orders", Bodies.anOrder(), "Idempotency-Key", key);
        // Same meaning, other spelling.
        var again = service.post(
                "/orders", Bodies.anOrder().replace(":", " : ").replace("26.9\"", "26.90\""), "Idempotency-Key", key);

        assertThat(again.status()).isEqualTo(202);
        assertThat(again.json()).isEqualTo(first.json());
        assertThat(again.header("Location")).isEqualTo(first.header("Location"));
        assertThat(again.header("Idempotent-Replayed")).isEqualTo("true");
    }

    @Test
    void another_order_under_the_same_key_is_refused_and_changes_nothing() {
        String key = UUID.randomUUID().toString();
        service.post("/orders", Bodies.anOrder(), "Idempotency-Key", key);
        long orders = service.count("orders");
        var other = service.post("/orders", Bodies.order(Bodies.items(1)), "Idempotency-Key", key);

        other.problem(422, "IDEMPOTENCY_KEY_REUSED");
        assertThat(other.json().path("field").asText()).isEqualTo("Idempotency-Key");
        assertThat(service.count("orders")).isEqualTo(orders);
    }

    @Test
    void the_same_key_of_another_user_is_another_key() {
        String key = UUID.randomUUID().toString();
        var first = service.post("/orders", Bodies.anOrder(), "Idempotency-Key", key);
        var other = service.post(
                "/orders",
                Bodies.anOrder().replace(Bodies.USER, UUID.randomUUID().toString()),
                "Idempotency-Key",
                key);

        assertThat(other.status()).isEqualTo(202);
        assertThat(other.id()).isNotEqualTo(first.id());
    }

    @Test
    void a_race_of_orders_under_one_key_has_one_winner_and_every_answer_is_its() throws Exception {
        String key = UUID.randomUUID().toString();
        long orders = service.count("orders");
        var answers = Together.ask(20, i -> service.post("/orders", Bodies.anOrder(), "Idempotency-Key", key));

        assertThat(answers).extracting(Answer::status).containsOnly(202);
        assertThat(answers.stream().map(Answer::id).distinct()).hasSize(1);
        assertThat(service.count("orders")).isEqualTo(orders + 1);
    }

    @Test
    void a_cancelled_order_stays_cancelled_and_answers_the_same_again() {
        var placed = service.post("/orders", Bodies.anOrder());
        var cancelled = service.cancel(placed.id());
        var order = cancelled.json();

        assertThat(cancelled.status()).isEqualTo(202);
        assertThat(order.get("status").asText()).isEqualTo("CANCELLED");
        assertThat(order.get("reason").asText()).isEqualTo("BY_STAFF");
        assertThat(order.get("settled").asBoolean()).isFalse();
        assertThat(order.get("waitingFor").asText()).isEqualTo("credit release");
        assertThat(order.get("deadline").isNull()).isTrue();
        assertThat(service.cancel(placed.id()).json()).isEqualTo(order);
        assertThat(service.get("/orders/" + placed.id()).json()).isEqualTo(order);
        assertThat(List.of(service.hearOf(placed.id()), service.hearOf(placed.id())))
                .extracting(said -> said.getProperties().getType())
                .containsExactlyInAnyOrder("order.placed.v2", "order.cancelled.v1");
    }

    @Test
    void an_order_tells_what_happened_to_it_from_its_beginning_page_by_page() {
        String order = service.post("/orders", Bodies.anOrder()).id();
        service.cancel(order);

        var first = service.get("/orders/%s/events?limit=1".formatted(order)).json();
        var second = service.get("/orders/%s/events?limit=1&cursor=%s"
                        .formatted(order, first.get("nextCursor").asText()))
                .json();
        JsonNode placed = first.at("/items/0");
        assertThat(placed.fieldNames())
                .toIterable()
                .containsExactly("id", "type", "direction", "sequence", "happenedAt", "handledAt", "traceId");
        assertThat(placed.get("id").asText())
                .isEqualTo(service.hearOf(order).getProperties().getMessageId());
        assertThat(placed.get("type").asText()).isEqualTo("order.placed.v2");
        assertThat(placed.get("direction").asText()).isEqualTo("SAID");
        assertThat(placed.get("traceId").asText()).matches("[0-9a-f]{32}");
        assertThat(second.at("/items/0/type").asText()).isEqualTo("order.cancelled.v1");
        assertThat(second.at("/items/0/sequence").asLong()).isEqualTo(2);
        assertThat(second.get("nextCursor").isNull()).isTrue();
    }

    @Test
    void orders_are_listed_newest_first_page_by_page_by_user_and_status() {
        String user = UUID.randomUUID().toString();
        var ids = IntStream.range(0, 3)
                .mapToObj(i -> service.post("/orders", Bodies.anOrder().replace(Bodies.USER, user))
                        .id())
                .toList();
        service.cancel(ids.get(1));

        var first = service.get("/orders?limit=2&userId=" + user).json();
        assertThat(idsOf(first)).containsExactly(ids.get(2), ids.get(1));
        var second = service.get("/orders?limit=2&userId=%s&cursor=%s"
                        .formatted(user, first.get("nextCursor").asText()))
                .json();
        assertThat(idsOf(second)).containsExactly(ids.get(0));
        assertThat(second.get("nextCursor").isNull()).isTrue();
        assertThat(idsOf(service.get("/orders?status=CANCELLED&userId=" + user).json()))
                .containsExactly(ids.get(1));
        assertThat(idsOf(service.get("/orders?status=CONFIRMED&userId=" + user).json()))
                .isEmpty();
    }

    @Test
    void orders_are_filtered_by_days_in_a_time_zone_and_by_fulfillment() throws Exception {
        // Ids of 23:30 and 22:30 UTC on March 28, 2020, and of 22:30 UTC on the next day, which has 23 hours in Berlin.
        var ids = Stream.of("2020-03-29T22:30:00Z", "2020-03-28T23:30:00Z", "2020-03-28T22:30:00Z")
                .map(time -> new UUID(Instant.parse(time).toEpochMilli() << 16 | 0x7000, Long.MIN_VALUE).toString())
                .toList();
        ids.forEach(id ->
                service.run("update orders set id = '%s', placed = null where id = '%s'".formatted(id, confirmed(id))));
        service.run("update orders set fulfilled_at = now() where id = '%s'".formatted(ids.get(1)));
        service.cancel(ids.get(2));
        Function<String, List<String>> listed =
                query -> idsOf(service.get("/orders?" + query).json(200));

        assertThat(listed.apply("to=2020-03-28")).isEqualTo(ids.subList(1, 3));
        assertThat(listed.apply("from=2020-03-29&to=2020-03-29")).containsExactly(ids.get(0));
        assertThat(listed.apply("from=2020-03-29&to=2020-03-29&zone=Europe/Berlin"))
                .containsExactly(ids.get(1));
        assertThat(listed.apply("from=0001-01-01&to=2020-12-31&fulfilled=true")).containsExactly(ids.get(1));
        try (var payments = service.nothingIsHeld()) {
            assertThat(listed.apply("to=2020-12-31&fulfilled=false&status=CONFIRMED"))
                    .containsExactly(ids.get(0));
        }
        assertThat(listed.apply("q=2020-03-28&fulfilled=false")).containsExactly(ids.get(2));
        var first = service.get("/orders?to=2020-12-31&fulfilled=false&limit=1").json(200);
        assertThat(idsOf(first)).containsExactly(ids.get(0));
        assertThat(listed.apply("to=2020-12-31&fulfilled=false&cursor="
                        + first.get("nextCursor").asText()))
                .containsExactly(ids.get(2));
        assertThat(listed.apply("from=2020-01-01&to=9999-12-31&limit=1")).hasSize(1);
    }

    @Test
    void whatever_cannot_be_answered_says_why() {
        assertThat(new RefusalTable(service.client(), confirmed("used"))
                        .with("""
                GET    /orders/ABSENT           |                          |           | 404 NOT_FOUND              |
                GET    /orders/ABSENT/events    |                          |           | 404 NOT_FOUND              |
                POST   /orders/ABSENT/cancel    |                          |           | 404 NOT_FOUND              |
                POST   /orders/ABSENT/resend    |                          |           | 404 NOT_FOUND              |
                GET    /schemas/nothing.v1      |                          |           | 404 NOT_FOUND              |
                PUT    /orders                  |                          | {}        | 405 METHOD_NOT_ALLOWED     | Allow: GET, HEAD, POST
                DELETE /orders/THING            |                          |           | 405 METHOD_NOT_ALLOWED     | Allow: GET, HEAD
                GET    /orders/THING/cancel     |                          |           | 405 METHOD_NOT_ALLOWED     | Allow: POST
                GET    /orders/THING/resend     |                          |           | 405 METHOD_NOT_ALLOWED     | Allow: POST
                POST   /users/THING/orders      |                          | {}        | 405 METHOD_NOT_ALLOWED     | Allow: GET, HEAD
                GET    /orders                  | Accept: text/html        |           | 406 NOT_ACCEPTABLE         |
                GET    /orders/THING            | Accept: application/xml  |           | 406 NOT_ACCEPTABLE         |
                GET    /users/THING/orders      | Accept: application/xml  |           | 406 NOT_ACCEPTABLE         |
                POST   /orders/THING/resend     |                          |           | 409 CONFLICT               |
                POST   /orders                  |                          | TOO_LARGE | 413 BODY_TOO_LARGE         |
                POST   /orders                  | Content-Type: text/plain | tea       | 415 UNSUPPORTED_MEDIA_TYPE | Accept: application/json
                POST   /orders                  | Content-Type: application/x-www-form-urlencoded | tea=1 | 415 UNSUPPORTED_MEDIA_TYPE | Accept: application/json
                POST   /orders                  | Idempotency-Key: used    | OTHER     | 422 IDEMPOTENCY_KEY_REUSED |
                GET    /orders/THING            | If-None-Match: unquoted  |           | 400 INVALID_VALUE          |
                GET    /orders/1-1-1-1-1        |                          |           | 400 MALFORMED_ID           |
                POST   /orders/1-1-1-1-1/cancel |                          |           | 400 MALFORMED_ID           |
                GET    /orders/019B2F4E-6A10-7C3D-9F21-0B5E8D4C7A62 |      |           | 400 MALFORMED_ID           |
                GET    /orders?userId=ada       |                          |           | 400 MALFORMED_ID           |
                GET    /orders?status=SHIPPED   |                          |           | 400 INVALID_VALUE          |
                GET    /orders?from=2026-02-30  |                          |           | 400 INVALID_VALUE          |
                GET    /orders?from=2026-02-02&to=2026-02-01 |             |           | 400 INVALID_VALUE          |
                GET    /orders?fulfilled=yes    |                          |           | 400 INVALID_VALUE          |
                GET    /orders?limit=0          |                          |           | 400 INVALID_LIMIT          |
                GET    /orders?cursor=x         |                          |           | 400 INVALID_CURSOR         |
                GET    /users/ada/orders        |                          |           | 400 MALFORMED_ID           |
                GET    /events                  | Accept: application/json |           | 406 NOT_ACCEPTABLE         |
                GET    /events?types=           |                          |           | 400 INVALID_VALUE          |
                GET    /events?types=order      |                          |           | 400 INVALID_VALUE          |
                GET    /events?types=order.placed.v0 |                     |           | 400 INVALID_VALUE          |
                GET    /events?types=ORDER.PLACED.v1 |                     |           | 400 INVALID_VALUE          |
                GET    /events?types=order.placed.v1,,x.y |                |           | 400 INVALID_VALUE          |
                GET    /events?subject=7        |                          |           | 400 MALFORMED_ID           |
                GET    /events?order=7          |                          |           | 400 MALFORMED_ID           |
                GET    /events?type=order.placed.v1 |                      |           | 400 UNKNOWN_FIELD          |
                GET    /events                  | Last-Event-ID: 7         |           | 400 INVALID_VALUE          |
                GET    /events                  | Last-Event-ID: -1-019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62 |           | 400 INVALID_VALUE          |
                GET    /events                  | Last-Event-ID: x-019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62 | | 400 INVALID_VALUE |
                GET    /events                  | Last-Event-ID: 7-019B2F4E-6A10-7C3D-9F21-0B5E8D4C7A62 | | 400 INVALID_VALUE |
                """.replace("OTHER", Bodies.order(Bodies.items(1))))
                        .violations())
                .isEmpty();
    }

    /** One that waits for nothing. */
    private String confirmed(String key) {
        String order = service.post("/orders", Bodies.anOrder(), "Idempotency-Key", key)
                .id();
        service.run("update orders set status = 'CONFIRMED', deadline = null where id = '%s'".formatted(order));
        return order;
    }

    @Test
    void what_is_known_already_is_not_sent_again() {
        String order = confirmed(UUID.randomUUID().toString());

        assertThat(Revalidation.violations(service.client(), "/orders/" + order))
                .isEmpty();
    }

    @Test
    void the_page_may_be_kept_but_is_asked_for_again_and_runs_no_script_from_elsewhere() {
        Map.of("/", "text/html", "/page/page.js", "text/javascript", "/page/style.css", "text/css")
                .forEach((path, mediaType) -> {
                    assertThat(Revalidation.violations(service.client(), path)).isEmpty();
                    var part = service.get(path);
                    assertThat(part.header("Content-Type")).startsWith(mediaType);
                    assertThat(part.header("Cache-Control")).isEqualTo("no-cache");
                    assertThat(part.header("Content-Security-Policy"))
                            .contains("default-src 'none'", "script-src 'self';", "style-src 'self';");
                });
        assertThat(service.get("/page/none.js").status()).isEqualTo(404);
    }

    private static List<String> idsOf(JsonNode page) {
        return page.get("items").findValuesAsText("id");
    }
}
