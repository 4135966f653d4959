package dev.warren.edge.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.edge.testing.Announced;
import dev.warren.edge.testing.Owner;
import dev.warren.edge.testing.Wire;
import dev.warren.local.TestClient;
import dev.warren.local.TestClient.Answer;
import io.micronaut.context.annotation.Property;
import io.micronaut.runtime.server.EmbeddedServer;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@MicronautTest(transactional = false)
@Property(name = "micronaut.security.enabled", value = "true")
@Property(name = "edge.security.secret", value = TestTokens.SECRET)
@Property(name = "edge.cors.allowed-origins", value = "https://Shop.example:443/, http://localhost:5173")
@Property(name = "warren.gateway.routes", value = "path=/files to=carrier max-upload=1MB")
class CorsTest {

    private static final String SHOP = "https://shop.example";
    private static final String ALLOW_ORIGIN = "Access-Control-Allow-Origin";

    @Inject
    TestClient caller;

    @Inject
    Announced announced;

    @Inject
    EmbeddedServer server;

    private final Owner carrier = new Owner("carrier", "/vans");

    @BeforeEach
    void announceTheCarrier() {
        announced.all().add(carrier.instance());
    }

    @AfterEach
    void removeTheCarrier() {
        announced.all().clear();
        carrier.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/safe/mine", "/vans"})
    void a_preflight_needs_no_token_whichever_service_owns_the_path(String path) {
        Answer answer = preflight(SHOP, path);

        assertThat(answer.status()).isEqualTo(204);
        assertThat(all(answer, ALLOW_ORIGIN)).containsExactly(SHOP);
        assertThat(answer.header("Access-Control-Allow-Methods")).isEqualTo("PUT");
        assertThat(answer.header("Access-Control-Allow-Headers")).isEqualTo("authorization,idempotency-key");
        assertThat(answer.header("Access-Control-Allow-Credentials")).isNull();
        assertThat(carrier.asked()).isEmpty();
    }

    @Test
    void an_allowed_page_reads_responses_and_errors() {
        String token = "Bearer " + TestTokens.customer();
        List<Answer> answers = List.of(
                caller.get("/safe/mine", "Origin", SHOP, "Authorization", token),
                caller.get("/safe/mine", "Origin", SHOP),
                caller.get("/safe/mine", "Origin", SHOP, "Authorization", "Bearer nonsense"),
                caller.get("/safe/operators", "Origin", SHOP, "Authorization", token),
                caller.get("/nowhere", "Origin", SHOP),
                caller.post("/vans", "x".repeat(66_000), "Origin", SHOP),
                caller.post("/files", "x".repeat(66_000), "Origin", SHOP));

        assertThat(answers).extracting(Answer::status).containsExactly(200, 401, 401, 403, 404, 413, 200);
        assertThat(answers).allSatisfy(answer -> {
            assertThat(all(answer, ALLOW_ORIGIN)).containsExactly(SHOP);
            assertThat(answer.header("Access-Control-Expose-Headers")).isEqualTo("*");
        });
    }

    @Test
    void headers_that_the_owner_of_a_path_has_set_are_not_repeated() {
        carrier.does((exchange, asked) -> {
            exchange.getResponseHeaders().add(ALLOW_ORIGIN, SHOP);
            exchange.getResponseHeaders().add("Vary", "Accept, Origin");
            Owner.say(exchange, 200, new byte[0]);
        });

        Answer answer = caller.get("/vans", "Origin", SHOP);

        assertThat(all(answer, ALLOW_ORIGIN)).containsExactly(SHOP);
        assertThat(String.join(",", all(answer, "Vary"))).containsOnlyOnce("Origin");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://shop.example", "https://shop.example.org", "http://localhost:5174", "null"})
    void any_other_origin_reads_nothing(String origin) {
        Answer answer = caller.get("/safe/open", "Origin", origin);

        assertThat(answer.header(ALLOW_ORIGIN)).isNull();
        assertThat(all(answer, "Vary")).contains("Origin");
        assertThat(preflight(origin, "/safe/open").header(ALLOW_ORIGIN)).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "http://localhost:5173, 200",
        "http://api.example, 200",
        "http://localhost:5174, 403",
        "http://127.0.0.1:5173, 403",
        "https://elsewhere.example, 403",
        "null, 403"
    })
    void only_its_own_and_allowed_origins_reach_a_websocket(String origin, int status) throws IOException {
        try (Socket connection = Wire.connect(server.getPort())) {
            connection
                    .getOutputStream()
                    .write(("GET /vans HTTP/1.1\r\nHost: api.example\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                                    + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n"
                                    + "Origin: " + origin + "\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));

            assertThat(Wire.head(connection.getInputStream())).startsWith("HTTP/1.1 " + status);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"*", "null", "shop.example", "https://*.example", "https://shop.example/cart", "http://a:70000"})
    void a_value_that_is_not_an_origin_is_refused(String origin) {
        assertThatThrownBy(() -> new CorsSettings(List.of(SHOP, origin)))
                .hasMessageContainingAll("CORS_ORIGINS", "edge.cors.allowed-origins", '"' + origin + '"');
    }

    private Answer preflight(String origin, String path) {
        return caller.send(
                "OPTIONS",
                path,
                "",
                "Origin",
                origin,
                "Access-Control-Request-Method",
                "PUT",
                "Access-Control-Request-Headers",
                "authorization,idempotency-key");
    }

    private static List<String> all(Answer answer, String header) {
        return answer.response().headers().allValues(header);
    }
}
