package dev.warren.edge.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.warren.edge.testing.Wire;
import dev.warren.internal.codec.Cbor;
import dev.warren.local.TestClient;
import dev.warren.local.TestClient.Answer;
import io.micronaut.context.annotation.Property;
import io.micronaut.context.annotation.Requires;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.runtime.server.EmbeddedServer;
import io.micronaut.security.annotation.Secured;
import io.micronaut.security.rules.SecurityRule;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@MicronautTest(transactional = false)
@Property(name = "test.crates", value = "true")
@Property(name = "micronaut.security.enabled", value = "true")
@Property(name = "edge.security.secret", value = "0123456789abcdefghijklmnopqrstuvwxyz0123456789")
@Property(name = "endpoints.loggers.sensitive", value = "false")
@Property(name = "endpoints.loggers.write-sensitive", value = "false")
class UnreadFieldsTest {

    private static final String CANCEL = "/crates/7/cancel";

    @Inject
    TestClient caller;

    @Inject
    Crates crates;

    @BeforeEach
    void forgetCalls() {
        crates.calls.set(0);
    }

    @ParameterizedTest
    @CsvSource({"POST, /crates/7/cancel", "DELETE, /crates/7", "GET, /crates/7"})
    void a_route_without_a_body_refuses_a_field_before_it_acts(String method, String path) {
        Answer answer = caller.send(method, path, "{\"items\":[{\"sku\":\"TEA\"}]}");

        assertThat(answer.problem(400, "UNKNOWN_FIELD").get("detail").asText())
                .contains("items is not a field", "To run all of it, send no body or {}");
        assertThat(crates.calls).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", " { }\n", "\n", "null"})
    void a_body_without_fields_is_accepted_under_any_type_and_in_chunks(String body) {
        caller.post(CANCEL, body).json(200);
        caller.post(CANCEL, body, "Content-Type", MediaType.APPLICATION_FORM_URLENCODED)
                .json(200);
        inChunks(body).json(200);
        assertThat(crates.calls).hasValue(3);
    }

    @Test
    void a_body_that_arrives_after_the_route_is_chosen_is_awaited(EmbeddedServer server) throws IOException {
        try (var connection = Wire.connect(server.getPort())) {
            String head = "POST %s HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\nContent-Length: 2\r\n\r\n"
                    .formatted(CANCEL);
            connection.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
            assertThat(Wire.head(connection.getInputStream())).startsWith("HTTP/1.1 100");

            connection.getOutputStream().write("{}".getBytes(StandardCharsets.UTF_8));

            assertThat(Wire.head(connection.getInputStream())).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void no_other_form_of_a_body_is_ignored() {
        caller.post(CANCEL, "sku=TEA", "Content-Type", MediaType.APPLICATION_FORM_URLENCODED)
                .problem(400, "MALFORMED_JSON");
        caller.post(CANCEL, "{} {\"sku\":\"TEA\"}").problem(400, "MALFORMED_JSON");
        caller.post(CANCEL, "[\"TEA\"]").problem(400, "WRONG_TYPE");
        inChunks("{\"sku\":\"TEA\"}").problem(400, "UNKNOWN_FIELD");
        inChunks(" ".repeat(70_000)).problem(413, "BODY_TOO_LARGE");
        assertThat(crates.calls).hasValue(0);
    }

    @Test
    void cbor_is_checked_like_json() {
        inCbor("{}").json(200);
        inCbor("{\"sku\":\"TEA\"}").problem(400, "UNKNOWN_FIELD");
    }

    @Test
    void a_nested_type_that_tolerates_unknown_fields_elsewhere_refuses_them_in_a_request() {
        caller.post("/crates", "{\"lines\":[{\"sku\":\"TEA\"}]}").json(200);

        assertThat(caller.post("/crates", "{\"lines\":[{\"sku\":\"TEA\",\"size\":1}]}")
                        .problem(400, "UNKNOWN_FIELD")
                        .get("detail")
                        .asText())
                .contains("lines[0].size");
    }

    @Test
    void a_management_endpoint_takes_only_its_own_fields() {
        caller.post("/loggers/crates", "{\"level\":\"DEBUG\"}").problem(400, "UNKNOWN_FIELD");

        caller.post("/loggers/crates", "{\"configuredLevel\":\"DEBUG\"}");

        assertThat(caller.get("/loggers/crates").text()).contains("\"configuredLevel\":\"DEBUG\"");
    }

    private Answer inChunks(String body) {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        return caller.send("POST", CANCEL, BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(bytes)));
    }

    private Answer inCbor(String json) {
        byte[] cbor = Cbor.encode(json.getBytes(StandardCharsets.UTF_8));
        return caller.send("POST", CANCEL, BodyPublishers.ofByteArray(cbor), "Content-Type", Cbor.MEDIA_TYPE);
    }

    @Introspected
    record Crate(List<Line> lines) {}

    @Introspected
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Line(String sku) {}

    @Controller("/crates")
    @Requires(property = "test.crates")
    @Secured(SecurityRule.IS_ANONYMOUS)
    static class Crates {

        final AtomicInteger calls = new AtomicInteger();

        @Post
        Crate pack(@Body Crate crate) {
            return crate;
        }

        @Get("/{id}")
        List<Integer> show(String id) {
            return List.of(calls.incrementAndGet());
        }

        @Post("/{id}/cancel")
        @Consumes(MediaType.ALL)
        List<Integer> cancel(String id) {
            return show(id);
        }

        @Delete("/{id}")
        List<Integer> delete(String id) {
            return show(id);
        }
    }
}
