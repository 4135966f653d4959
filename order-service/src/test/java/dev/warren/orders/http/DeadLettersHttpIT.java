package dev.warren.orders.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.local.TestClient.Answer;
import dev.warren.orders.OrderService;
import dev.warren.orders.RunningOrderService;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What order-service could not handle, as an operator sees it over HTTP and puts it right. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class DeadLettersHttpIT {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String CONSOLE = "/page/api/console/";

    @AutoClose
    private final RunningOrderService service = RunningOrderService.start(2, Map.of());

    /** Credit was reserved for an order, says user-service. */
    private static String reserved(String orderId) {
        return "{\"orderId\":\"%s\",\"userId\":\"%s\",\"amount\":{\"amount\":\"64.40\",\"currency\":\"EUR\"}}"
                .formatted(orderId, Bodies.USER);
    }

    private JsonNode parked(byte[] body) {
        String message = UUID.randomUUID().toString();
        service.say("user.credit-reserved.v1", message, UUID.randomUUID().toString(), body);
        return await().until(() -> letterOf(message), letter -> letter != null);
    }

    private JsonNode parked(String body) {
        return parked(body.getBytes(StandardCharsets.UTF_8));
    }

    private JsonNode letterOf(String message) {
        for (JsonNode letter :
                service.get("/dead-letters?status=PARKED&limit=200").json().get("items")) {
            if (letter.get("messageId").asText().equals(message)) {
                return letter;
            }
        }
        return null;
    }

    private static String path(JsonNode letter) {
        return "/dead-letters/" + letter.get("id").asText();
    }

    private static String code(Answer answer) {
        return answer.json().get("code").asText();
    }

    private String place() {
        return service.post("/orders", Bodies.anOrder()).id();
    }

    private String statusOf(String order) {
        return service.get("/orders/" + order).json().get("status").asText();
    }

    @Test
    void the_console_finds_a_dead_letter_by_its_order_and_refuses_an_unknown_parameter() {
        String order = UUID.randomUUID().toString();
        service.say("payment.captured.v1", UUID.randomUUID().toString(), order, "[]".getBytes(StandardCharsets.UTF_8));

        JsonNode found = await().until(
                        () -> service.get(CONSOLE + "dead-letters/search?q=" + order)
                                .json(200)
                                .get("items"),
                        it -> it.size() == 1);

        assertThat(found.at("/0/subject").asText()).isNotEmpty();
        assertThat(service.get(CONSOLE + "dead-letters?typ=x")
                        .json(400)
                        .get("detail")
                        .asText())
                .contains("no parameter typ");
        service.post(CONSOLE + "dead-letters/" + found.at("/0/id").asText() + "/discard", "{\"reason\":\"found\"}")
                .json(200);
    }

    @Test
    void a_gap_cannot_be_recovered_because_that_could_charge_for_lost_orders() {
        String gap = "gap/" + UUID.randomUUID() + "/recover";
        for (String route : List.of(gap, "period/recover", "restore/plan", "restore/recover")) {
            JsonNode refusal = service.post(CONSOLE + route, "{}").json(409);

            assertThat(refusal.get("code").asText()).isEqualTo("RECOVERY_REFUSED");
        }
    }

    @Test
    void a_pause_holds_the_events_and_deadlines_of_all_instances_while_orders_are_still_accepted() {
        String queue = OrderService.DESCRIPTION.participant().queue();
        String everywhere = "{\"name\":\"order-service\",\"scope\":\"service\"}";
        assertThat(service.post(CONSOLE + "handlers/pause", "{\"name\":\"order-service\"}")
                        .json(400)
                        .get("detail")
                        .asText())
                .contains("scope=service");
        String answered;
        String overdue;
        service.post(CONSOLE + "handlers/pause", everywhere).json(200);
        try {
            await().until(() -> consumers(queue) == 0);
            assertThat(service.get("/health")
                            .json(200)
                            .at("/details/messaging/details/handlers/order-service")
                            .asText())
                    .isEqualTo("paused");
            assertThat(service.get("/health").text()).contains("paused: by an operator");
            assertThat(service.get("/prometheus").text()).containsPattern("\\nwarren_handler_paused\\S* 1");
            answered = place();
            overdue = place();
            service.say(
                    "user.credit-reserved.v1",
                    UUID.randomUUID().toString(),
                    answered,
                    reserved(answered).getBytes(StandardCharsets.UTF_8));
            service.run("update orders set deadline = now() - interval '1 hour' where id = '%s'".formatted(overdue));

            await().until(() -> service.waiting(queue) == 1);
            await().until(() -> service.get("/prometheus").text().matches("(?s).*\\nwarren_deadlines_overdue\\S* 1.*"));
            assertThat(List.of(statusOf(answered), statusOf(overdue))).containsOnly("PLACED");
        } finally {
            service.post(CONSOLE + "handlers/resume", everywhere).json(200);
        }

        await().until(() -> statusOf(answered).equals("CREDIT_RESERVED")
                && statusOf(overdue).equals("CANCELLED"));
        await().until(() -> consumers(queue) == 2);
    }

    private long consumers(String queue) throws Exception {
        var broker = new ConnectionFactory();
        broker.setUri(service.vhost().amqpUri());
        try (var connection = broker.newConnection();
                var channel = connection.createChannel()) {
            return channel.consumerCount(queue);
        }
    }

    @Test
    void of_a_large_body_the_first_part_is_shown_with_the_size_of_the_whole() {
        JsonNode letter = service.get(path(parked("a" + "ü".repeat(50_000)))).json();
        assertThat(letter.get("body").asText()).isEqualTo("a" + "ü".repeat(32_767));
        assertThat(letter.get("bodySize").asInt()).isEqualTo(100_001);
    }

    @Test
    void an_answer_about_an_order_that_nobody_knows_is_read_mended_and_sent_back() throws Exception {
        JsonNode listed = parked(reserved(UUID.randomUUID().toString()));
        assertThat(listed.has("body")).as("lists show no bodies").isFalse();

        JsonNode letter = service.get(path(listed)).json();
        assertThat(letter.get("reason").asText()).contains("there is no such order");
        assertThat(letter.get("handler").asText()).isEqualTo("order-service");
        assertThat(letter.get("attempts").asInt()).isEqualTo(1);
        assertThat(letter.at("/headers/cloudEvents:type").asText()).isEqualTo("user.credit-reserved.v1");
        assertThat(letter.at("/headers/warren-history").size()).isEqualTo(1);
        assertThat(JSON.readTree(letter.get("body").asText()).get("userId").asText())
                .isEqualTo(Bodies.USER);

        String order = place();
        String edit =
                JSON.writeValueAsString(Map.of("version", letter.get("version").asInt(), "body", reserved(order)));
        assertThat(service.put(path(letter), edit).status()).isEqualTo(200);
        assertThat(code(service.put(path(letter), edit))).isEqualTo("CHANGED_MEANWHILE");
        assertThat(service.post(path(letter) + "/redrive", "").status()).isEqualTo(202);
        await().until(() -> statusOf(order).equals("CREDIT_RESERVED"));
        await().until(() ->
                service.get(path(letter)).json().get("status").asText().equals("HANDLED"));
        assertThat(service.get(path(letter)).json().get("deeds").findValuesAsText("action"))
                .containsExactly("EDITED", "REDRIVEN");
        assertThat(code(service.post(path(letter) + "/redrive", ""))).isEqualTo("NOT_PARKED");
    }

    @Test
    void what_is_no_text_is_shown_and_mended_in_base64() {
        JsonNode letter = parked(new byte[] {(byte) 0xff, 0});
        assertThat(service.get(path(letter)).json().get("bodyBase64").asText()).isEqualTo("/wA=");
        String base64 = Base64.getEncoder().encodeToString(new byte[] {'{', '}'});
        var edited = service.put(path(letter), "{\"version\":1,\"bodyBase64\":\"%s\"}".formatted(base64));
        assertThat(edited.json().get("body").asText()).isEqualTo("{}");
        var discarded = service.delete(path(letter) + "?reason=noise").json();
        assertThat(discarded.get("status").asText()).isEqualTo("DISCARDED");
    }

    @Test
    void a_bulk_redrive_with_an_unknown_selection_is_refused() {
        JsonNode letter = parked("not JSON");

        assertThat(code(service.post(
                        "/dead-letters/redrive?id=" + letter.get("id").asText(), "")))
                .isEqualTo("UNKNOWN_FIELD");
        assertThat(code(service.get("/dead-letters/forecast?reson=JSON"))).isEqualTo("UNKNOWN_FIELD");
        assertThat(service.get(path(letter)).json().get("version").asInt()).isEqualTo(1);
    }

    @Test
    void many_are_sent_back_in_the_background_and_one_that_fails_again_is_reported() {
        JsonNode letter = parked(reserved(UUID.randomUUID().toString()));
        var started = service.post("/dead-letters/redrive?type=user.credit-reserved.v1&reason=no%20such%20ORDER", "");
        assertThat(started.status()).isEqualTo(202);
        assertThat(started.header("Location")).isEqualTo("/dead-letters/redrives/" + started.id());
        JsonNode ended = await().until(
                        () -> service.get(started.header("Location")).json(),
                        redrive -> !redrive.get("status").asText().equals("RUNNING"));
        assertThat(ended.get("status").asText()).isEqualTo("STOPPED");
        assertThat(ended.get("outcome").asText()).contains("failed again");
        assertThat(service.delete(path(letter) + "?reason=nobody%20knows%20it").status())
                .isEqualTo(200);
    }

    @Test
    void what_cannot_be_done_is_refused_with_what_to_do_instead() {
        JsonNode letter = parked(reserved(UUID.randomUUID().toString()));
        assertThat(service.delete(path(letter)).status()).isEqualTo(400);
        for (String edit : List.of(
                "{}",
                "{'version':1,'bodyBase64':'?'}",
                "{'version':1,'body':'a','bodyBase64':'YQ=='}",
                "{'version':1,'body':'{'}",
                "{'version':1,'type':'a b'}",
                "{'version':1,'headers':{'':'x'}}")) {
            assertThat(service.put(path(letter), edit.replace('\'', '"')).status())
                    .as(edit)
                    .isEqualTo(400);
        }
        assertThat(service.get(path(letter)).json().get("version").asInt()).isEqualTo(1);
        service.delete(path(letter) + "?reason=done");
        assertThat(code(service.delete(path(letter) + "?reason=done"))).isEqualTo("NOT_PARKED");
    }

    @Test
    void a_request_whose_answer_was_lost_is_said_again_under_a_new_id() {
        String order = place();
        service.hearOf(order);
        assertThat(service.post("/orders/" + order + "/resend", "").status()).isEqualTo(202);
        var again = service.hearOf(order).getProperties();
        assertThat(again.getType()).isEqualTo("order.placed.v2");
        assertThat(again.getHeaders().get("cloudEvents:sequence")).hasToString("2");
        assertThat(statusOf(order)).isEqualTo("PLACED");
        assertThat(service.post("/orders/" + Bodies.USER + "/resend", "").status())
                .isEqualTo(404);
    }

    @Test
    void a_forecast_tells_what_a_redrive_would_do_and_does_nothing() {
        String unknown = UUID.randomUUID().toString();
        parked(reserved(unknown));
        JsonNode mended = parked(reserved(unknown));
        String order = place();
        service.put(
                        path(mended),
                        JSON.createObjectNode()
                                .put("version", 1)
                                .put("body", reserved(order))
                                .toString())
                .json(200);

        assertThat(service.get("/dead-letters/forecast?reason=" + unknown)
                        .json(200)
                        .get("summary")
                        .asText())
                .startsWith("1 of 2 would be handled; 1 would fail again")
                .contains("no such order");
        assertThat(statusOf(order)).isEqualTo("PLACED");
    }
}
