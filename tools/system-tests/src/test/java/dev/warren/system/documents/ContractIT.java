package dev.warren.system.documents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.fixtures.TestSeed;
import dev.warren.local.TestClient;
import dev.warren.system.node.NodePrograms;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.SharedRig;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.ResponseInfo;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The running system keeps to its documents, as far as somebody can tell who knows nothing else. How many requests each operation gets is
 * {@code -Dwarren.requests}, which ones {@code -Dwarren.seed}.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(SharedRig.class)
@Order(SharedRig.LAST)
@Tag("slow")
class ContractIT {

    private static final Logger log = LoggerFactory.getLogger(ContractIT.class);
    private static final int REQUESTS =
            Integer.getInteger("warren.requests", Boolean.getBoolean("warren.long") ? 20 : 8);
    private static final int MORE_TRIES = 1000;
    private static final long SEED = TestSeed.of(ContractIT.class);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static Rig system;
    private static String orders;

    @BeforeAll
    static void start(Rig rig) {
        system = rig;
        orders = base("order-service");
    }

    private static String base(String service) {
        return "http://127.0.0.1:" + system.service(service).port();
    }

    @Test
    void the_documents_are_served_as_they_are_checked_in() throws Exception {
        assertThat(get("/openapi", "*/*").body()).isEqualTo(checkedIn(DocumentsCommand.OPENAPI));
        assertThat(get("/asyncapi", "application/yaml").body()).isEqualTo(checkedIn(DocumentsCommand.ASYNCAPI));
        assertThat(JSON.readTree(get("/openapi", "application/json").body())
                        .at("/openapi")
                        .asText())
                .isEqualTo("3.1.0");
        assertThat(get("/asyncapi", "*/*").headers().firstValue("Content-Disposition"))
                .hasValue("inline; filename=asyncapi.yaml");
        assertThat(get("/openapi", "text/csv").statusCode()).isEqualTo(406);
    }

    private static String checkedIn(Path document) throws IOException {
        return Files.readString(Path.of("../..").resolve(document));
    }

    @Test
    void every_schema_is_served_under_the_name_that_events_give_it() throws Exception {
        var listed = JSON.readTree(get("/schemas", "application/json").body()).get("items");

        assertThat(listed).hasSizeGreaterThan(16);
        for (JsonNode schema : listed) {
            var served = get(schema.get("path").asText(), "*/*");
            assertThat(served.headers().firstValue("Content-Type")).hasValue("application/schema+json");
            assertThat(JSON.readTree(served.body()).get("$id")).isEqualTo(schema.get("id"));
        }
        assertThat(get("/schemas/order.placed.v99", "*/*").statusCode()).isEqualTo(404);
    }

    /** A generated client accepts only the media types that the document lists. The requests change nothing. */
    @Test
    void an_operation_without_a_response_body_serves_a_client_that_accepts_only_problems() throws Exception {
        var operations = new ArrayList<String>();
        JsonNode paths =
                JSON.readTree(get("/openapi", "application/json").body()).get("paths");
        for (var path : paths.properties()) {
            for (var operation : path.getValue().properties()) {
                if (operation.getValue().get("responses").properties().stream()
                        .noneMatch(it ->
                                it.getKey().startsWith("2") && it.getValue().has("content"))) {
                    String target = path.getKey()
                                    .replaceAll("\\{\\w+}", UUID.randomUUID().toString()) + "?unknown=1";
                    var request = HttpRequest.newBuilder(URI.create(orders + target))
                            .method(
                                    operation.getKey().toUpperCase(Locale.ROOT),
                                    HttpRequest.BodyPublishers.ofString("{}"))
                            .headers("Accept", "application/problem+json", "Content-Type", "application/json");
                    int status = HTTP.send(request.build(), HttpResponse.BodyHandlers.discarding())
                            .statusCode();
                    operations.add(operation.getKey() + " " + path.getKey() + " " + status);
                }
            }
        }

        assertThat(operations).hasSizeGreaterThan(6).noneMatch(it -> it.endsWith(" 406"));
        assertThat(get("/orders", "application/problem+json").statusCode()).isEqualTo(406);
    }

    @Test
    void the_page_for_people_brings_all_that_it_needs() throws Exception {
        var page = get("/openapi/view", "text/html");

        assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
                .contains("default-src 'none'", "script-src 'self'");
        assertThat(page.body()).doesNotContain("http:", "https:", "<style", "onload");
        for (String part : Set.of("swagger-ui.css", "swagger-ui-bundle.js", "warren.js", "favicon-32x32.png")) {
            assertThat(page.body()).contains("view/" + part);
            assertThat(get("/openapi/view/" + part, "*/*").statusCode())
                    .as(part)
                    .isEqualTo(200);
        }
    }

