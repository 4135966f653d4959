package dev.warren.edge.problem;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.edge.testing.Gzip;
import dev.warren.local.TestClient;
import dev.warren.local.TestClient.Answer;
import io.micronaut.http.HttpStatus;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever goes wrong, the caller gets a problem that says what to do, and nothing of our inside. */
@MicronautTest(transactional = false)
class ProblemTest {

    @Inject
    TestClient caller;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
            /nowhere                                       | 404 | NOT_FOUND         |          | GET /nowhere was not found. Check the path
            /parcels/nothing                               | 404 | NOT_FOUND         |          | GET /parcels/nothing was not found. Check the path
            /parcels/019a0b1c-2d3e-7f40-0000-000000000000  | 404 | NOT_FOUND         |          | There is no parcel 019a0b1c-2d3e-7f40-0000-000000000000
            /parcels/gone                                  | 410 | GONE              |          | GET /parcels/gone was refused: Gone
            /trouble/contradiction                         | 409 | CONFLICT          |          | The request conflicts with the current state: the order is confirmed
            /trouble/status                                | 429 | TOO_MANY_REQUESTS |          | GET /trouble/status was refused: Too Many Requests
            /trouble/mistake                               | 400 | INVALID_VALUE     | quantity | quantity must be 1 or more but was 0
            /parcels/heavier                               | 400 | MISSING_FIELD     | than     | than must be present but was missing
            /parcels/heavier?than=heavy                    | 400 | INVALID_VALUE     | than     | than must be a whole number within 32 bits but was "heavy"
            /parcels/heavier?than=6                        | 400 | INVALID_VALUE     | than     | than must be less than or equal to 5 but was 6
            /parcels/heavier?than=+1                       | 400 | INVALID_VALUE     | than     | than must be a whole number within 32 bits but was " 1"
            /parcels/heavier?than=%2B1                     | 400 | INVALID_VALUE     | than     | than must be a whole number within 32 bits but was "+1"
            /parcels/heavier?than=01                       | 400 | INVALID_VALUE     | than     | than must be a whole number within 32 bits but was "01"
            /parcels/heavier?than=1.0                      | 400 | INVALID_VALUE     | than     | than must be a whole number within 32 bits but was "1.0"
            /parcels/heavier?than=%D9%A1                   | 400 | INVALID_VALUE     | than     | than must be a whole number within 32 bits but was "١"
            /parcels/heavier?than=1&than=2                 | 400 | DUPLICATE_FIELD   | than     | than must be given once but was given 2 times
            /parcels/heavier?than=1&fragile=201.5          | 400 | INVALID_VALUE     | fragile  | fragile must be true or false but was "201.5"
            /parcels/heavier?than=1&fragile                | 400 | INVALID_VALUE     | fragile  | fragile must be true or false but was ""
            /parcels/heavier?than=1&fragile=TRUE           | 400 | INVALID_VALUE     | fragile  | fragile must be true or false but was "TRUE"
            /parcels/heavier?than=1&fragile=yes            | 400 | INVALID_VALUE     | fragile  | fragile must be true or false but was "yes"
            /parcels/heavier?than=1&fragile=true&fragile=true | 400 | DUPLICATE_FIELD   | fragile  | fragile must be given once but was given 2 times
            /parcels/heavier?than=1&speed=WARP             | 400 | INVALID_VALUE     | speed    | speed must be one of [SLOW, FAST] but was "WARP"
            /parcels/heavier?than=1&speed=fast             | 400 | INVALID_VALUE     | speed    | speed must be one of [SLOW, FAST] but was "fast"
            /parcels/heavier?than=1&speed=                 | 400 | INVALID_VALUE     | speed    | speed must be one of [SLOW, FAST] but was ""
            /parcels/heavier?than=1&limit=1                | 400 | UNKNOWN_FIELD     | limit    | limit is not a query parameter of this operation. The valid parameters are fragile, speed, than
            """)
    void whatever_is_wrong_with_a_question_is_said(
            String question, int status, String code, String field, String detail) {
        JsonNode problem = caller.get(question).problem(status, code);

        assertThat(problem.path("field").asText(null)).isEqualTo(field);
        assertThat(problem.path("detail").asText()).isEqualTo(detail);
        assertThat(problem.has("value") || !code.equals("INVALID_VALUE")).isTrue();
    }

    @Test
    void a_browser_gets_the_same_problem() {
        caller.get("/nowhere", "Accept", "text/html").problem(404, "NOT_FOUND");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "application/*",
                "text/html, application/*;q=0.8",
                "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8",
                "application/xml;q=0.9, application/json;q=0.1",
                "text/html, image/gif, *; q=.2, */*; q=.2",
                "application/json; charset=utf-8",
                "nonsense"
            })
    void whoever_takes_json_among_others_gets_it(String accepted) {
        Answer answer = caller.get("/parcels", "Accept", accepted);

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.header("Content-Type")).startsWith("application/json");
    }

    @Test
    void a_wrong_method_is_told_the_right_ones() {
        Answer answer = caller.send("PUT", "/parcels", "{}");

        answer.problem(405, "METHOD_NOT_ALLOWED");
        assertThat(answer.header("Allow")).contains("GET", "POST");
    }

    @Test
    void a_wrong_media_type_is_told_the_right_one() {
        Answer answer = caller.post("/parcels", "<parcel/>", "Content-Type", "text/xml");

        answer.problem(415, "UNSUPPORTED_MEDIA_TYPE");
        assertThat(answer.header("Accept")).isEqualTo("application/json");
    }

    @Test
    void an_answer_nobody_can_read_is_not_acceptable() {
        caller.get("/parcels", "Accept", "image/png").problem(406, "NOT_ACCEPTABLE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "1-1-1-1-1", "019A0B1C-2D3E-7F40-8A1B-2C3D4E5F6071", "%00", "%F0%9F%92%A9"})
    void an_id_in_any_other_form_is_malformed(String id) {
        JsonNode problem = caller.get("/parcels/" + id).problem(400, "MALFORMED_ID");

        assertThat(problem.path("field").asText()).isEqualTo("id");
        assertThat(problem.path("value").isMissingNode()).isFalse();
    }

    @Test
    void what_is_in_its_one_form_is_taken() {
        assertThat(caller.get("/parcels/heavier?than=-1&speed=FAST&fragile=true")
                        .status())
                .isEqualTo(200);
        assertThat(caller.get("/parcels?limit=1").status()).isEqualTo(200);
        assertThat(caller.get("/health?any=thing").status()).isEqualTo(200);
        caller.get("/parcels/nothing?any=thing").problem(400, "UNKNOWN_FIELD");
    }

    @ParameterizedTest
    @ValueSource(strings = {"unexpected", "later", "blocking", "error", "own-json", "bad-sql"})
    void what_is_our_fault_says_nothing_but_whom_to_ask(String path) {
        Answer answer = caller.get("/trouble/" + path, "X-Request-Id", "mine");

        JsonNode problem = answer.problem(500, "INTERNAL");
        assertThat(problem.path("detail").asText()).contains("X-Request-Id");
        assertThat(answer.text()).doesNotContain("Secret").doesNotContain("select");
        assertThat(answer.header("X-Request-Id")).isEqualTo("mine");
    }

    @Test
    void an_unavailable_service_says_when_to_come_back() {
        Answer answer = caller.get("/trouble/unavailable");

        answer.problem(503, "UNAVAILABLE");
        assertThat(answer.header("Retry-After")).isEqualTo("3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"no-connection", "database-down"})
    void without_its_database_the_service_is_unavailable(String path) {
        Answer answer = caller.get("/trouble/" + path);

        answer.problem(503, "UNAVAILABLE");
        assertThat(answer.header("Retry-After")).isEqualTo("1");
    }

    @Test
    void a_problem_of_the_service_is_passed_on_with_its_value_cut() {
        JsonNode problem = caller.get("/trouble/own-problem").problem(422, "KEY_REUSED");

        assertThat(problem.path("field").asText()).isEqualTo("Idempotency-Key");
        assertThat(problem.path("value").asText()).hasSize(101).endsWith("…");
    }

    @Test
    void head_gets_the_status_alone() {
        Answer answer = caller.send("HEAD", "/nowhere", "");

        assertThat(answer.status()).isEqualTo(404);
        assertThat(answer.text()).isEmpty();
    }

    @Test
    void a_body_that_is_not_compressed_as_it_says_is_the_callers_mistake() {
        assertThat(caller.post("/parcels", "{\"name\": \"not compressed\"}", "Content-Encoding", "gzip")
                        .problem(400, "MALFORMED_REQUEST")
                        .get("detail")
                        .asText())
                .contains("Content-Encoding");
    }

    @ParameterizedTest
    @ValueSource(strings = {"br", "zstd", "gzip, gzip", "aws-chunked"})
    void a_body_in_an_encoding_that_nobody_here_knows_is_refused_with_those_that_are(String encoding) {
        assertThat(caller.post("/parcels", "{}", "Content-Encoding", encoding)
                        .problem(415, "UNSUPPORTED_MEDIA_TYPE")
                        .get("detail")
                        .asText())
                .isEqualTo("Content-Encoding must be gzip or deflate, or left out, but was " + encoding);
        caller.post("/parcels", "{}", "Content-Encoding", "identity").problem(400, "MISSING_FIELD");
    }

    @ParameterizedTest
    @ValueSource(ints = {65_537, 70_000, 10_000_000})
    void a_body_that_is_too_large_once_it_is_decompressed_gets_413(int bytes) throws IOException {
        assertThat(caller.send("POST", "/parcels", Gzip.padded("{}", bytes), "Content-Encoding", "gzip")
                        .problem(413, "BODY_TOO_LARGE")
                        .get("detail")
                        .asText())
                .contains("65536 bytes");
    }

    @Test
    void a_compressed_body_may_be_as_large_as_any_other() throws IOException {
        caller.send("POST", "/parcels", Gzip.padded("{}", 65_536), "Content-Encoding", "gzip")
                .problem(400, "MISSING_FIELD");
    }

    @Test
    void a_problem_stays_small_whatever_it_quotes() {
        String text = "x".repeat(50_000);
        var errors = Collections.nCopies(1_000, new Problem.FieldError(text, text, "INVALID_VALUE", text));

        Problem problem =
                Problem.of(HttpStatus.BAD_REQUEST, "INVALID_VALUE", text).with(errors);

        assertThat(problem.toString()).hasSizeLessThan(20_000);
    }
}
