package dev.warren.edge.traces;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.edge.discovery.Addresses;
import dev.warren.edge.discovery.LiveInstances;
import dev.warren.edge.security.SecuritySettings;
import dev.warren.edge.testing.Announced;
import dev.warren.edge.testing.Owner;
import dev.warren.edge.traces.SpanStore.TraceSettings;
import dev.warren.local.TestClient;
import io.micronaut.context.annotation.Property;
import io.micronaut.http.client.HttpClient;
import io.micronaut.http.client.annotation.Client;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With three other instances: one that answers, one that takes connections only, and one that is gone. */
@MicronautTest(transactional = false)
@Property(name = "micronaut.http.services.gateway.max-content-length", value = "64KB")
class TracesTest {

    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final String CALLER = "00f067aa0ba902b7";
    private static final String ELSEWHERE = """
            {"traceId": "%s", "missing": [], "news": "from a later release", "spans": [
              {"traceId": "%s", "spanId": "1111111111111111", "parentSpanId": null, "name": "earlier", "kind": "PRODUCER",
               "service": "sorter", "instance": null, "startedAt": "2020-01-01T00:00:00Z", "micros": 7, "isError": false,
               "attributes": {}, "links": []}]}""".formatted(TRACE, TRACE);

    /** Of this one the first knows more than an answer may hold. */
    private static final String LONG = "77772222333344445555666677778888";

    private static final int TOO_LONG = 64 * 1024 + 1;

    @AutoClose
    private final Owner sorter = new Owner("sorter").does((exchange, asked) -> {
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        Owner.say(
                exchange,
                200,
                asked.path().contains(LONG) ? new byte[TOO_LONG] : ELSEWHERE.getBytes(StandardCharsets.UTF_8));
    });

    @AutoClose
    private final Owner silent = new Owner("weigher").saysNothing();

    @AutoClose
    private final Owner withoutTraces =
            new Owner("packer").does((exchange, asked) -> Owner.say(exchange, 404, new byte[1]));

    private final Owner gone = new Owner("carrier");

    @Inject
    Announced announced;

    @Inject
    TestClient caller;

    @BeforeEach
    void others() {
        gone.close();
        announced.all().clear();
        announced
                .all()
                .addAll(List.of(sorter.instance(), silent.instance(), gone.instance(), withoutTraces.instance()));
    }

    @Test
    void a_trace_is_gathered_from_all_and_who_has_not_answered_is_named() {
        caller.get("/context/blocking", "traceparent", "00-" + TRACE + "-" + CALLER + "-01");

        JsonNode trace = caller.get("/traces/" + TRACE, "Authorization", "Bearer a-token")
                .json();

        assertThat(trace.path("spans"))
                .extracting(it -> it.path("name").asText())
                .containsExactly("earlier", "GET /context/blocking");
        JsonNode own = trace.path("spans").path(1);
        assertThat(own.path("parentSpanId").asText()).isEqualTo(CALLER);
        assertThat(own.path("kind").asText()).isEqualTo("SERVER");
        assertThat(own.at("/attributes/url.scheme").asText()).isEqualTo("http");
        assertThat(own.at("/attributes/http.response.status_code").asText()).isEqualTo("200");
        assertThat(trace.path("missing"))
                .extracting(it ->
                        it.path("service").asText() + ": " + it.path("reason").asText())
                .containsExactlyInAnyOrder("weigher: no response within PT2S", "carrier: cannot be reached");
        assertThat(sorter.asked()).singleElement().satisfies(asked -> {
            assertThat(asked.path()).isEqualTo("/traces/" + TRACE + "?local=true");
            assertThat(asked.header("Authorization")).isEqualTo("Bearer a-token");
        });
    }

    @Test
    void a_secured_instance_sends_the_token_only_to_those_that_ask_for_it(
            Addresses addresses,
            @Client("gateway") HttpClient client,
            TraceSettings settings,
            LiveInstances instances) {
        var security = new SecuritySettings("0123456789abcdefghijklmnopqrstuvwxyz", null, null, "warren", "warren");
        silent.does((exchange, asked) ->
                Owner.say(exchange, asked.header("Authorization") == null ? 401 : 404, new byte[1]));

        new TraceCollector(instances, addresses, client, settings, Optional.of(security))
                .complete(new Trace(TRACE, List.of(), List.of()), null, "Bearer a-token")
                .join();

        assertThat(silent.asked()).map(it -> it.header("Authorization")).containsExactly(null, "Bearer a-token");
        assertThat(withoutTraces.asked()).map(it -> it.header("Authorization")).containsOnlyNulls();
    }

    @Test
    void under_a_rate_limit_the_token_follows_only_a_challenge(
            Addresses addresses,
            @Client("gateway") HttpClient client,
            TraceSettings settings,
            LiveInstances instances) {
        var security = new SecuritySettings("0123456789abcdefghijklmnopqrstuvwxyz", null, null, "warren", "warren");
        silent.does((exchange, asked) -> {
            exchange.getResponseHeaders().add("WWW-Authenticate", "Bearer");
            Owner.say(exchange, asked.header("Authorization") == null ? 429 : 404, new byte[1]);
        });
        withoutTraces.does((exchange, asked) -> Owner.say(exchange, 429, new byte[1]));

        Trace trace = new TraceCollector(instances, addresses, client, settings, Optional.of(security))
                .complete(new Trace(TRACE, List.of(), List.of()), null, "Bearer a-token")
                .join();

        assertThat(trace.missing()).map(Trace.Missing::service).containsExactlyInAnyOrder("packer", "carrier");
        assertThat(withoutTraces.asked()).map(it -> it.header("Authorization")).containsOnlyNulls();
    }

    @Test
    void who_knows_too_much_to_tell_it_here_is_named() {
        JsonNode trace = caller.get("/traces/" + LONG).json();

        assertThat(trace.path("missing"))
                .extracting(it ->
                        it.path("service").asText() + ": " + it.path("reason").asText())
                .contains("sorter: the response is too large; query this instance directly with local=true");
    }

    @Test
    void asked_for_its_own_an_instance_asks_nobody() {
        JsonNode trace = caller.get("/traces/11112222333344445555666677778888?local=true")
                .json();

        assertThat(trace.path("spans")).isEmpty();
        assertThat(trace.path("missing")).isEmpty();
        assertThat(sorter.asked()).isEmpty();
    }

    @Test
    void what_is_asked_of_every_edge_leaves_no_span() {
        String trace = "99992222333344445555666677778888";
        caller.get("/health", "traceparent", "00-" + trace + "-" + CALLER + "-01");
        caller.get("/traces/" + TRACE + "?local=true", "traceparent", "00-" + trace + "-" + CALLER + "-01");

        assertThat(caller.get("/traces/" + trace + "?local=true").json().path("spans"))
                .isEmpty();
    }

    @Test
    void a_path_that_anybody_may_have_written_is_in_no_span() {
        String trace = "88882222333344445555666677778888";
        caller.get("/nowhere/ada@example.com", "traceparent", "00-" + trace + "-" + CALLER + "-01");

        JsonNode spans = caller.get("/traces/" + trace + "?local=true").json().path("spans");
        assertThat(spans).hasSize(1);
        assertThat(spans.toString()).doesNotContain("ada");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "4BF92F3577B34DA6A3CE929D0E0E4736", "00000000000000000000000000000000"})
    void what_is_no_trace_id_is_refused(String id) {
        caller.get("/traces/" + id).problem(400, "INVALID_VALUE");
    }
}