    @Test
    void a_listener_in_another_language_understands_every_event_of_an_order() throws IOException {
        var broker = system.broker().administrator();
        String uri = "amqp://%s:%s@127.0.0.1:%s/%s"
                .formatted(broker.getUsername(), broker.getPassword(), broker.getPort(), broker.getVirtualHost());
        var listening = NodePrograms.run("listener.mjs", uri, orders, base("user-service"));

        assertThat(listening.succeeded()).as(listening.tail()).isTrue();
        assertThat(listening.tail())
                .contains(
                        "order.placed.v2",
                        "user.credit-reserved.v1",
                        "order.payment-requested.v1",
                        "payment.captured.v1",
                        "order.confirmed.v1",
                        "notification.sent.v1");
    }

    /** The last: what it asks for at random keeps the services busy. */
    @Test
    @Order(Integer.MAX_VALUE)
    void every_operation_answers_as_documented_whatever_it_is_asked() throws Exception {
        var contract =
                new Contract(JSON.readTree(get("/openapi", "application/json").body()));
        var random = new Random(SEED);
        var values = new AnyValue(contract, random);
        var done = new HashSet<Operation>();
        int refused = 0;
        try {
            for (Operation operation : contract.operations()) {
                for (int i = 0; i < REQUESTS; i++) {
                    var call = i % 2 == 0
                            ? ApiCall.right(operation, values, random)
                            : ApiCall.wrong(operation, values, random);
                    int status = assertDocumented(contract, call);
                    if (status < 300) {
                        done.add(operation);
                    } else if (!call.isRight()) {
                        refused++;
                    }
                }
                // A schema cannot state every rule, such as the allowed return URLs, so it may take more tries.
                for (int i = 0; i < MORE_TRIES && operation.isAlwaysThere() && !done.contains(operation); i++) {
                    if (assertDocumented(contract, ApiCall.right(operation, values, random)) < 300) {
                        done.add(operation);
                    }
                }
            }
        } finally {
            restore(system);
        }
        log.info(
                "{} operations, {} requests each, {} wrong ones refused; seed {}",
                contract.operations().size(),
                REQUESTS,
                refused,
                SEED);
        assertThat(contract.operations())
                .filteredOn(Operation::isAlwaysThere)
                .as("done at least once, seed %s", SEED)
                .allMatch(done::contains);
        assertThat(refused).as("wrong requests, seed %s", SEED).isGreaterThan(REQUESTS);
    }

    private static int assertDocumented(Contract contract, ApiCall call) throws Exception {
        HttpResponse<String> answer = HTTP.send(
                call.to(orders),
                begun -> isEndless(begun)
                        ? TestClient.unread()
                        : BodyHandlers.ofString().apply(begun));
        int status = answer.statusCode();
        String seen = "%s, seed %s: %s %s".formatted(call, SEED, status, answer.body());
        assertThat(status).as(seen).isLessThan(500);
        assertThat(call.operation().documents(status)).as("documented: " + seen).isTrue();
        if (!call.isRight()) {
            assertThat(status).as(seen).isBetween(400, 499);
        }
        if (!answer.body().isEmpty()) {
            String mediaType = answer.headers()
                    .firstValue("Content-Type")
                    .orElse("")
                    .replaceAll(";.*", "")
                    .strip();
            String schema = call.operation().answer(status, mediaType);
            assertThat(contract.schema(schema).isMissingNode())
                    .as("documented %s: %s", mediaType, seen)
                    .isFalse();
            if (mediaType.endsWith("json")) {
                assertThat(contract.errors(schema, answer.body())).as(seen).isEmpty();
            }
        }
        return status;
    }

    private static boolean isEndless(ResponseInfo answer) {
        return answer.headers().firstValue("Content-Type").orElse("").startsWith("text/event-stream");
    }

    /** No price list, and a provider that is well. */
    static void restore(Rig system) throws IOException {
        var door = system.edge("order-service");
        for (String sku : door.read("/prices?limit=200").findValuesAsText("sku")) {
            door.delete("/prices?sku=" + URLEncoder.encode(sku, StandardCharsets.UTF_8))
                    .expect(204);
        }
        system.edge("payment-service")
                .put("/simulated-provider", JSON.createObjectNode())
                .expect(200);
    }

    private static HttpResponse<String> get(String path, String accept) throws Exception {
        return HTTP.send(
                HttpRequest.newBuilder(URI.create(orders + path))
                        .header("Accept", accept)
                        .build(),
                BodyHandlers.ofString());
    }
}
