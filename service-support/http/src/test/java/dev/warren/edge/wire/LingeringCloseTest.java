package dev.warren.edge.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.warren.edge.testing.Wire;
import io.micronaut.runtime.server.EmbeddedServer;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.Socket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@MicronautTest(transactional = false)
@Tag("slow")
class LingeringCloseTest {

    /** More than the sockets' buffers hold, so the writes fail unless the server reads. */
    private static final int BODY_BYTES = 8_000_000;

    @Inject
    EmbeddedServer server;

    @ParameterizedTest
    @CsvSource({"/parcels, HTTP/1.0, 413", "/parcels, HTTP/1.1, 413", "/nowhere, HTTP/1.0, 404"})
    void a_proxy_can_finish_sending_a_request_that_is_already_refused(String path, String version, int status)
            throws IOException {
        try (Socket proxy = sendHead(path, version)) {
            assertThat(new String(proxy.getInputStream().readAllBytes(), ISO_8859_1))
                    .startsWith(version + " " + status);

            proxy.getOutputStream().write(new byte[BODY_BYTES]);
        }
    }

    @Test
    void a_client_that_never_finishes_is_disconnected() throws IOException {
        try (Socket client = sendHead("/parcels", "HTTP/1.0")) {
            await().untilAsserted(() -> assertThatIOException()
                    .isThrownBy(() -> client.getOutputStream().write(' ')));
        }
    }

    private Socket sendHead(String path, String version) throws IOException {
        Socket socket = Wire.connect(server.getPort());
        socket.getOutputStream()
                .write(
                        "POST %s %s\r\nHost: x\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Length: %s\r\n\r\n"
                                .formatted(path, version, BODY_BYTES)
                                .getBytes(ISO_8859_1));
        return socket;
    }
}
