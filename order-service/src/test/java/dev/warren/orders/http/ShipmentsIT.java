package dev.warren.orders.http;

import static dev.warren.orders.Fixtures.TOTAL;
import static dev.warren.orders.Fixtures.USER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.events.ApprovalEvent.ApprovalGranted;
import dev.warren.events.OrderId;
import dev.warren.events.PaymentEvent.PaymentCaptured;
import dev.warren.events.PaymentHolds;
import dev.warren.events.PaymentId;
import dev.warren.events.UserEvent.CreditReserved;
import dev.warren.local.TestClient.Answer;
import dev.warren.orders.RunningOrderService;
import dev.warren.orders.Somebody;
import dev.warren.orders.shipping.FakeInstances;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shipments and returns over HTTP. Each order has three units of tea in line 1 and a teapot in line 2. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ShipmentsIT {

    private static final String KEY = "Idempotency-Key";
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final String ONE_TEA = "{'items':[{'line':1,'quantity':1}],'expectedVersion':3}";

    private final Set<UUID> disputed = ConcurrentHashMap.newKeySet();
    private final Set<PaymentHolds.Unassigned> unassigned = ConcurrentHashMap.newKeySet();
    private final RunningOrderService service = RunningOrderService.start(Map.of(FakeInstances.SETTING, "true"));
    private final Somebody payments = service.somebodyAnswersHolds(
            asked -> new PaymentHolds.Found(List.of(), List.copyOf(disputed), List.copyOf(unassigned), null));

    @AfterAll
    void stop() throws InterruptedException {
        payments.close();
        service.close();
    }

    @Test
    void an_order_is_shipped_in_parts_corrected_and_returned() {
        String id = confirmed();

        JsonNode first = post(id, "fulfill", """
                {'carrier':'DHL','trackingNumber':'0034','items':[{'sku':'TEAPOT','quantity':1}],'expectedVersion':3}
                """, KEY, "a").json(202);
        assertThat(first.at("/shipments/0/trackingNumber").asText()).isEqualTo("0034");
        assertThat(first.get("fulfilledAt").isNull()).isTrue();

        String tracking = json("{'trackingUrl':'https://example.org/1'}");
        JsonNode corrected =
                service.put("/orders/" + id + "/shipments/1", tracking).json(202);
        assertThat(corrected.at("/shipments/0").toString())
                .contains("example.org")
                .doesNotContain("DHL");
        service.put("/orders/" + id + "/shipments/2", tracking).problem(404, "NOT_FOUND");

        assertThat(post(id, "fulfill", "{'carrier':'UPS','expectedVersion':5}")
                        .json(202)
                        .hasNonNull("fulfilledAt"))
                .isTrue();
        String body = "{'items':[{'line':1,'quantity':2}],'restock':true,'expectedVersion':7}";
        JsonNode returned = post(id, "returns", body, KEY, "a").json(202);
        assertThat(returned.at("/returns/0/refund/amount").asText()).isEqualTo("25.00");
        assertThat(order(id)).isEqualTo(returned);
        assertThat(Stream.generate(() -> service.hearOf(id).getProperties().getType())
                        .limit(8)
                        .skip(3))
                .containsExactlyInAnyOrder(
                        "order.shipped.v1",
                        "order.shipment-corrected.v1",
                        "order.shipped.v1",
                        "order.fulfilled.v1",
                        "order.items-returned.v1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "null", "\n"})
    void a_body_without_fields_ships_everything_and_records_no_shipment(String body) {
        JsonNode order =
                post(confirmed(), "fulfill", body, "Content-Type", FORM).json(202);

        assertThat(order.hasNonNull("fulfilledAt")).isTrue();
        assertThat(order.has("shipments")).isFalse();
    }

    @Test
    void items_that_are_declared_as_a_form_ship_only_those_units() {
        JsonNode order = post(confirmed(), "fulfill", ONE_TEA, KEY, "a", "Content-Type", FORM)
                .json(202);

        assertThat(order.get("items").findValuesAsText("shipped")).containsExactly("1", "0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            fulfill | 400 | MISSING_FIELD  | items             | {'items':null}
            fulfill | 400 | INVALID_VALUE  | items             | {'items':[],'expectedVersion':3}
            fulfill | 400 | MISSING_FIELD  | items[0]          | {'items':[null],'expectedVersion':3}
            fulfill | 400 | UNKNOWN_FIELD  | item              | {'item':[{'line':1,'quantity':1}]}
            fulfill | 400 | WRONG_TYPE     |                   | []
            fulfill | 400 | MALFORMED_JSON |                   | carrier=DHL
            fulfill | 400 | INVALID_VALUE  | carrier           | {'carrier':''}
            fulfill | 400 | INVALID_VALUE  | trackingUrl       | {'trackingUrl':'ftp://example.org/1'}
            fulfill | 400 | MISSING_FIELD  | expectedVersion   | {'items':[{'line':1,'quantity':1}]}
            fulfill | 400 | INVALID_VALUE  | items[0].quantity | {'items':[{'line':1,'quantity':0}],'expectedVersion':3}
            fulfill | 400 | MISSING_FIELD  | items[0].quantity | {'items':[{'line':1}],'expectedVersion':3}
            fulfill | 400 | INVALID_VALUE  | items[0]          | {'items':[{'quantity':1}],'expectedVersion':3}
            fulfill | 400 | INVALID_VALUE  | items[0].line     | {'items':[{'line':3,'quantity':1}],'expectedVersion':3}
            fulfill | 409 | TOO_MANY_UNITS |                   | {'items':[{'line':1,'quantity':4}],'expectedVersion':3}
            fulfill | 409 | ORDER_CHANGED  |                   | {'carrier':'DHL','expectedVersion':2}
            returns | 400 | MISSING_FIELD  | restock           | {'items':[{'line':1,'quantity':1}],'expectedVersion':3}
            returns | 400 | MISSING_FIELD  | expectedVersion   | {'items':[{'line':1,'quantity':1}],'restock':true}
            returns | 400 | INVALID_VALUE  | items             | {'items':[],'restock':true,'expectedVersion':3}
            """)
    void a_bad_request_changes_nothing(String route, int status, String code, String field, String body) {
        String id = confirmed();

        JsonNode problem = post(id, route, body, KEY, "a").problem(status, code);

        assertThat(problem.path("field").textValue()).isEqualTo(field);
        assertThat(order(id).get("version").asInt()).isEqualTo(3);
    }

    @Test
    void items_need_a_key() {
        String id = confirmed();

        assertThat(List.of(post(id, "fulfill", ONE_TEA), post(id, "returns", withRestock(ONE_TEA, true))))
                .allSatisfy(it ->
                        assertThat(it.problem(400, "MISSING_FIELD").toString()).contains(KEY));
    }

    @Test
    void a_hold_stops_a_new_shipment_but_neither_a_retry_nor_a_return() {
        String id = confirmed();
        assertThat(post(id, "fulfill", ONE_TEA, KEY, "a").header("Idempotent-Replayed"))
                .isNull();
        disputed.add(UUID.fromString(id));

        Answer retry = post(id, "fulfill", ONE_TEA, KEY, "a");

        assertThat(retry.json(202).get("shipments")).hasSize(1);
        assertThat(retry.header("Idempotent-Replayed")).isEqualTo("true");
        post(id, "fulfill", "{'carrier':'DHL'}", KEY, "a").problem(422, "IDEMPOTENCY_KEY_REUSED");
        post(id, "fulfill", "", KEY, "a").problem(422, "IDEMPOTENCY_KEY_REUSED");
        post(id, "fulfill", "{'carrier':'DHL','expectedVersion':4}").problem(409, "SHIPPING_HOLD");
        post(id, "returns", "{'items':[{'line':2,'quantity':1}],'restock':true,'expectedVersion':4}", KEY, "a")
                .json(202);
    }

    @Test
    void every_route_obeys_the_etag_of_a_reading() {
        String id = confirmed();
        String path = "/orders/" + id;
        String stale = service.get(path).header("ETag");
        post(id, "fulfill", "{'items':[{'line':2,'quantity':1}]}", KEY, "a", "If-Match", stale)
                .json(202);
        String address = json("{'name':'Ada','line1':'1 Elm Street','city':'Berlin','country':'DE'}");

        assertThat(List.of(
                        post(id, "cancel", "", "If-Match", stale),
                        post(id, "fulfill", "", "If-Match", stale),
                        post(
                                id,
                                "returns",
                                "{'items':[{'line':1,'quantity':1}],'restock':true}",
                                KEY,
                                "a",
                                "If-Match",
                                stale),
                        service.client().send("PUT", path + "/address", address, "If-Match", stale),
                        service.client()
                                .send("PUT", path + "/shipments/1", json("{'carrier':'UPS'}"), "If-Match", stale)))
                .allSatisfy(it -> it.problem(412, "PRECONDITION_FAILED"));
        post(id, "cancel", "{'expectedVersion':3}").problem(409, "ORDER_CHANGED");
        post(id, "cancel", "{'expectedVersion':4}").problem(409, "UNITS_SHIPPED");
        post(
                        id,
                        "cancel",
                        "{'refundShipped':true}",
                        "If-Match",
                        service.get(path).header("ETag"))
                .json(202);
    }

    @Test
    void after_a_refund_by_amount_an_operator_states_the_refund_and_can_ship_anyway() {
        String id = confirmed();
        unassigned.add(new PaymentHolds.Unassigned(UUID.fromString(id), TOTAL.minusMinor(1)));

        JsonNode preview = post(id, "returns/preview", "{'items':[{'line':1,'quantity':1}]}")
                .json(200);
        assertThat(preview.at("/worth/amount").asText()).isEqualTo("12.50");
        assertThat(preview.at("/unassigned/amount").asText())
                .isEqualTo(TOTAL.minusMinor(1).getAmount().toPlainString());
        String tea = withRestock(ONE_TEA, true);
        post(id, "returns", tea, KEY, "a").problem(409, "REFUND_REQUIRED");
        post(id, "returns", "{'expectedUnassigned':{'amount':'0.00','currency':'EUR'}," + tea.substring(1), KEY, "a")
                .problem(409, "PAYMENT_CHANGED");
        post(id, "returns", "{'refund':{'amount':'0.00','currency':'EUR'}," + tea.substring(1), KEY, "a")
                .json(202);

        assertThat(order(id).get("shippingHold").asText()).isEqualTo("REFUNDED");
        post(id, "fulfill", "{'expectedVersion':4}").problem(409, "SHIPPING_HOLD");
        post(id, "fulfill", "{'expectedVersion':4,'despiteHold':'REFUNDED'}").json(202);
    }

    @Test
    void concurrent_requests_record_one_return() throws Exception {
        String retried = confirmed();
        String contested = confirmed();
        String body = withRestock(ONE_TEA, true);

        List<Answer> retries = atOnce(n -> post(retried, "returns", body, KEY, "same"));
        List<Answer> rivals = atOnce(n -> post(contested, "returns", body, KEY, "operator-" + n));

        assertThat(retries)
                .allSatisfy(it -> assertThat(it.json(202).get("returns")).hasSize(1));
        assertThat(rivals)
                .filteredOn(it -> it.status() != 202)
                .hasSize(7)
                .allSatisfy(it -> it.problem(409, "ORDER_CHANGED"));
        assertThat(order(contested).get("returns")).hasSize(1);
    }

    @Test
    void beside_an_old_stock_service_an_order_is_shipped_whole_and_returned_without_a_restock() throws Exception {
        try (var shop = RunningOrderService.start(Map.of(FakeInstances.SETTING, "true", "orders.approvals", "stock"));
                var holds = shop.nothingIsHeld()) {
            var id = OrderId.parse(shop.post("/orders", Bodies.anOrder()).id());
            String path = "/orders/" + id;
            shop.publish(new CreditReserved(id, USER, TOTAL));
            awaitVersion(shop, id, 2);
            shop.publish(new ApprovalGranted(id, "stock"));
            awaitVersion(shop, id, 3);
            capture(shop, id, 4);

            Answer refused = shop.post(path + "/fulfill", json(ONE_TEA.replace("3", "4")), KEY, "a");
            assertThat(refused.problem(409, "CONSUMER_OUTDATED").toString()).contains("stock", "order.shipped.v1");
            shop.post(path + "/fulfill", json("{'carrier':'DHL'}")).json(202);
            String unit = ONE_TEA.replace("3", "6");
            shop.post(path + "/returns", json(withRestock(unit, true)), KEY, "a")
                    .problem(409, "CONSUMER_OUTDATED");
            shop.post(path + "/returns", json(withRestock(unit, false)), KEY, "a")
                    .json(202);
        }
    }

    private static List<Answer> atOnce(IntFunction<Answer> request) {
        List<Future<Answer>> answers;
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            answers = IntStream.range(0, 8)
                    .mapToObj(n -> threads.submit(() -> request.apply(n)))
                    .toList();
        }
        return answers.stream().map(Future::resultNow).toList();
    }

    /** Returns the ID of a new order with the version 3. */
    private String confirmed() {
        var id = OrderId.parse(service.post("/orders", Bodies.anOrder()).id());
        service.publish(new CreditReserved(id, USER, TOTAL));
        awaitVersion(service, id, 2);
        capture(service, id, 3);
        return id.toString();
    }

    private static void capture(RunningOrderService shop, OrderId id, int version) {
        shop.publish(new PaymentCaptured(new PaymentId(UUID.randomUUID()), id, USER, TOTAL, "capture-1"));
        awaitVersion(shop, id, version);
    }

    private static void awaitVersion(RunningOrderService shop, OrderId id, int version) {
        await().until(() -> shop.get("/orders/" + id).json().path("version").asInt() == version);
    }

    private JsonNode order(String id) {
        return service.get("/orders/" + id).json(200);
    }

    private Answer post(String id, String route, String singleQuoted, String... headers) {
        return service.post("/orders/" + id + "/" + route, json(singleQuoted), headers);
    }

    private static String withRestock(String body, boolean restock) {
        return "{'restock':" + restock + "," + body.substring(1);
    }

    private static String json(String singleQuoted) {
        return singleQuoted.replace('\'', '"');
    }
}
