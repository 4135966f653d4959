package dev.warren.system.shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ContainersTest {

    @Test
    void a_command_for_one_service_does_not_wait_for_another_that_is_down() throws IOException {
        HttpServer ready = answering(200);
        HttpServer down = answering(503);
        var awaited = new ArrayList<String>();
        try {
            containers(ready, down).awaitReady(List.of(Service.ORDER), awaited::addAll);
        } finally {
            ready.stop(0);
            down.stop(0);
        }

        assertThat(awaited).isEmpty();
    }

    private static HttpServer answering(int status) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write("{}".getBytes(UTF_8));
            }
        });
        server.start();
        return server;
    }

    private static Containers containers(HttpServer orders, HttpServer others) {
        return new Containers() {
            @Override
            String host(String container) {
                return "127.0.0.1";
            }

            @Override
            int port(Service service) {
                return (service.equals(Service.ORDER) ? orders : others)
                        .getAddress()
                        .getPort();
            }

            @Override
            String secret(String path) {
                throw new UnsupportedOperationException("Readiness needs no secret");
            }

            @Override
            String composeCommand() {
                return "docker compose";
            }
        };
    }
}
