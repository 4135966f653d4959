package dev.warren.edge.gateway;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.edge.testing.Announced;
import dev.warren.edge.testing.Owner;
import dev.warren.edge.testing.Wire;
import dev.warren.edge.wire.RequestDeadline;
import dev.warren.local.TestClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.context.annotation.Property;
import io.micronaut.context.annotation.Replaces;
import io.micronaut.context.annotation.Requires;
import io.micronaut.runtime.server.EmbeddedServer;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients that stop in the middle of a request. */
@MicronautTest(transactional = false)
@Property(name = "test.short-deadline", value = "true")
@Property(name = "warren.gateway.try-timeout", value = "100ms")
@Property(name = "warren.gateway.routes", value = "path=/uploads to=uploads max-upload=1MB")
@Tag("slow")
class StalledRequestsTest {

    private static final String HALF_A_BODY =
            " HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: 9\r\n\r\n{";

    @Inject
    EmbeddedServer server;

    @Inject
    Announced announced;

    @Inject
    TestClient caller;

    @Inject
    MeterRegistry meters;

    private final List<Socket> clients = new ArrayList<>();

    @AfterEach
    void disconnect() throws IOException {
        announced.all().clear();
        for (Socket client : clients) {
            client.close();
        }
    }

    @Test
    void late_headers_close_the_connection_and_a_late_body_gets_408_but_an_idle_connection_stays() throws IOException {
        String head = "GET /parcels HTTP/1.1\r\nHost: x\r\n";
        Socket idle = send(head + "\r\n");
        assertThat(Wire.head(idle.getInputStream())).startsWith("HTTP/1.1 200");
        Socket inHeaders = send("POST /parcels HTTP/1.1\r\nHo");
        Socket inBody = send("POST /parcels" + HALF_A_BODY);
        Socket refused = send("POST /nowhere" + HALF_A_BODY);

        assertThat(rest(inHeaders)).isEmpty();
        assertThat(rest(inBody)).startsWith("HTTP/1.1 408").contains("REQUEST_TIMEOUT");
        assertThat(rest(refused)).startsWith("HTTP/1.1 404");
        Posed.says(head + "Connection: close\r\n\r\n").meet(idle);
        assertThat(rest(idle)).contains("HTTP/1.1 200");
    }

    @Test
    void stalled_bodies_reach_no_instance_and_leave_the_service_available() throws IOException {
        try (var owner = new Owner("depot", "/depot")) {
            announced.all().add(owner.instance());
            for (int i = 0; i < 12; i++) {
                // The gateway's own timeout would end these first.
                send("PUT /depot" + HALF_A_BODY.replace("Host: x", "Host: x\r\n" + ProxyHeaders.TIMEOUT + ": 200"));
            }

            for (Socket client : clients) {
                assertThat(rest(client)).startsWith("HTTP/1.1 408").contains("REQUEST_TIMEOUT");
            }
            assertThat(caller.get("/depot").status()).isEqualTo(200);
            assertThat(owner.asked()).hasSize(1);
        }
    }

    @Test
    void a_streamed_upload_may_pause_until_its_instance_gives_up_which_is_no_failure() throws IOException {
        Posed.Manners givesUp = connection -> {
            connection.setSoTimeout(1500);
            connection.getInputStream().transferTo(OutputStream.nullOutputStream());
        };
        try (var owner = new Posed("uploads", "/uploads", givesUp)) {
            announced.all().add(owner.instance());

            assertThat(rest(send("PUT /uploads HTTP/1.1\r\nHost: x\r\nContent-Length: 100000\r\n\r\ny")))
                    .startsWith("HTTP/1.1 408");
            await().untilAsserted(() -> assertThat(owner.heads().getLast()).contains("timed out"));
            assertThat(meters.get("warren.gateway.requests")
                            .tag("service", "uploads")
                            .timers())
                    .extracting(it -> it.getId().getTag("outcome"))
                    .containsExactly("aborted");
        }
    }

    private Socket send(String bytes) throws IOException {
        Socket client = Wire.connect(server.getPort());
        clients.add(client);
        Posed.says(bytes).meet(client);
        return client;
    }

    /** Returns what the server sends until it closes the connection. */
    private static String rest(Socket client) throws IOException {
        return new String(client.getInputStream().readAllBytes(), ISO_8859_1);
    }

    @Singleton
    @Replaces(RequestDeadline.class)
    @Requires(property = "test.short-deadline")
    static class ShortDeadline extends RequestDeadline {

        ShortDeadline() {
            super(Duration.ofMillis(700));
        }
    }
}
