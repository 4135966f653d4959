package dev.warren.edge.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.edge.proxies.Proxies;
import dev.warren.edge.testing.Announced;
import dev.warren.edge.testing.Gzip;
import dev.warren.edge.testing.Owner;
import dev.warren.edge.testing.Wire;
import dev.warren.local.TestClient;
import dev.warren.local.TestClient.Answer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.context.annotation.Property;
import io.micronaut.http.server.util.HttpClientAddressResolver;
import io.micronaut.runtime.server.EmbeddedServer;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@MicronautTest(transactional = false)
@Property(name = "warren.gateway.timeout", value = "10m")
@Property(name = "warren.gateway.try-timeout", value = "10m")
class GatewayTest {

    @Inject
    EmbeddedServer server;

    @Inject
    Announced announced;

    @Inject
    TestClient caller;

    @Inject
    MeterRegistry meters;

    private final List<Owner> owners = new ArrayList<>();

    @AfterEach
    void nobodyIsLeft() {
        announced.all().clear();
        owners.forEach(Owner::close);
    }

    private Owner owner(String service, String... routes) {
        var owner = new Owner(service, routes);
        owners.add(owner);
        announced.all().add(owner.instance());
        return owner;
    }

    @Test
    void the_largest_headers_that_a_service_accepts_also_pass_a_gateway() {
        Owner carrier = owner("carrier", "/vans");
        assertThat(withHeadersOf(8_192, "/parcels")).startsWith("HTTP/1.1 200");
        assertThat(withHeadersOf(8_193, "/parcels")).startsWith("HTTP/1.1 431");
        assertThat(withHeadersOf(8_193, "/vans")).startsWith("HTTP/1.1 431");

        assertThat(withHeadersOf(8_192, "/vans")).startsWith("HTTP/1.1 200");

        var forwarded = new StringBuilder("GET /parcels HTTP/1.1\r\nConnection: close\r\n");
        carrier.asked()
                .getFirst()
                .headers()
                .forEach((name, values) -> forwarded.append(name + ": " + String.join(", ", values) + "\r\n"));
        assertThat(Wire.ask(server.getPort(), forwarded + "\r\n", false)).startsWith("HTTP/1.1 200");
    }

    /** The size of the headers does not include their line breaks. */
    private String withHeadersOf(int bytes, String path) {
        String start = "Host: localhost\r\nConnection: close\r\nCookie: a=";
        String headers = start + "y".repeat(bytes - start.replace("\r\n", "").length());
        return Wire.ask(server.getPort(), "GET " + path + " HTTP/1.1\r\n" + headers + "\r\n\r\n", false);
    }

    @Test
    void a_body_that_is_too_large_once_it_is_decompressed_gets_413() throws IOException {
        owner("carrier", "/vans");

        caller.send("POST", "/vans", Gzip.padded("{}", 1_000_000), "Content-Encoding", "gzip")
                .problem(413, "BODY_TOO_LARGE");
    }

