package dev.warren.edge.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.edge.testing.Announced;
import dev.warren.edge.testing.Owner;
import dev.warren.edge.testing.Wire;
import dev.warren.local.TestClient;
import io.micronaut.context.annotation.Property;
import io.micronaut.runtime.server.EmbeddedServer;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Routes from the setting, and what passes on a connection of its own. */
@MicronautTest(transactional = false)
@Property(name = "warren.gateway.timeout", value = "10m")
@Timeout(600)
@Property(
        name = "warren.gateway.routes",
        value = "path=/files/ to=storage strip=true max-upload=1GB, path=/notes to=storage max-upload=1mb,"
                + " host=shop.example.com header=X-Beta:yes to=storage, path=/rare to=storage per-second=1")
@Tag("slow")
class RulesTest {

    private static final byte[] MEGABYTE = new byte[1 << 20];
    private static final String SOCKET =
            "GET /chat HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n";

    @Inject
    EmbeddedServer server;

    @Inject
    Announced announced;

    @Inject
    TestClient caller;

    private final List<AutoCloseable> owners = new ArrayList<>();

    @AfterEach
    void nobodyIsLeft() throws Exception {
        announced.all().clear();
        for (var owner : owners) {
            owner.close();
        }
    }

    private Owner storage() {
        var owner = new Owner("storage", "/chat");
        owners.add(owner);
        announced.all().add(owner.instance());
        return owner;
    }

    private Posed storage(Posed.Manners manners) {
        var owner = new Posed("storage", "/chat", manners);
        owners.add(owner);
        announced.all().add(owner.instance());
        return owner;
    }

    private Socket begin(String head) throws IOException {
        Socket connection = Wire.connect(server.getPort());
        connection.setSoTimeout(60_000);
        Posed.says(head).meet(connection);
        return connection;
    }

    @Test
    void a_rule_goes_by_whole_segments_host_and_header_and_the_answer_names_it() {
        Owner storage = storage();
        assertThat(caller.get("/files/a?b=c").header("X-Warren-Route"))
                .isEqualTo(
                        "service=storage; instance=%s; by=rule-1; tries=1",
                        storage.instance().id());
        caller.get("/files");
        caller.get("/filesystem").problem(404, "NOT_FOUND");
        for (String headers : List.of(
                "Host: Shop.example.com:80\r\nX-Beta: yes", "Host: shop.example.com", "Host: x\r\nX-Beta: yes")) {
            Wire.ask(server.getPort(), "GET /health HTTP/1.1\r\nConnection: close\r\n" + headers + "\r\n\r\n", false);
        }
        assertThat(storage.asked()).map(Owner.Asked::path).containsExactly("/a?b=c", "/", "/health");
    }

