package dev.warren.payments.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.events.OrderId;
import dev.warren.fixtures.RefusalTable;
import dev.warren.fixtures.Revalidation;
import dev.warren.local.TestClient;
import dev.warren.local.TestClient.Answer;
import dev.warren.local.internal.service.RunningService;
import dev.warren.messaging.States.Change;
import dev.warren.payments.Fixtures;
import dev.warren.payments.Infrastructure;
import dev.warren.payments.domain.Asking;
import dev.warren.payments.domain.Payment.Capturing;
import dev.warren.payments.domain.Payment.Unresolved;
import dev.warren.payments.storage.PaymentStates;
import java.net.http.HttpRequest.BodyPublishers;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PaymentsHttpIT {

    @AutoClose
    private final Infrastructure surroundings = new Infrastructure();

    private final RunningService service = surroundings.startService();
    private final TestClient client = service.client();
    private final List<OrderId> orders = new ArrayList<>();

    @BeforeAll
    void three_payments_of_which_the_last_is_declined() {
        for (String method : List.of("pm_card_visa", "pm_card_visa", "pm_card_declined")) {
            OrderId order = Infrastructure.newOrder();
            orders.add(order);
            surroundings.requestPayment(order, method);
            await().until(() -> surroundings.eventsAbout(order).count() == 1);
        }
    }

    @Test
    void a_payment_is_found_by_its_order_and_by_its_id() {
        var page = client.get("/payments?orderId=" + orders.getFirst()).json(200);
        var payment = paymentOf(orders.getFirst());
        String requestedAt = payment.get("requestedAt").asText();
        String updatedAt = payment.get("updatedAt").asText();
        assertThat(Instant.parse(updatedAt)).isAfterOrEqualTo(Instant.parse(requestedAt));
        assertThat(page).hasToString("""
                {"items":[{"id":"%s","orderId":"%s","userId":"%s","amount":{"amount":"42.50","currency":"EUR"},\
                "status":"CAPTURED","reason":null,"providerReference":"%s",\
                "requestedAt":"%s","updatedAt":"%s",\
                "action":null,"actionUrl":null,"until":null,"refunds":[],"disputes":[],"captureReference":"%4$s",\
                "declineReason":null,"actionType":null,"clientSecret":null,"capturedAt":"%6$s","version":2,\
                "remaining":{"amount":"42.50","currency":"EUR"},"unassigned":{"amount":"0.00","currency":"EUR"},\
                "owed":[],"mode":"TEST"}],"nextCursor":null}""".formatted(
                        payment.get("id").asText(),
                        orders.getFirst(),
                        Fixtures.USER,
                        payment.get("providerReference").asText(),
                        requestedAt,
                        updatedAt));
        assertThat(payment.get("providerReference").asText()).startsWith("sim_");
        assertThat(client.get("/payments/" + payment.get("id").asText()).json(200))
                .isEqualTo(payment);
    }

    @Test
    void a_declined_payment_tells_its_reason() {
        var payment = paymentOf(orders.getLast());

        assertThat(payment.get("status").asText()).isEqualTo("DECLINED");
        assertThat(payment.get("reason").asText()).isEqualTo("DECLINED_BY_PROVIDER");
        assertThat(payment.get("providerReference").isNull()).isTrue();
        assertThat(payment.has("capturedAt")).isFalse();
    }

    @Test
    void an_order_that_never_asked_has_no_payment_even_if_it_was_cancelled() {
        OrderId cancelled = Infrastructure.newOrder();
        surroundings.cancel(cancelled);

        assertThat(client.get("/payments?orderId=" + cancelled).json(200)).hasToString("""
                {"items":[],"nextCursor":null}""");
    }

    @Test
    void all_payments_come_in_pages_newest_first() {
        var first = client.get("/payments?limit=2").json(200);
        var second = client.get(
                        "/payments?limit=2&cursor=" + first.get("nextCursor").asText())
                .json(200);

        assertThat(orderIds(first)).containsExactly(orders.get(2) + "", orders.get(1) + "");
        assertThat(orderIds(second)).containsExactly(orders.get(0) + "");
        assertThat(second.get("nextCursor").isNull()).isTrue();
    }

    @Test
    void a_period_lists_the_payments_that_were_captured_on_the_days_of_its_zone() {
        Instant captured =
                Instant.parse(paymentOf(orders.getFirst()).get("capturedAt").asText());
        // These zones are 25 hours apart, so they never have the same date.
        LocalDate day = LocalDate.ofInstant(captured, ZoneId.of("Pacific/Kiritimati"));
        String path = "/payments?from=%s&to=%s&zone=".formatted(day, day);

        assertThat(orderIds(client.get(path + "Pacific/Kiritimati").json(200)))
                .contains(orders.getFirst().toString())
                .doesNotContain(orders.getLast().toString());
        assertThat(orderIds(client.get(path + "Pacific/Pago_Pago").json(200)))
                .doesNotContain(orders.getFirst().toString());
    }

    @Test
    void an_operator_switches_the_simulated_provider_to_worse_and_back() {
        var worse = "{\"declineRate\":0.5,\"failureRate\":0.25,\"latency\":\"2s\",\"outage\":true}";
        client.send("PUT", "/simulated-provider", worse).json(200);
        assertThat(client.get("/health").text()).contains("it is switched off");
        assertThat(client.get("/simulated-provider").json(200))
                .hasToString("{\"declineRate\":0.5,\"failureRate\":0.25,\"latency\":\"2000ms\",\"outage\":true}");
        client.send("PUT", "/simulated-provider", "{}").json(200);
        assertThat(client.get("/simulated-provider").json(200))
                .hasToString("{\"declineRate\":0.0,\"failureRate\":0.0,\"latency\":\"0ms\",\"outage\":false}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"declineRate\":1.1}", "{\"failureRate\":-1}", "{\"latency\":\"2\"}", "{\"what\":1}"})
    void a_switch_that_is_not_there_or_out_of_range_is_400(String body) {
        client.send("PUT", "/simulated-provider", body).json(400);
    }

    @Test
    void a_payment_that_nobody_answered_is_retried_with_its_key_when_an_operator_says_so() throws SQLException {
        OrderId order = Infrastructure.newOrder();
        givenAnUnresolvedCapture(order);
        var payment = paymentOf(order);
        assertThat(payment.get("status").asText()).isEqualTo("UNRESOLVED");

        Answer accepted = retry(payment.get("id").asText());

        assertThat(accepted.status()).isEqualTo(202);
        assertThat(accepted.header("Location"))
                .isEqualTo("/payments/" + payment.get("id").asText());
        await().until(() -> surroundings.eventsAbout(order).count() == 1);
        assertThat(paymentOf(order).get("status").asText()).isEqualTo("CAPTURED");
    }

    @Test
    void a_payment_that_is_not_stuck_is_not_retried() {
        var payment = paymentOf(orders.getFirst());
        var refused = retry(payment.get("id").asText());
        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.json().get("detail").asText()).contains("it is CAPTURED");
        assertThat(retry("019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071").status()).isEqualTo(404);
    }

    private void givenAnUnresolvedCapture(OrderId order) throws SQLException {
        var since = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        var capturing = new Capturing(Fixtures.aBill(order), false, new Asking(since, 3, since));
        try (var connection = service.bean(DataSource.class).getConnection()) {
            new PaymentStates().save(connection, List.of(new Change<>(null, new Unresolved(capturing, since))));
        }
    }

    private Answer retry(String payment) {
        return client.post("/payments/" + payment + "/retry", "");
    }

    @Test
    void whatever_cannot_be_answered_says_why() {
        assertThat(new RefusalTable(client, captured()).with("""
                GET    /payments/ABSENT       |                          |                   | 404 NOT_FOUND              |
                POST   /payments/ABSENT/retry |                          |                   | 404 NOT_FOUND              |
                POST   /payments              |                          | {}                | 405 METHOD_NOT_ALLOWED     | Allow: GET, HEAD
                DELETE /payments/THING        |                          |                   | 405 METHOD_NOT_ALLOWED     | Allow: GET, HEAD
                GET    /payments/THING/retry  |                          |                   | 405 METHOD_NOT_ALLOWED     | Allow: POST
                POST   /simulated-provider    |                          | {}                | 405 METHOD_NOT_ALLOWED     | Allow: GET, HEAD, PUT
                GET    /payments              | Accept: text/html        |                   | 406 NOT_ACCEPTABLE         |
                GET    /payments/THING        | Accept: application/xml  |                   | 406 NOT_ACCEPTABLE         |
                POST   /payments/THING/retry  |                          |                   | 409 CONFLICT               |
                POST   /payments/THING/retry  | If-Match: "1"            |                   | 412 PRECONDITION_FAILED    |
                POST   /payments/THING/retry  |                          | {"expectedVersion":1} | 409 PAYMENT_CHANGED    |
                POST   /payments/THING/repaid |                          | {"expectedVersion":1} | 409 PAYMENT_CHANGED    |
                POST   /payments/THING/repaid | Content-Type: application/x-www-form-urlencoded | {"expectedVersion":1} | 409 PAYMENT_CHANGED |
                POST   /payments/THING/retry  | Content-Type: text/plain | {"expectedVersion":1} | 409 PAYMENT_CHANGED |
                POST   /payments/THING/retry  | Content-Type: application/x-www-form-urlencoded | | 409 CONFLICT   |
                POST   /payments/THING/repaid |                          | {"version":1}     | 400 UNKNOWN_FIELD          |
                PUT    /simulated-provider    |                          | TOO_LARGE         | 413 BODY_TOO_LARGE         |
                PUT    /simulated-provider    | Content-Type: text/plain | off               | 415 UNSUPPORTED_MEDIA_TYPE | Accept: application/json
                PUT    /simulated-provider    |                          | {"outage":"true"} | 400 WRONG_TYPE             |
                PUT    /simulated-provider    |                          | {"failureRate":null} | 400 MISSING_FIELD       |
                GET    /payments/THING        | If-None-Match: unquoted  |                   | 400 INVALID_VALUE          |
                GET    /payments/1-1-1-1-1    |                          |                   | 400 MALFORMED_ID           |
                GET    /payments/019A0B1C-2D3E-7F40-8A1B-2C3D4E5F6071 |  |                   | 400 MALFORMED_ID           |
                GET    /payments?orderId=     |                          |                   | 400 MALFORMED_ID           |
                GET    /payments?orderId=x    |                          |                   | 400 MALFORMED_ID           |
                GET    /payments?userId=x     |                          |                   | 400 MALFORMED_ID           |
                GET    /payments?from=today   |                          |                   | 400 INVALID_VALUE          |
                GET    /payments?zone=Mars    |                          |                   | 400 INVALID_VALUE          |
                GET    /payments?to=2026-01-31&orderId=THING      |      |                   | 400 INVALID_VALUE          |
                GET    /payments?to=2026-01-31&needsSomebody=true |      |                   | 400 INVALID_VALUE          |
                GET    /payments?limit=0      |                          |                   | 400 INVALID_LIMIT          |
                GET    /payments?cursor=x     |                          |                   | 400 INVALID_CURSOR         |
                """).violations()).isEmpty();
    }

    @Test
    void a_body_without_a_declared_length_has_the_usual_limit() {
        IntFunction<Answer> sendInChunks = bytes -> client.send(
                "PUT",
                "/simulated-provider",
                BodyPublishers.fromPublisher(BodyPublishers.ofString("{\"x\":1}" + " ".repeat(bytes - 7))));

        sendInChunks.apply(65_536).problem(400, "UNKNOWN_FIELD");
        sendInChunks.apply(65_537).problem(413, "BODY_TOO_LARGE");
    }

    @Test
    void what_is_known_already_is_not_sent_again() {
        assertThat(Revalidation.violations(client, "/payments/" + captured())).isEmpty();
    }

    private String captured() {
        return paymentOf(orders.getFirst()).get("id").asText();
    }

    private JsonNode paymentOf(OrderId order) {
        return client.get("/payments?orderId=" + order).json(200).at("/items/0");
    }

    private static List<String> orderIds(JsonNode page) {
        return page.get("items").findValuesAsText("orderId");
    }
}
