package dev.warren.edge.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.codec.Cbor;
import dev.warren.local.TestClient;
import dev.warren.local.TestClient.Answer;
import io.micronaut.context.annotation.Property;
import io.micronaut.context.annotation.Requires;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Post;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@MicronautTest(transactional = false)
@Property(name = "test.pallets", value = "true")
class OptionalBodiesTest {

    private static final String TEA = "{\"sku\":\"TEA\"}";

    @Inject
    TestClient caller;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "application/json",
                "application/json; charset=utf-8",
                "application/x-www-form-urlencoded",
                "multipart/form-data; boundary=x",
                "text/plain",
                "nonsense"
            })
    void the_body_is_read_strictly_as_json_under_any_type(String type) {
        assertThat(shipped(post(TEA, type))).isEqualTo("TEA");
        for (String nothing : List.of("", "{}", "null", " \n")) {
            assertThat(shipped(post(nothing, type))).isEqualTo("everything");
        }
        post("sku=TEA", type).problem(400, "MALFORMED_JSON");
        post("{\"sku\":null}", type).problem(400, "MISSING_FIELD");
        post("{\"skus\":[]}", type).problem(400, "UNKNOWN_FIELD");
        post("[]", type).problem(400, "WRONG_TYPE");
    }

    @Test
    void a_body_without_a_type_is_read() throws Exception {
        URI uri = post("", "text/plain").response().uri();
        try (var http = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(uri).POST(BodyPublishers.ofString(TEA));

            assertThat(shipped(new Answer(http.send(request.build(), BodyHandlers.ofString()))))
                    .isEqualTo("TEA");
        }
    }

    @Test
    void chunks_and_cbor_are_read_alike() {
        byte[] unknown = "{\"skus\":[]}".getBytes(UTF_8);

        assertThat(shipped(inChunks(TEA.getBytes(UTF_8), MediaType.TEXT_PLAIN))).isEqualTo("TEA");
        assertThat(shipped(inChunks(new byte[0], MediaType.TEXT_PLAIN))).isEqualTo("everything");
        assertThat(shipped(inChunks(Cbor.encode(TEA.getBytes(UTF_8)), Cbor.MEDIA_TYPE)))
                .isEqualTo("TEA");
        inChunks(unknown, MediaType.TEXT_PLAIN).problem(400, "UNKNOWN_FIELD");
        inChunks(Cbor.encode(unknown), Cbor.MEDIA_TYPE).problem(400, "UNKNOWN_FIELD");
        inChunks(" ".repeat(70_000).getBytes(UTF_8), MediaType.TEXT_PLAIN).problem(413, "BODY_TOO_LARGE");
    }

    private Answer post(String body, String type) {
        return caller.post("/pallets/ship", body, "Content-Type", type);
    }

    private Answer inChunks(byte[] body, String type) {
        var chunks = BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body));
        return caller.send("POST", "/pallets/ship", chunks, "Content-Type", type);
    }

    private static String shipped(Answer answer) {
        return answer.json(200).get(0).asText();
    }

    @Introspected
    record Selection(@Nullable String sku) {}

    @Controller("/pallets")
    @Requires(property = "test.pallets")
    static class Pallets {

        @Post("/ship")
        List<String> ship(@Body @Nullable Selection body) {
            return List.of(body == null || body.sku() == null ? "everything" : body.sku());
        }
    }
}
