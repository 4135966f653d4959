package dev.warren.system.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.SharedRig;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What programs are answered through nginx, as it is by default and as the documentation has it. */
@ExtendWith(SharedRig.class)
@Tag("slow")
class NginxIT {

    private static final Path DOCUMENTATION = Path.of("../..", "docs", "operations", "deployment.md");
    private static final String DEFAULT = "location /warren/ { proxy_pass http://127.0.0.1:8080/; }";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration SOON = Duration.ofMinutes(2);

    private static Rig system;
    private static int port;
    private static String location;
    private static Nginx documented;

    private final HttpClient http = HttpClient.newHttpClient();

    @BeforeAll
    static void start(Rig rig) throws Exception {
        system = rig;
        Matcher example = Pattern.compile("(?s)```nginx\n(.*?)```").matcher(Files.readString(DOCUMENTATION));
        assertThat(example.find()).isTrue();
        port = rig.service("order-service").port();
        location = example.group(1);
        documented = new Nginx(location, port);
    }

    @AfterAll
    static void end() {
        if (documented != null) {
            documented.close();
        }
    }

    private HttpResponse<String> ask(String method, URI uri, String body, String... headers) throws Exception {
        var request = HttpRequest.newBuilder(uri)
                .timeout(SOON)
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body));
        return http.send((headers.length == 0 ? request : request.headers(headers)).build(), BodyHandlers.ofString());
    }

    private static URI outside(String path) {
        return URI.create(documented.uri() + "/warren" + path);
    }

    @Test
    void an_order_is_found_where_its_placing_was_told_and_is_not_sent_twice() throws Exception {
        String user = system.edge("user-service")
                .post("/users", Orders.user("Ada", "ada@example.com", "100.00"))
                .expect(201)
                .get("id")
                .asText();

        var placed = ask(
                "POST",
                outside("/orders"),
                JSON.writeValueAsString(Orders.order(user, "book", 1, "12.50", "pm_card_visa")));
        assertThat(placed.statusCode()).isEqualTo(202);
        URI order = placed.uri().resolve(placed.headers().firstValue("Location").orElseThrow());
        await().until(() -> ask("GET", order, "").body().contains("CONFIRMED"));
        var read = ask("GET", order, "", "Accept-Encoding", "gzip");

        assertThat(read.statusCode()).isEqualTo(200);
        String version = read.headers().firstValue("ETag").orElseThrow();
        assertThat(ask("GET", order, "", "If-None-Match", version).statusCode()).isEqualTo(304);
    }

    @Test
    void a_client_cannot_choose_the_forwarded_host_or_port() throws Exception {
        var received = new CompletableFuture<Headers>();
        HttpServer service = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        service.createContext("/", exchange -> {
            received.complete(exchange.getRequestHeaders());
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        service.start();
        try (var nginx = new Nginx(location, service.getAddress().getPort())) {
            URI orders = URI.create(nginx.uri() + "/warren/orders");

            ask("GET", orders, "", "X-Forwarded-Host", "other.example", "X-Forwarded-Port", "1");
        } finally {
            service.stop(0);
        }

        assertThat(received.getNow(new Headers()).keySet())
                .filteredOn(it -> it.startsWith("X-forwarded-"))
                .containsExactlyInAnyOrder("X-forwarded-for", "X-forwarded-proto", "X-forwarded-prefix");
    }

    @Test
    void the_feed_speaks_at_once_however_nginx_asks() throws Exception {
        try (var plain = new Nginx(DEFAULT, port)) {
            for (URI base : List.of(plain.uri(), documented.uri())) {
                var request = HttpRequest.newBuilder(URI.create(base + "/warren/events"))
                        .timeout(SOON);
                var feed = http.send(request.build(), BodyHandlers.ofInputStream());
                try (var lines = new BufferedReader(new InputStreamReader(feed.body(), UTF_8))) {
                    assertThat(lines.readLine()).isEqualTo("retry: 2000");
                    assertThat(lines.readLine()).isEqualTo(": here");
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {70_000, 900_000})
    void a_body_that_is_too_large_is_refused_with_the_reason(int bytes) throws Exception {
        try (var plain = new Nginx(DEFAULT, port)) {
            for (URI base : List.of(plain.uri(), documented.uri())) {
                var refused = ask("POST", URI.create(base + "/warren/orders"), "x".repeat(bytes));

                assertThat(refused.statusCode()).as(refused.body()).isEqualTo(413);
                JsonNode problem = JSON.readTree(refused.body());
                assertThat(problem.get("code").asText()).isEqualTo("BODY_TOO_LARGE");
            }
        }
    }
}