    @Test
    void a_path_of_another_service_is_answered_by_that_service() {
        Owner carrier = owner("carrier", "/vans", "/vans/{id}");
        Owner sorter = owner("sorter", "/vans/{id}/sacks");

        Answer answer =
                caller.post("/vans/7?full=true", "{\"a\":1}", "Authorization", "Bearer x", "X-Request-Id", "r-1");
        caller.get("/vans/7/sacks");

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.text()).isEqualTo("{\"a\":1}");
        assertThat(carrier.asked()).singleElement().satisfies(asked -> {
            assertThat(asked.method()).isEqualTo("POST");
            assertThat(asked.path()).isEqualTo("/vans/7?full=true");
            assertThat(asked.header("Authorization")).isEqualTo("Bearer x");
            assertThat(asked.header("X-Request-Id")).isEqualTo("r-1");
            assertThat(asked.header("Forwarded"))
                    .contains("for=127.0.0.1;host=\"")
                    .endsWith(";proto=http");
        });
        assertThat(sorter.asked()).hasSize(1);
    }

    @Test
    void browsers_which_name_their_origin_are_answered_here_and_elsewhere() {
        owner("carrier", "/vans");
        String origin = "http://localhost:8080";

        assertThat(caller.post("/vans", "{}", "Origin", origin).status()).isEqualTo(200);
        assertThat(caller.get("/health", "Origin", origin).status()).isEqualTo(200);
    }

    @Test
    void what_is_passed_on_is_timed_under_no_path_of_its_own() {
        owner("carrier", "/vans/{id}");

        caller.get("/vans/one-of-many");
        caller.get("/services/carrier/one-of-many");

        assertThat(meters.find("http.server.requests").timers())
                .extracting(it -> it.getId().getTag("uri") + " " + it.getId().getTag("status"))
                .contains("UNMATCHED 200")
                .noneMatch(it -> it.contains("one-of-many"));
    }

    @Test
    void a_service_is_asked_by_its_name() {
        Owner carrier = owner("carrier");

        assertThat(caller.get("/services/carrier/health?x=1").status()).isEqualTo(200);

        assertThat(carrier.asked()).extracting(Owner.Asked::path).containsExactly("/health?x=1");
    }

    @Test
    void one_instance_is_asked_by_its_id_and_no_other_answers_for_it() {
        Owner unwell = owner("carrier").does((exchange, asked) -> exchange.sendResponseHeaders(503, -1));
        Owner well = owner("carrier");

        for (int i = 0; i < 4; i++) {
            assertThat(caller.get("/services/" + unwell.instance().id() + "/health?x=1")
                            .status())
                    .isEqualTo(503);
        }

        assertThat(unwell.asked()).hasSize(4).extracting(Owner.Asked::path).containsOnly("/health?x=1");
        assertThat(well.asked()).isEmpty();
    }

    @Test
    void what_belongs_to_nobody_is_not_found() {
        owner("carrier", "/vans");

        caller.get("/boats").problem(404, "NOT_FOUND");
        caller.get("/services/nobody/health").problem(404, "NOT_FOUND");
        caller.get("/services/019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071/health").problem(404, "NOT_FOUND");
    }

    @Test
    void a_service_without_a_live_instance_is_unavailable() {
        owner("ferry", "/ferries");
        caller.get("/ferries");
        announced.all().clear();

        Answer answer = caller.get("/ferries");

        answer.problem(503, "NO_INSTANCE");
        assertThat(answer.header("Retry-After")).isEqualTo("1");
    }

    @Test
    void an_instance_that_is_gone_is_made_up_for_by_another_one() {
        Owner gone = owner("carrier", "/vans");
        owner("carrier", "/vans");
        gone.close();

        for (int i = 0; i < 10; i++) {
            assertThat(caller.post("/vans", "{}").status()).isEqualTo(200);
        }
    }

    @Test
    void a_request_is_passed_on_once_only() {
        Owner carrier = owner("carrier", "/vans");

        caller.get("/vans", "Via", "1.1 warren").problem(404, "NOT_FOUND");
        caller.get("/services/carrier/vans", "Via", "1.1 warren").problem(404, "NOT_FOUND");
        caller.get("/vans", "Via", "1.1 elsewhere");

        assertThat(carrier.asked())
                .singleElement()
                .satisfies(asked -> assertThat(asked.header("Via")).isEqualTo("1.1 elsewhere, 1.1 warren"));
    }

    @Test
    void an_answer_is_passed_back_as_it_is() {
        owner("carrier", "/vans").does((exchange, asked) -> {
            var headers = exchange.getResponseHeaders();
            headers.add("ETag", "\"7\"");
            headers.add("Location", "/vans/7");
            headers.add("Content-Type", "application/problem+json");
            headers.add("Retry-After", "9");
            headers.add("X-Request-Id", "theirs");
            Owner.say(exchange, 405, "{\"code\":\"FULL\"}".getBytes(UTF_8));
        });

        Answer answer = caller.get("/vans", "X-Request-Id", "mine");

        assertThat(answer.status()).isEqualTo(405);
        assertThat(answer.text()).isEqualTo("{\"code\":\"FULL\"}");
        assertThat(answer.header("ETag")).isEqualTo("\"7\"");
        assertThat(answer.header("Location")).isEqualTo("/vans/7");
        assertThat(answer.header("Retry-After")).isEqualTo("9");
        assertThat(answer.header("X-Request-Id")).isEqualTo("mine");
    }

    @Test
    void head_and_an_answer_without_a_body_have_none() {
        owner("carrier", "/vans").does((exchange, asked) -> exchange.sendResponseHeaders(204, -1));
        owner("sorter", "/sacks");

        assertThat(caller.get("/vans").status()).isEqualTo(204);
        Answer head = caller.send("HEAD", "/sacks", "");
        assertThat(head.status()).isEqualTo(200);
        assertThat(head.text()).isEmpty();
    }

    @Test
    void a_body_that_is_too_large_is_refused_on_its_way() {
        Owner carrier = owner("carrier", "/vans");

        caller.post("/vans", "x".repeat(70_000)).problem(413, "BODY_TOO_LARGE");
        assertThat(caller.post("/vans", "x".repeat(60_000)).text()).hasSize(60_000);
        assertThat(carrier.asked()).hasSize(1);
    }

    @Test
    void an_instance_that_breaks_off_is_a_bad_gateway_unless_another_one_may_be_asked() {
        Owner broken = owner("carrier", "/vans").does((exchange, asked) -> {
            throw new IOException("broken on purpose");
        });
        caller.post("/vans", "{}").problem(502, "BAD_GATEWAY");
        caller.get("/vans").problem(502, "BAD_GATEWAY");

        owner("carrier", "/vans");
        for (int i = 0; i < 4; i++) {
            assertThat(caller.get("/vans").status()).isEqualTo(200);
        }
        assertThat(broken.asked()).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Content-Length: 50\r\n\r\nhello", "Transfer-Encoding: chunked\r\n\r\n5\r\nhello\r\n"})
    void an_answer_that_breaks_off_in_its_middle_is_broken_off_for_the_caller_too(String begun) {
        try (var breaksOff = new Posed("carrier", "/vans", Posed.says("HTTP/1.1 200 OK\r\n" + begun))) {
            announced.all().add(breaksOff.instance());

            assertThatThrownBy(() -> caller.get("/vans")).isInstanceOf(AssertionError.class);
        }
    }

    @Test
    @Timeout(600)
    void an_answer_arrives_piece_by_piece() throws Exception {
        var more = new CountDownLatch(1);
        owner("carrier", "/feed").does((exchange, asked) -> {
            exchange.getResponseHeaders().add("Content-Type", "text/event-stream");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("data: 1\n\n".getBytes(UTF_8));
            exchange.getResponseBody().flush();
            more.await();
            exchange.getResponseBody().write("data: 2\n\n".getBytes(UTF_8));
        });

        try (var client = java.net.http.HttpClient.newHttpClient()) {
            var lines = client.send(
                            HttpRequest.newBuilder(server.getURI().resolve("/feed"))
                                    .build(),
                            BodyHandlers.ofLines())
                    .body()
                    .iterator();
            assertThat(lines.next()).isEqualTo("data: 1");
            more.countDown();
            assertThat(lines.next()).isEmpty();
            assertThat(lines.next()).isEqualTo("data: 2");
        }
    }

    @Test
    void micronaut_takes_the_address_of_a_client_only_from_trusted_proxies() {
        assertThat(server.getApplicationContext().getBean(HttpClientAddressResolver.class))
                .isInstanceOf(Proxies.class);
    }

    @Test
    void what_is_passed_on_is_counted() {
        owner("counter", "/counted");
        caller.get("/counted");

        assertThat(caller.get("/prometheus").text())
                .contains("warren_gateway_requests_seconds_count{", "outcome=\"answered\"", "service=\"counter\"");
    }
}
