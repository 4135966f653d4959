package dev.warren.edge.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.edge.testing.Announced;
import dev.warren.edge.testing.Wire;
import dev.warren.local.TestClient;
import io.micronaut.context.annotation.Property;
import io.micronaut.runtime.server.EmbeddedServer;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** However a forwarded request ends, no connection to the service stays occupied. No time-out is short enough to help. */
@MicronautTest(transactional = false)
@Property(name = "warren.gateway.timeout", value = "10m")
@Property(
        name = "warren.gateway.routes",
        value = "path=/uploads to=uploads max-upload=1MB, path=/rationed to=rationed per-second=1")
@Tag("slow")
class UpstreamConnectionsTest {

    private static final AtomicInteger SERVICES = new AtomicInteger();
    private static final Posed.Manners NEVER_RESPONDS = connection -> {};
    private static final String FIRST_CHUNK =
            " HTTP/1.1\r\nHost: x\r\nConnection: close\r\nTransfer-Encoding: chunked\r\n\r\n1\r\ny\r\n";

    @Inject
    EmbeddedServer server;

    @Inject
    Announced announced;

    @Inject
    TestClient caller;

    private final AtomicInteger accepted = new AtomicInteger();
    private final AtomicInteger open = new AtomicInteger();
    private final List<Posed> instances = new ArrayList<>();

    @AfterEach
    void noConnectionStaysOpen() {
        try {
            await().untilAsserted(() -> assertThat(open).hasValue(0));
        } finally {
            announced.all().clear();
            instances.forEach(Posed::close);
        }
    }

    /** Starts an instance that holds each connection until the gateway closes it, and returns its path. */
    private String start(String service, Posed.Manners manners) {
        var instance = new Posed(service, "/" + service, connection -> {
            open.incrementAndGet();
            accepted.incrementAndGet();
            try {
                manners.meet(connection);
                connection.getInputStream().transferTo(OutputStream.nullOutputStream());
            } finally {
                open.decrementAndGet();
            }
        });
        instances.add(instance);
        announced.all().add(instance.instance());
        return "/" + service;
    }

    private String start(Posed.Manners manners) {
        return start("counted-" + SERVICES.incrementAndGet(), manners);
    }

    /** Returns once the instance has received the head of the request. */
    private Socket forward(String request) throws IOException {
        int before = accepted.get();
        Socket connection = Wire.connect(server.getPort());
        Posed.says(request).meet(connection);
        await().until(() -> accepted.get() > before);
        return connection;
    }

    @Test
    void a_body_whose_declared_length_is_too_large_takes_no_connection() {
        var refused = caller.post(start(NEVER_RESPONDS), "y".repeat(65_537));

        assertThat(refused.problem(413, "BODY_TOO_LARGE").get("detail").asText())
                .contains("65536 bytes");
        assertThat(accepted).hasValue(0);
    }

    @Test
    void a_chunked_body_that_grows_too_large_takes_no_connection() throws IOException {
        try (Socket connection = Wire.connect(server.getPort())) {
            Posed.says("PUT " + start(NEVER_RESPONDS) + FIRST_CHUNK).meet(connection);
            exceed(connection, 65_536);
        }
        assertThat(accepted).hasValue(0);
    }

    @Test
    void an_upload_that_grows_beyond_the_limit_of_its_rule() throws IOException {
        try (Socket connection = forward("PUT " + start("uploads", NEVER_RESPONDS) + FIRST_CHUNK)) {
            exceed(connection, 1_048_576);
        }
    }

    private static void exceed(Socket connection, int limit) throws IOException {
        Posed.says(Integer.toHexString(limit) + "\r\n" + "y".repeat(limit)).meet(connection);

        assertThat(connection.getInputStream().readAllBytes())
                .asString()
                .startsWith("HTTP/1.1 413")
                .contains(limit + " bytes");
    }

    @Test
    void a_request_beyond_the_rate_limit_takes_no_connection() {
        String path = start("rationed", Posed.says("HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n"));
        int passed = 0;
        while (caller.post(path, "{}").status() == 204) {
            passed++;
        }

        assertThat(accepted).hasValue(passed);
    }

    @Test
    void headers_that_are_too_large_take_no_connection() {
        assertThat(caller.get(start(NEVER_RESPONDS), "X-Padding", "y".repeat(9_000))
                        .status())
                .isEqualTo(431);
        assertThat(accepted).hasValue(0);
    }

    @Test
    void a_service_that_refuses_an_upload_before_it_is_complete() throws IOException {
        String path = start("uploads", Posed.says("HTTP/1.1 413 No\r\nContent-Length: 0\r\n\r\n"));

        try (Socket connection = forward("PUT " + path + FIRST_CHUNK)) {
            assertThat(Wire.head(connection.getInputStream())).startsWith("HTTP/1.1 413");
            await().until(() -> open.get() == 0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "200"})
    void a_time_out_while_connecting_or_waiting(String millis) {
        caller.post(start(NEVER_RESPONDS), "{}", ProxyHeaders.TIMEOUT, millis).problem(504, "GATEWAY_TIMEOUT");

        // A connection that is closed before the request is written shows only in the heads.
        await().until(() -> accepted.get() > 0
                || instances.getFirst().heads().stream().anyMatch(head -> head.startsWith("hung up")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\r\n", "Content-Length: 1\r\n\r\ny", "Connection: Upgrade\r\nUpgrade: websocket\r\n\r\n"})
    void a_caller_that_leaves_before_the_response(String rest) throws IOException {
        String method = rest.contains("Upgrade") ? "GET " : "PUT ";

        forward(method + start(NEVER_RESPONDS) + " HTTP/1.1\r\nHost: x\r\n" + rest)
                .close();
    }

    @Test
    void a_caller_that_leaves_during_the_response() throws IOException {
        String path = start(Posed.says("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\ny"));

        try (Socket connection = forward("GET " + path + " HTTP/1.1\r\nHost: x\r\n\r\n")) {
            assertThat(Wire.head(connection.getInputStream())).startsWith("HTTP/1.1 200");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\ny"})
    void a_service_that_leaves_before_or_during_its_response(String sent) {
        String path = start(connection -> {
            Posed.says(sent).meet(connection);
            connection.shutdownOutput();
        });

        Wire.ask(server.getPort(), "POST " + path + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n", false);

        assertThat(accepted).hasValue(1);
    }
}
