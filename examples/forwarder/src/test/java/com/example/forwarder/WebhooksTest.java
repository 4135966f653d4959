package com.example.forwarder;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.standardwebhooks.Webhook;
import com.sun.net.httpserver.HttpServer;
import dev.warren.local.TestClient;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.local.fixtures.Flow;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs on a real broker and database, which the test kit finds or starts. */
@WithBrokerAndDatabase
class WebhooksTest {

    private static final String SECRET = "whsec_" + Base64.getEncoder().encodeToString(new byte[32]);
    private static final String PASSWORD = "a-password-for-this-test";

    private record Request(HttpHeaders headers, String body) {}

    private final ConcurrentLinkedQueue<Integer> failures = new ConcurrentLinkedQueue<>();
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final HttpServer receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);

    WebhooksTest() throws IOException {
        receiver.createContext("/", http -> {
            try (http) {
                String body = new String(http.getRequestBody().readAllBytes(), UTF_8);
                requests.add(new Request(HttpHeaders.of(http.getRequestHeaders(), (name, value) -> true), body));
                Integer failure = failures.poll();
                http.sendResponseHeaders(failure == null ? 204 : failure, -1);
            }
        });
        receiver.start();
    }

    @AfterEach
    void stop() {
        receiver.stop(0);
    }

    @Test
    void an_event_is_signed_and_posted_again_after_an_outage(TestDatabase database, TestVhost broker) throws Exception {
        failures.add(503);
        try (var service = start(database, broker)) {
            Flow flow = Flow.named("confirmed");
            flow.replay("forwarder", broker, service.warren()::awaitIdle);

            await().atMost(1, MINUTES).until(() -> requests.size() == 2);
            Request last = requests.getLast();
            new Webhook(SECRET).verify(last.body(), last.headers().map());
            assertEquals(requests.getFirst().body(), last.body());
            JsonNode event = new ObjectMapper().readTree(last.body());
            assertEquals(
                    last.headers().firstValue("webhook-id").orElseThrow(),
                    event.get("id").asText());
            assertEquals("order.confirmed.v1", event.get("type").asText());
            assertEquals(flow.order(), event.at("/data/orderId").asText());
            assertEquals("64.40", event.at("/data/total/amount").asText());
            assertEquals(0, service.warren().deadLetters().parked());
        }
    }

    @Test
    void every_change_of_a_confirmed_order_is_posted(TestDatabase database, TestVhost broker) throws Exception {
        try (var service = start(database, broker)) {
            for (String name : List.of("address-changed", "shipped-in-parts", "returned")) {
                Flow.named(name).replay("forwarder", broker, service.warren()::awaitIdle);
            }

            String bodies = requests.stream().map(Request::body).toList().toString();
            for (String type :
                    List.of("address-changed", "shipped", "shipment-corrected", "fulfilled", "items-returned")) {
                assertTrue(bodies.contains("\"type\":\"order." + type + ".v1\""), type);
            }
        }
    }

    @Test
    void the_console_shows_and_redrives_a_refused_event(TestDatabase database, TestVhost broker) throws Exception {
        failures.add(422);
        try (var service = start(database, broker)) {
            // A replay fails if an event becomes a dead letter.
            assertThrows(
                    AssertionError.class,
                    () -> Flow.named("confirmed").replay("forwarder", broker, service.warren()::awaitIdle));
            var console = new TestClient(URI.create(
                    "http://127.0.0.1:" + service.server().getAddress().getPort()));
            String list = "/warren/api/dead-letters";
            JsonNode letters = await().atMost(1, MINUTES)
                    .until(() -> console.get(list, login(PASSWORD)).json(200).get("items"), it -> it.size() == 1);
            assertEquals(200, console.get("/health/liveness").status());
            assertTrue(console.get("/prometheus").text().contains("warren_outbox_pending"));
            assertEquals(401, console.get(list).status());
            assertEquals(401, console.get(list, login("wrong")).status());

            console.post(list + "/" + letters.at("/0/id").asText() + "/redrive", "", login(PASSWORD));

            await().atMost(1, MINUTES).until(() -> requests.size() == 2);
        }
    }

    @Test
    void it_does_not_start_without_a_url_or_with_a_short_password() {
        var settings = new Settings(Map.of("FORWARDER_URL", "erp.example.com", "FORWARDER_CONSOLE_PASSWORD", "short"));

        assertTrue(assertThrows(IllegalArgumentException.class, settings::receiver)
                .getMessage()
                .contains("_URL"));
        assertThrows(IllegalArgumentException.class, settings::consolePassword);
    }

    private static String[] login(String password) {
        String credentials = Base64.getEncoder().encodeToString(("ada:" + password).getBytes(UTF_8));
        return new String[] {"Authorization", "Basic " + credentials, "X-Warren-Console", "1"};
    }

    private Main start(TestDatabase database, TestVhost broker) throws InterruptedException, IOException {
        return Main.start(new Settings(Map.of(
                "FORWARDER_URL",
                "http://127.0.0.1:" + receiver.getAddress().getPort(),
                "FORWARDER_SECRET",
                SECRET,
                "FORWARDER_CONSOLE_PASSWORD",
                PASSWORD,
                "MICRONAUT_SERVER_PORT",
                "0",
                "DATASOURCES_DEFAULT_URL",
                database.jdbcUrl(),
                "DATASOURCES_DEFAULT_USERNAME",
                database.owner(),
                "DATASOURCES_DEFAULT_PASSWORD",
                database.password(),
                "BROKER_URI",
                broker.amqpUri().toString())));
    }
}
