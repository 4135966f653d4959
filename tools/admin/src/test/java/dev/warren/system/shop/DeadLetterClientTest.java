package dev.warren.system.shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.warren.messaging.deadletters.Filter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class DeadLetterClientTest {

    @Test
    void a_service_of_the_shop_is_called_at_its_documented_routes_with_the_token() throws IOException {
        var requests = new CopyOnWriteArrayList<String>();
        var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            try (exchange) {
                String method = exchange.getRequestMethod();
                String token = exchange.getRequestHeaders().getFirst("Authorization");
                requests.add(method + " " + exchange.getRequestURI() + " " + token);
                exchange.sendResponseHeaders(method.equals("POST") ? 202 : 200, 0);
                exchange.getResponseBody().write("{\"summary\": \"all handled\"}".getBytes(UTF_8));
            }
        });
        server.start();
        var id = UUID.randomUUID();
        try {
            var client = DeadLetterClient.ofShop(
                    "http://127.0.0.1:" + server.getAddress().getPort(), Optional.of("t1"));
            var ofType = new Filter(Optional.empty(), Optional.of("a.b.v1"), Optional.empty());

            assertThat(client.forecast(ofType, false)).isEqualTo("all handled");
            client.redrive(id, true);
            client.discard(id, "too old");
        } finally {
            server.stop(0);
        }

        assertThat(requests)
                .containsExactly(
                        "GET /dead-letters/forecast?force=false&type=a.b.v1 Bearer t1",
                        "POST /dead-letters/" + id + "/redrive?force=true Bearer t1",
                        "DELETE /dead-letters/" + id + "?reason=too+old Bearer t1");
    }
}