    @Test
    void a_route_has_a_limit_of_its_own() {
        storage();
        Stream.generate(() -> caller.get("/rare"))
                .limit(50)
                .filter(it -> it.status() != 200)
                .findFirst()
                .orElseThrow()
                .problem(429, "TOO_MANY_REQUESTS");
        assertThat(caller.get("/files").status()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({
        "path=/a, must have to=",
        "to=a, must have to=",
        "path=a to=a, path=/files",
        "path=/a/* to=a, path=/files",
        "paht=/a, the valid keys are",
        "to, to=stock",
        "per-second=0, =100",
        "max-upload=1.5GB, 500MB",
        "path=/a to=a path=/b, comma"
    })
    void what_is_no_rule_is_refused_with_what_would_be_one(String rule, String hint) {
        assertThatThrownBy(() -> Rule.all(List.of(rule))).hasMessageContainingAll("warren.gateway.routes", rule, hint);
    }

    @Test
    void an_upload_waits_for_its_owner_and_not_in_the_gateway() throws Exception {
        var sent = new AtomicInteger();
        var ahead = new AtomicInteger();
        storage(connection -> {
            ahead.set(stalled(sent));
            connection.getInputStream().skipNBytes(128 << 20);
            Posed.says("HTTP/1.1 201 Created\r\nContent-Length: 2\r\n\r\nok").meet(connection);
        });
        try (var connection = begin("PUT /files/a HTTP/1.1\r\nHost: x\r\nContent-Length: 134217728\r\n\r\n")) {
            pour(connection, sent);
            assertThat(new String(connection.getInputStream().readAllBytes()))
                    .startsWith("HTTP/1.1 201")
                    .contains("by=rule-1")
                    .endsWith("ok");
        }
        assertThat(ahead).hasValueLessThan(64);
    }

    @Test
    void a_download_waits_for_its_caller() throws Exception {
        var sent = new AtomicInteger();
        storage(connection -> {
            Posed.says("HTTP/1.1 200 OK\r\nContent-Length: 134217728\r\n\r\n").meet(connection);
            pour(connection, sent);
        });
        try (var connection = begin("GET /chat HTTP/1.1\r\nHost: x\r\n\r\n")) {
            assertThat(Wire.head(connection.getInputStream())).startsWith("HTTP/1.1 200");
            assertThat(stalled(sent)).isLessThan(64);
            connection.getInputStream().skipNBytes(128 << 20);
        }
    }

    private static void pour(Socket into, AtomicInteger megabytes) throws IOException {
        while (megabytes.getAndIncrement() < 128) {
            into.getOutputStream().write(MEGABYTE);
        }
    }

    private static int stalled(AtomicInteger megabytes) {
        var before = new AtomicInteger(-1);
        return await().pollInterval(Duration.ofMillis(300)).until(megabytes::get, now -> before.getAndSet(now) == now);
    }

    @Test
    void an_upload_in_chunks_passes_an_instance_that_is_gone_and_arrives_whole() {
        storage().close();
        storage();
        String text = "0123456789".repeat(50_000);
        for (int i = 0; i < 2; i++) {
            assertThat(caller.send("POST", "/notes", BodyPublishers.fromPublisher(BodyPublishers.ofString(text)))
                            .text())
                    .isEqualTo(text);
        }
    }

    @Test
    void an_upload_past_its_limit_is_refused_whether_it_tells_its_length_or_not() throws IOException {
        Owner storage = storage();
        for (String rest : List.of(
                "Content-Length: 1048577\r\n\r\n",
                "Transfer-Encoding: chunked\r\n\r\n100001\r\n" + "x".repeat(1_048_577))) {
            try (var connection = begin("PUT /notes HTTP/1.1\r\nHost: x\r\n" + rest)) {
                assertThat(new String(connection.getInputStream().readAllBytes()))
                        .startsWith("HTTP/1.1 413")
                        .contains("1048576 bytes");
            }
        }
        assertThat(storage.asked()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2\r\nab\r\nzz\r\ncd\r\n0\r\n\r\n", "2\r\nabcd\r\n0\r\n\r\n"})
    void an_upload_with_a_malformed_chunk_is_not_forwarded_as_a_shorter_one(String chunks) throws IOException {
        Owner storage = storage();
        try (var connection = begin("PUT /notes HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n" + chunks)) {
            assertThat(new String(connection.getInputStream().readAllBytes()))
                    .startsWith("HTTP/1.1 400")
                    .contains("MALFORMED_REQUEST");
        }
        assertThat(storage.asked()).isEmpty();
    }

    @Test
    void a_malformed_chunk_in_an_ordinary_request_is_not_blamed_on_the_instance() throws Exception {
        Owner storage = storage();
        try (var connection =
                begin("PUT /chat HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\nTransfer-Encoding: chunked\r\n\r\n")) {
            assertThat(Wire.head(connection.getInputStream())).startsWith("HTTP/1.1 100");
            Posed.says("2\r\nab\r\nzz\r\n").meet(connection);
            assertThat(Wire.head(connection.getInputStream())).startsWith("HTTP/1.1 400");
        }
        assertThat(storage.asked()).isEmpty();
    }

    @Test
    void an_owner_is_asked_whether_it_wants_an_upload() throws IOException {
        storage();
        try (var connection =
                begin("PUT /notes HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\nContent-Length: 1048576\r\n\r\n")) {
            assertThat(Wire.head(connection.getInputStream())).startsWith("HTTP/1.1 100");
            connection.getOutputStream().write(MEGABYTE);
            assertThat(Wire.head(connection.getInputStream())).startsWith("HTTP/1.1 200");
            assertThat(connection.getInputStream().readAllBytes()).isEqualTo(MEGABYTE);
        }
    }

    @Test
    void a_websocket_passes_both_ways_until_its_caller_leaves() throws Exception {
        var echoed = new CompletableFuture<Long>();
        storage(connection -> {
            Posed.says(
                            "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Accept: x\r\n\r\nhello ")
                    .meet(connection);
            echoed.complete(connection.getInputStream().transferTo(connection.getOutputStream()));
        });
        try (var connection = begin(SOCKET)) {
            assertThat(Wire.head(connection.getInputStream())).startsWith("HTTP/1.1 101");
            Posed.says("again").meet(connection);
            assertThat(connection.getInputStream().readNBytes(11)).asString().isEqualTo("hello again");
        }
        assertThat(echoed.get()).isEqualTo(5);
    }

    @Test
    void a_websocket_that_is_refused_is_no_way_for_further_requests() {
        Owner storage = storage().does((exchange, asked) -> Owner.say(exchange, 403, new byte[1]));
        assertThat(Wire.ask(server.getPort(), SOCKET + "GET /inside HTTP/1.1\r\nHost: x\r\n\r\n", false))
                .startsWith("HTTP/1.1 403")
                .containsOnlyOnce("HTTP/1.1");
        assertThat(storage.asked()).map(Owner.Asked::path).containsExactly("/chat");
    }

    @Test
    void a_websocket_that_nobody_answers_is_a_problem() {
        Owner storage = storage().saysNothing();
        assertThat(Wire.ask(server.getPort(), SOCKET.replace("Host", ProxyHeaders.TIMEOUT + ": 100\r\nHost"), false))
                .contains("GATEWAY_TIMEOUT");
        storage.close();
        assertThat(Wire.ask(server.getPort(), SOCKET, false)).contains("NO_INSTANCE");
    }

    @Test
    void a_foreign_instance_runs_no_script_and_gets_no_token_that_was_meant_for_an_edge() {
        Owner storage = storage();
        announced.all().set(0, Announced.foreign(storage.instance()));
        assertThat(caller.get("/chat", "Authorization", "Bearer a").header("Content-Security-Policy"))
                .startsWith("sandbox");
        caller.get("/services/storage/health", "Authorization", "Bearer b");
        assertThat(storage.asked()).map(asked -> asked.header("Authorization")).containsExactly("Bearer a", null);
    }
}
