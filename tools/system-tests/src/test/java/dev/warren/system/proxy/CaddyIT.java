package dev.warren.system.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import dev.warren.system.http.Edge;
import dev.warren.system.production.PublicPaths;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.SharedRig;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the production deployment's Caddy lets other machines reach. */
@ExtendWith(SharedRig.class)
@Tag("slow")
class CaddyIT {

    /** Left out of the Caddyfile on purpose: they are for programs on the server. */
    private static final Set<String> EXCLUDED = Set.of(
            "/info",
            "/loggers",
            "/loggers/{name}",
            "/prometheus",
            "/registry",
            "/registry/{name}",
            "/registry/{name}/{id}");

    private static final String NOT_PUBLISHED = "NOT_PUBLISHED";
    private static final String ID = UUID.randomUUID().toString();

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final List<Headers> RECEIVED = new CopyOnWriteArrayList<>();

    private static HttpServer added;
    private static Caddy caddy;

    @BeforeAll
    static void start(Rig rig, @TempDir Path folder) throws IOException {
        added = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        added.createContext("/", exchange -> {
            RECEIVED.add(exchange.getRequestHeaders());
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        added.start();
        var ports = new HashMap<>(Map.of("gifts", added.getAddress().getPort()));
        rig.names().forEach(name -> ports.put(name, rig.service(name).port()));
        caddy = new Caddy(ports, PublicPaths.rows("gifts", "/gifts/* /files/** /a.b"), folder);
    }

    @AfterAll
    static void stop() {
        added.stop(0);
        if (caddy != null) {
            caddy.close();
        }
    }

    @Test
    void every_route_of_the_shop_reaches_its_service_or_is_excluded_on_purpose(Rig rig) throws Exception {
        var routes = new TreeSet<>(Set.of("/page/api/console/{+path}"));
        new YAMLMapper()
                .readTree(Path.of("../../order-service/src/main/resources/openapi.yaml")
                        .toFile())
                .get("paths")
                .fieldNames()
                .forEachRemaining(routes::add);
        for (JsonNode instance : rig.edge("order-service").read("/services").get("items")) {
            if (rig.names().contains(instance.get("name").asText())) {
                instance.get("routes").forEach(route -> routes.add(route.asText()));
            }
        }
        assertThat(routes).containsAll(EXCLUDED).contains("/payments/{id}", "/page/api/totals");

        // It answers no other method, and has its own test.
        routes.remove("/events/socket");

        for (String route : routes) {
            // Only the service that has a path answers an unknown method with 405.
            var response = send("PROPFIND", route.replaceAll("\\{[^}]*}", ID), "");
            assertThat(response.body())
                    .as("%s must be in deploy/production/Caddyfile with its service, or in EXCLUDED", route)
                    .contains(EXCLUDED.contains(route) ? NOT_PUBLISHED : "METHOD_NOT_ALLOWED");
        }
    }

    @Test
    void the_live_page_gets_its_files_and_each_services_state(Rig rig) throws Exception {
        for (String path : List.of("/", "/page/page.js", "/page/console/dom.js", "/openapi/view/warren.js")) {
            assertThat(send("GET", path, "").statusCode()).as(path).isEqualTo(200);
        }
        for (String service : rig.names()) {
            assertThat(send("GET", "/services/" + service + "/prometheus", "").body())
                    .contains("application=\"" + service + "\"");
            assertThat(send("GET", "/services/" + service + "/dead-letters?limit=1", "")
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void an_added_service_that_the_gateway_publishes_stays_unreachable(Rig rig) throws Exception {
        Edge gateway = rig.edge("order-service");
        try (var registered = new AddedInstance(
                rig,
                "gifts",
                added.getAddress().getPort(),
                List.of("/gifts/list/all", "/orders/{id}/gift", "/page/api/gift/list"))) {
            List<String> paths = List.of(
                    "/orders/" + ID + "/gift",
                    "/page/api/gift/list",
                    "/gifts/list/all",
                    "/services/gifts/health",
                    "/services/" + registered.id() + "/health");
            for (String path : paths) {
                registered.announce();
                await().untilAsserted(() ->
                        assertThat(gateway.get(path).status()).as(path).isEqualTo(204));
            }
            RECEIVED.clear();

            for (String path : paths) {
                for (String disguised : List.of(
                        path, "/services/order-service" + path, path + "/../../../../orders", "/page/%2e%2e" + path)) {
                    assertThat(send("GET", disguised, "", "Via", "1.1 other").statusCode())
                            .as(disguised)
                            .isEqualTo(404);
                }
            }

            assertThat(RECEIVED).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/gifts/1, 204",
        "/gifts, 404",
        "/gifts/1/secret, 404",
        "/files, 204",
        "/files/a/b, 204",
        "/files/../secret, 404",
        "/files/%2E%2E%2Fsecret, 404",
        "/filesystem, 404",
        "/a.b, 204",
        "/axb, 404"
    })
    void the_operator_publishes_exactly_the_named_paths(String path, int status) throws Exception {
        assertThat(send("GET", path, "").statusCode()).isEqualTo(status);
    }

    @Test
    void a_service_sees_the_clients_address_and_nothing_that_the_client_claims() throws Exception {
        String[] claims = {"X-Forwarded-For", "192.0.2.1", "Forwarded", "for=192.0.2.1", "X-Forwarded-Prefix", "/a"};

        send("GET", "/gifts/1", "", claims);

        Headers received = RECEIVED.getLast();
        assertThat(received.get("X-Forwarded-For")).containsExactly("127.0.0.1");
        assertThat(received).doesNotContainKeys("Forwarded", "X-forwarded-prefix");
    }

    @ParameterizedTest
    @CsvSource({"/orders, 70000", "/orders, 5000000", "/payments/a/refunds, 900000"})
    void an_oversized_body_gets_413(String path, int bytes) throws Exception {
        var response = send("POST", path, "x".repeat(bytes));

        assertThat(response.statusCode()).as(response.body()).isEqualTo(413);
    }

    /** The rig simulates payments, so its payment-service does not have this route. */
    @Test
    void stripes_webhook_reaches_payment_service_with_a_megabyte(@TempDir Path folder) throws Exception {
        try (var other = new Caddy(Map.of("payment-service", added.getAddress().getPort()), "", folder)) {
            var event = HttpRequest.newBuilder(other.uri("/webhooks/stripe"))
                    .POST(BodyPublishers.ofByteArray(new byte[1 << 20]));

            assertThat(HTTP.send(event.build(), BodyHandlers.discarding()).statusCode())
                    .isEqualTo(204);
        }
    }

    @Test
    void the_feed_and_its_websocket_are_not_buffered() throws Exception {
        var feed = HTTP.send(HttpRequest.newBuilder(caddy.uri("/events")).build(), BodyHandlers.ofInputStream());
        try (var lines = new BufferedReader(new InputStreamReader(feed.body(), UTF_8))) {
            assertThat(lines.readLine()).isEqualTo("retry: 2000");
        }

        URI socket = URI.create(caddy.uri("/events/socket").toString().replace("http", "ws"));
        assertThat(HTTP.newWebSocketBuilder().buildAsync(socket, new WebSocket.Listener() {}))
                .succeedsWithin(Duration.ofMinutes(1))
                .satisfies(WebSocket::abort);
    }

    private static HttpResponse<String> send(String method, String path, String body, String... headers)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(caddy.uri(path))
                .timeout(Duration.ofMinutes(2))
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body));
        return HTTP.send((headers.length == 0 ? request : request.headers(headers)).build(), BodyHandlers.ofString());
    }
}
