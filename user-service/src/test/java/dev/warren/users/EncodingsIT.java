package dev.warren.users;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.events.Catalogue;
import dev.warren.events.EventContract;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.events.UserLookup;
import dev.warren.internal.codec.Cbor;
import dev.warren.internal.codec.Encodings;
import dev.warren.local.TestClient;
import dev.warren.local.internal.service.RunningService;
import dev.warren.messaging.requests.Format;
import dev.warren.messaging.requests.Requests;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A running service that publishes Protobuf, among neighbours of every encoding. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class EncodingsIT {

    private static final Duration AT_MOST = Duration.ofMinutes(1);
    private static final String CBOR = "application/cbor";
    private static final String PROTOBUF = "application/protobuf";

    @AutoClose
    private final Infrastructure surroundings = new Infrastructure();

    private final RunningService service = surroundings.startService(Map.of("messaging.encoding", "protobuf"));
    private final TestClient caller = service.client();

    @Test
    void cbor_over_http_leads_to_protobuf_with_the_callers_trace_and_baggage() {
        String queue = surroundings.listen("user.events");
        UserId user = register();

        var event = await().until(
                        () -> surroundings.take(queue).stream()
                                .filter(it -> new String(it.getBody(), UTF_8)
                                        .contains(user.value().toString()))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow()
                .getProps();
        assertThat(event.getContentType()).isEqualTo(PROTOBUF);
        assertThat(event.getHeaders().get("baggage")).hasToString("tenant=acme");
        assertThat(event.getHeaders().get("tracestate")).hasToString("a=1");
    }

    @Test
    void each_encoding_has_its_own_tag_and_either_allows_a_change() {
        String path = "/users/" + register().value();
        String json = caller.get(path).header("ETag");
        String cbor = caller.get(path, "Accept", CBOR).header("ETag");

        var known = caller.get(path, "Accept", CBOR, "If-None-Match", cbor);
        assertThat(known.status()).isEqualTo(304);
        assertThat(known.header("ETag")).isEqualTo(cbor);
        assertThat(known.header("Vary")).isEqualTo("Accept");
        assertThat(caller.send("HEAD", path, "", "Accept", CBOR).header("ETag")).isEqualTo(cbor);
        assertThat(caller.get(path, "Accept", CBOR, "If-None-Match", json).status())
                .isEqualTo(200);
        assertThat(caller.get(path, "If-None-Match", cbor).status()).isEqualTo(200);
        assertThat(caller.send("PATCH", path, "{\"name\":\"Bo\"}", "If-Match", cbor, "Accept", CBOR)
                        .header("Content-Type"))
                .isEqualTo(CBOR);
        caller.send("PATCH", path, "{\"name\":\"Cy\"}", "If-Match", cbor).problem(412, "PRECONDITION_FAILED");
    }

    @Test
    void a_request_is_answered_alike_in_every_format() {
        var requests = service.bean(Requests.class);
        await().until(requests::isOpen);
        var question = new UserLookup(register());

        assertThat(Stream.of(Format.values())
                        .map(format -> requests.ask(
                                        EventContract.request(Catalogue.USER_LOOKUP), question, AT_MOST, format)
                                .join())
                        .distinct())
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {CBOR, PROTOBUF})
    void an_event_is_consumed_and_a_dead_letter_is_read_and_mended_as_json(String contentType) {
        UserId user = register();
        OrderId first = Infrastructure.newOrder();
        OrderId second = Infrastructure.newOrder();
        place(first, user, contentType, 1);
        String path = parked(place(second, user, contentType, 0));
        surroundings.awaitEvents(first.value(), "user.credit-reserved.v1 1");

        JsonNode letter = caller.get(path).json(200);
        assertThat(letter.get("contentType").asText()).isEqualTo(contentType);
        assertThat(letter.get("reason").asText()).contains("$.items[0].quantity");
        var edit = JsonNodeFactory.instance
                .objectNode()
                .put("version", letter.get("version").asInt())
                .put("body", letter.get("body").asText().replace("\"quantity\":0", "\"quantity\":1"));
        caller.send("PUT", path, edit.toString()).json(200);
        caller.post(path + "/redrive", "");

        surroundings.awaitEvents(second.value(), "user.credit-reserved.v1 1");
    }

    @Test
    void an_erasure_finds_an_id_in_any_encoding_even_in_chunks() {
        String id = register().value().toString();
        byte[] json = ("{\"userId\":\"" + id + "\"}").getBytes(UTF_8);
        // 0x72 begins a text of 18 bytes.
        byte[] chunks = ("\u007fr" + id.substring(0, 18) + "r" + id.substring(18) + "\u00ff")
                .getBytes(StandardCharsets.ISO_8859_1);
        var letters = List.of(
                parkPersonal(CBOR, chunks),
                parkPersonal(CBOR, Cbor.encode(json)),
                parkPersonal(PROTOBUF, Encodings.of(PROTOBUF).orElseThrow().fromJson("user.updated.v1", json)));

        assertThat(caller.send("DELETE", "/users/" + id + "?force=true", "").status())
                .isEqualTo(202);

        assertThat(letters).allMatch(path -> caller.get(path).status() == 404);
    }

    private UserId register() {
        String json = """
                {"name": "Ada", "email": "ada@example.com", "creditLimit": {"amount": "100.00", "currency": "EUR"}}""";
        var answer = caller.send(
                "POST",
                "/users",
                BodyPublishers.ofByteArray(Cbor.encode(json.getBytes(UTF_8))),
                "Content-Type",
                CBOR,
                "traceparent",
                "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01",
                "tracestate",
                "a=1",
                "baggage",
                "tenant=acme");
        return new UserId(UUID.fromString(answer.id()));
    }

    private UUID place(OrderId order, UserId user, String contentType, int quantity) {
        var placed = surroundings.placedInVersion1(order, user, Money.parse("EUR 10.00"));
        String json = new String(placed.body(), UTF_8).replace("\"quantity\":1", "\"quantity\":" + quantity);
        surroundings.publish(
                placed.exchange(),
                placed.properties().builder().contentType(contentType).build(),
                Encodings.of(contentType).orElseThrow().fromJson(placed.routingKey(), json.getBytes(UTF_8)));
        return placed.id();
    }

    private String parkPersonal(String contentType, byte[] body) {
        UUID id = UUID.randomUUID();
        // The test's neighbour routes by the type.
        surroundings.publish(
                "",
                new BasicProperties.Builder()
                        .messageId(id.toString())
                        .type(UserService.DESCRIPTION.participant().queue())
                        .contentType(contentType)
                        .build(),
                body);
        return parked(id);
    }

    private String parked(UUID message) {
        String query = "select id from dead_letters where message_id = '%s'".formatted(message);
        return "/dead-letters/"
                + await().until(() -> surroundings.texts(query), ids -> !ids.isEmpty())
                        .getFirst();
    }
}
