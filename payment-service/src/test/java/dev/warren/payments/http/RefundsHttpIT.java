package dev.warren.payments.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.events.OrderId;
import dev.warren.local.TestClient;
import dev.warren.local.TestClient.Answer;
import dev.warren.local.internal.service.RunningService;
import dev.warren.payments.Infrastructure;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each payment is of 42.50 EUR. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class RefundsHttpIT {

    private static final String REPLAYED = "Idempotent-Replayed";

    @AutoClose
    private final Infrastructure surroundings = new Infrastructure();

    private final RunningService service = surroundings.startService();
    private final TestClient client = service.client();

    @ParameterizedTest
    @CsvSource({"5.00, , 409", "5.00, 6.00, 409", "5.00, 5.00, 202", "42.50, , 202", ", , 202", ", 42.50, 202"})
    void a_key_is_refused_for_another_refund_and_marked_for_the_same(String first, String second, int status) {
        OrderId order = paidOrder();
        assertThat(refund(order, "key", first).header(REPLAYED)).isNull();

        Answer repeated = refund(order, "key", second);

        assertThat(repeated.status()).isEqualTo(status);
        assertThat(repeated.header(REPLAYED)).isEqualTo(status == 202 ? "true" : null);
        assertThat(payment(order).get("refunds")).hasSize(1);
    }

    @Test
    void the_key_of_a_refund_that_an_earlier_release_made_still_accepts_an_empty_body() {
        OrderId order = paidOrder();
        refund(order, "key", "5.00");
        surroundings.run("update payments set refund_requests = null where order_id = '%s'".formatted(order));

        assertThat(refund(order, "key", null).header(REPLAYED)).isEqualTo("true");
        assertThat(payment(order).get("refunds")).hasSize(1);
    }

    @Test
    void of_concurrent_requests_with_one_key_all_but_one_are_marked() {
        OrderId order = paidOrder();

        assertThat(Stream.of(1, 2, 3, 4)
                        .parallel()
                        .map(it -> refund(order, "key", "1.00").header(REPLAYED)))
                .containsExactlyInAnyOrder(null, "true", "true", "true");
    }

    @Test
    void the_list_has_the_refunds_of_requests_and_cancellations_on_the_day_of_their_zone() {
        OrderId partly = paidOrder();
        OrderId whole = paidOrder();
        refund(partly, "return-17", "5.00");
        surroundings.cancel(partly);
        surroundings.cancel(whole);
        await().until(() -> Stream.of(partly, whole)
                .allMatch(it -> payment(it).get("status").asText().equals("REFUNDED")));

        List<JsonNode> refunds = listed("", partly, whole);

        assertThat(refunds)
                .map(it -> "%s %s %s"
                        .formatted(
                                it.at("/amount/amount").asText(),
                                it.get("status").asText(),
                                it.get("idempotencyKey").asText()))
                .containsExactlyInAnyOrder("5.00 SUCCEEDED return-17", "37.50 SUCCEEDED null", "42.50 SUCCEEDED null");
        JsonNode refund = listed("", whole).getFirst();
        JsonNode payment = payment(whole);
        assertThat(refund.get("paymentId")).isEqualTo(payment.get("id"));
        assertThat(refund.get("key")).isEqualTo(payment.at("/refunds/0/key"));
        assertThat(refund.get("reference")).isEqualTo(payment.at("/refunds/0/reference"));
        assertThat(refund.get("updatedAt")).isEqualTo(payment.get("updatedAt"));
        Instant created = Instant.parse(refund.get("createdAt").asText());
        assertThat(created)
                .isBetween(
                        Instant.parse(payment.get("requestedAt").asText()),
                        Instant.parse(payment.get("updatedAt").asText()));
        // These zones are 25 hours apart, so they never have the same date.
        LocalDate day = LocalDate.ofInstant(created, ZoneId.of("Pacific/Kiritimati"));
        String period = "&from=%s&to=%s&zone=".formatted(day, day);
        assertThat(listed(period + "Pacific/Kiritimati", whole)).containsExactly(refund);
        assertThat(listed(period + "Pacific/Pago_Pago", whole)).isEmpty();
        assertThat(listed("&undated=true", partly, whole)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"from=yesterday", "from=2026-02-02&to=2026-02-01", "zone=Mars", "undated=true&to=2026-02-01"})
    void a_period_that_cannot_be_meant_is_refused(String query) {
        client.get("/payments/refunds?" + query).problem(400, "INVALID_VALUE");
    }

    @Test
    void a_refunded_payment_keeps_the_time_of_its_capture() {
        OrderId order = paidOrder();
        JsonNode paidAt = payment(order).get("updatedAt");

        assertThat(refund(order, "key", "1.00").json(202).get("capturedAt")).isEqualTo(paidAt);
        surroundings.cancel(order);

        await().until(() -> payment(order).get("status").asText().equals("REFUNDED"));
        assertThat(payment(order).get("capturedAt")).isEqualTo(paidAt);
    }

    @Test
    void a_refund_with_an_amount_needs_a_key() {
        OrderId order = paidOrder();
        String path = "/payments/" + payment(order).get("id").asText() + "/refunds";

        assertThat(client.post(path, "{\"amount\":{\"amount\":\"1.00\",\"currency\":\"EUR\"}}")
                        .problem(400, "MISSING_FIELD")
                        .get("field")
                        .asText())
                .isEqualTo("Idempotency-Key");
        assertThat(payment(order).get("refunds")).isEmpty();
        client.post(path, "{}").json(202);
    }

    @Test
    void a_second_operator_learns_of_the_first_refund_and_a_repetition_still_succeeds() {
        OrderId order = paidOrder();
        String path = "/payments/" + payment(order).get("id").asText() + "/refunds";
        String body = """
                {"amount":{"amount":"30.00","currency":"EUR"},"expectedRemaining":{"amount":"42.50","currency":"EUR"}}""";
        client.post(path, body, "Idempotency-Key", "first").json(202);

        assertThat(client.post(path, body, "Idempotency-Key", "second")
                        .problem(409, "PAYMENT_CHANGED")
                        .toString())
                .contains("EUR 12.50 remains");
        assertThat(client.post(path, body, "Idempotency-Key", "first").header(REPLAYED))
                .isEqualTo("true");
        assertThat(payment(order).get("refunds")).hasSize(1);
    }

    @Test
    void of_two_refunds_with_the_same_entity_tag_the_second_gets_412_unless_it_repeats_the_first() {
        OrderId order = paidOrder();
        String path = "/payments/" + payment(order).get("id").asText();
        String tag = client.get(path).header("ETag");
        String body = "{\"amount\":{\"amount\":\"10.00\",\"currency\":\"EUR\"}}";
        Function<String, Answer> send =
                key -> client.post(path + "/refunds", body, "Idempotency-Key", key, "If-Match", tag);
        send.apply("first").json(202);

        send.apply("second").problem(412, "PRECONDITION_FAILED");

        assertThat(send.apply("first").header(REPLAYED)).isEqualTo("true");
        assertThat(payment(order).get("refunds")).hasSize(1);
    }

    @Test
    void an_operator_finds_a_return_that_a_refund_overtook_and_decides_on_it_once() {
        OrderId order = paidOrder();
        refund(order, "key", "10.00");
        await().until(() -> payment(order).get("status").asText().equals("CAPTURED"));
        surroundings.returnUnit(order, 1, Money.parse("EUR 12.50"));
        await().until(() -> !payment(order).get("owed").isEmpty());
        JsonNode listed = client.get("/payments?needsSomebody=true").json(200).at("/items/0");
        assertThat(listed.get("owed")).hasToString("""
                [{"id":"return-1","amount":{"amount":"12.50","currency":"EUR"},"cause":"UNASSIGNED_MONEY",\
                "actions":["DECIDE"]}]""");
        String path = "/payments/" + listed.get("id").asText() + "/decisions";
        String body = """
                {"owed":"return-1","refund":{"amount":"2.50","currency":"EUR"},"expectedVersion":%s}""";
        client.post(path, body.replace(",\"expectedVersion\":%s", "")).problem(409, "VERSION_REQUIRED");
        client.post(path, body.formatted(1)).problem(409, "PAYMENT_CHANGED");

        String current = body.formatted(listed.get("version"));
        assertThat(client.post(path, current, "Idempotency-Key", "key").header(REPLAYED))
                .isNull();

        assertThat(client.post(path, current, "Idempotency-Key", "key").header(REPLAYED))
                .isEqualTo("true");
        assertThat(payment(order).at("/remaining/amount").asText()).isEqualTo("30.00");
        assertThat(client.get("/payments?needsSomebody=true").json(200).get("items"))
                .isEmpty();
    }

    private List<JsonNode> listed(String query, OrderId... orders) {
        var all = new ArrayList<JsonNode>();
        String cursor = "";
        while (true) {
            JsonNode page =
                    client.get("/payments/refunds?limit=2" + query + cursor).json(200);
            page.get("items").forEach(all::add);
            if (page.get("nextCursor").isNull()) {
                all.removeIf(it -> Stream.of(orders)
                        .noneMatch(order -> it.get("orderId").asText().equals(order.toString())));
                return all;
            }
            cursor = "&cursor=" + page.get("nextCursor").asText();
        }
    }

    private OrderId paidOrder() {
        OrderId order = Infrastructure.newOrder();
        surroundings.requestPayment(order, "pm_card_visa");
        await().until(() -> surroundings.eventsAbout(order).count() == 1);
        return order;
    }

    private JsonNode payment(OrderId order) {
        return client.get("/payments?orderId=" + order).json(200).at("/items/0");
    }

    private Answer refund(OrderId order, String key, String amount) {
        String body = amount == null ? "{}" : "{\"amount\":{\"amount\":\"%s\",\"currency\":\"EUR\"}}".formatted(amount);
        return client.post("/payments/" + payment(order).get("id").asText() + "/refunds", body, "Idempotency-Key", key);
    }
}
