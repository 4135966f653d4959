package dev.warren.edge.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.edge.testing.Wire;
import io.micronaut.context.annotation.Property;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.runtime.server.EmbeddedServer;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@MicronautTest(transactional = false)
@Property(name = "test.large-responses", value = "true")
@Tag("slow")
class SlowClientsTest {

    private static final int MIB = 1 << 20;

    @Inject
    EmbeddedServer server;

    private final List<Socket> clients = new ArrayList<>();

    @AfterEach
    void disconnect() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
    }

    @Test
    void unread_responses_over_the_limit_cost_the_connection_that_has_waited_longest() throws IOException {
        for (int i = 0; i < SlowClients.LIMIT_MIB + 2; i++) {
            assertThat(Wire.head(send("GET /large HTTP/1.1\r\nHost: localhost\r\n\r\n")
                            .getInputStream()))
                    .startsWith("HTTP/1.1 200");
        }

        assertThat(clients.getLast().getInputStream().readNBytes(MIB)).hasSize(MIB);
        assertThatThrownBy(() -> clients.getFirst().getInputStream().readAllBytes())
                .isInstanceOf(SocketException.class);
    }

    @Test
    void unfinished_uploads_over_the_limit_cost_connections_and_leave_room_for_a_new_one() throws IOException {
        int sent = 60_000;
        String upload = "POST /parcels HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                + "Content-Length: " + (sent + 2) + "\r\n\r\n" + " ".repeat(sent);
        for (int i = 0; i < SlowClients.LIMIT_MIB * MIB / sent; i++) {
            send(upload);
        }

        // The server reads the connections in any order, so it need not be the first one.
        await().until(() -> clients.stream().anyMatch(SlowClientsTest::isReset));
        assertThat(Wire.head(send(upload + "{}").getInputStream())).startsWith("HTTP/1.1 400");
    }

    private static boolean isReset(Socket client) {
        try {
            client.setSoTimeout(1);
            client.getInputStream().read();
            return false;
        } catch (SocketTimeoutException open) {
            return false;
        } catch (IOException e) {
            return e instanceof SocketException;
        }
    }

    private Socket send(String request) throws IOException {
        Socket client = Wire.connect(server.getPort());
        clients.add(client);
        client.getOutputStream().write(request.getBytes(ISO_8859_1));
        return client;
    }

    @Controller("/large")
    @Requires(property = "test.large-responses")
    static class LargeResponses {

        @Get(produces = MediaType.APPLICATION_OCTET_STREAM)
        byte[] large() {
            return new byte[MIB];
        }
    }
}
