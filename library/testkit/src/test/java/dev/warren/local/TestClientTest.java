package dev.warren.local;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class TestClientTest {

    @Test
    @Timeout(120)
    void the_beginning_of_an_endless_response_is_returned() throws IOException {
        var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write('x');
            exchange.getResponseBody().flush();
        });
        server.start();
        try {
            var client = new TestClient(
                    URI.create("http://127.0.0.1:" + server.getAddress().getPort()));

            TestClient.Answer answer = client.begin("/events");

            assertThat(answer.status()).isEqualTo(200);
            assertThat(answer.text()).isEmpty();
        } finally {
            server.stop(0);
        }
    }
}
