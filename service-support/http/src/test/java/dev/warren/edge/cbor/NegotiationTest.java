package dev.warren.edge.cbor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import dev.warren.internal.codec.Cbor;
import dev.warren.local.TestClient;
import io.micronaut.runtime.server.EmbeddedServer;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@MicronautTest(transactional = false)
class NegotiationTest {

    private static final String CBOR = "application/cbor";

    @Inject
    EmbeddedServer server;

    @Inject
    TestClient caller;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'name':'Ada','items':[{'sku':'a','quantity':1}],'fragile':false}",
                "{'name':'Ada','items':[{'sku':'a','quantity':11}],'fragile':false}",
                "{'name':'Ada','fragile':false,'more':1}",
                "{'name':'Ada','name':'Bob'}",
                "{'name':null}",
                "{'name':7}",
                "{'items':[{'quantity':1.0}]}",
                "{'fragile':false} {}",
                "null"
            })
    void a_body_is_taken_or_refused_exactly_as_in_json(String body) {
        String json = body.replace('\'', '"');
        assertThat(post(Cbor.encode(json.getBytes(UTF_8))).text())
                .isEqualTo(caller.post("/parcels", json).text());
    }

    @Test
    void what_is_no_cbor_or_too_deep_is_a_problem() {
        assertThat(post("{}".getBytes(UTF_8))
                        .problem(400, "MALFORMED_JSON")
                        .path("detail")
                        .asText())
                .contains("CBOR");
        post(HexFormat.of().parseHex("81".repeat(40) + "00")).problem(400, "TOO_DEEP");
        post(HexFormat.of().parseHex("81".repeat(4000) + "00")).problem(400, "TOO_DEEP");
        caller.get("/parcels/gone", "Accept", CBOR).problem(410, "GONE");
        caller.get("/parcels/nothing", "Accept", CBOR).problem(404, "NOT_FOUND");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/parcels", "/parcels/heavier?than=1", "/info", "/health/liveness"})
    void an_answer_holds_what_it_holds_in_json(String path) throws Exception {
        try (var http = HttpClient.newHttpClient()) {
            var answer = http.send(
                    HttpRequest.newBuilder(server.getURI().resolve(path))
                            .header("Accept", CBOR)
                            .build(),
                    BodyHandlers.ofByteArray());

            assertThat(answer.headers().allValues("Content-Type")).containsExactly(CBOR);
            assertThat(new CBORMapper().readTree(answer.body()))
                    .isEqualTo(caller.get(path).json());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "*/* | json",
                "application/json, application/cbor | json",
                "application/cbor, application/json | cbor",
                "application/cbor;q=0.5, application/json | json",
                "application/json;q=0.5, application/cbor | cbor",
                "application/cbor;q=0, */* | json"
            })
    void the_callers_preference_decides_and_caches_are_told(String accept, String type) {
        var answer = caller.get("/parcels", "Accept", accept);

        assertThat(answer.header("Content-Type")).isEqualTo("application/" + type);
        assertThat(answer.header("Vary")).isEqualTo("Accept");
    }

    private TestClient.Answer post(byte[] body) {
        return caller.send("POST", "/parcels", BodyPublishers.ofByteArray(body), "Content-Type", CBOR);
    }
}
