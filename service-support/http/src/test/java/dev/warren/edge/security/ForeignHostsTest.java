package dev.warren.edge.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.edge.testing.Wire;
import io.micronaut.context.ApplicationContext;
import io.micronaut.runtime.server.EmbeddedServer;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ForeignHostsTest {

    private static final String ANSWERED = "HTTP/1.1 200";
    private static final String REFUSED = "FOREIGN_HOST";

    @Test
    void an_unsecured_service_answers_only_for_hosts_that_no_other_site_can_have() {
        try (var server = start(Map.of("warren.gateway.routes", "host=Shop.example header=X-Beta:yes to=beta"))) {
            for (String host : new String[] {
                "localhost:8080",
                "LOCALHOST.",
                "127.0.0.1:1",
                "[::1]:8080",
                "[::ffff:127.0.0.1]",
                "order-service",
                "shop.localhost",
                "host.docker.internal:8080",
                "shop.example:8080"
            }) {
                assertThat(health(server, host)).as(host).startsWith(ANSWERED);
            }
            for (String host : new String[] {
                "other.example", "other.example.:8080", "localhost.example", "127.0.0.1.example", "a.shop.example"
            }) {
                assertThat(health(server, host)).as(host).contains(" 403 ", REFUSED, "edge.proxies.trusted");
            }
        }
    }

    @Test
    void a_trusted_proxy_may_name_any_host_but_a_browser_at_its_address_may_not() {
        try (var server = start(Map.of("edge.proxies.trusted", "127.0.0.1"))) {
            assertThat(health(server, "other.example")).startsWith(ANSWERED);
            assertThat(health(server, "other.example:" + server.getPort())).contains(REFUSED);
        }
    }

    private static EmbeddedServer start(Map<String, Object> settings) {
        return ApplicationContext.run(EmbeddedServer.class, settings, "test");
    }

    private static String health(EmbeddedServer server, String host) {
        return Wire.ask(
                server.getPort(),
                "GET /health/liveness HTTP/1.1\r\nHost: %s\r\nX-Forwarded-For: 127.0.0.1\r\nConnection: close\r\n\r\n"
                        .formatted(host),
                false);
    }
}
