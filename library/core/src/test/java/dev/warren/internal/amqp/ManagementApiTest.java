package dev.warren.internal.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.impl.DefaultCredentialsProvider;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.warren.Warren;
import dev.warren.local.Await;
import dev.warren.local.internal.system.Certificates;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The addresses of the API, and what a reverse proxy in front of it can do. */
@Tag("slow")
class ManagementApiTest {
    private static final InetSocketAddress LOOPBACK = new InetSocketAddress("127.0.0.1", 0);

    private final ConnectionFactory broker = new ConnectionFactory();
    private final List<String> authorizations = new CopyOnWriteArrayList<>();
    private final HttpServer proxy = HttpServer.create(LOOPBACK, 0);
    private final String origin = "http://127.0.0.1:" + proxy.getAddress().getPort();

    ManagementApiTest() throws IOException {
        proxy.createContext("/api", exchange -> reply(exchange, 200, "[1]"));
        proxy.start();
    }

    @AfterEach
    void stop() {
        proxy.stop(0);
    }

    @ParameterizedTest
    @CsvSource({
        "http://broker:15672/, http://broker:15672",
        "HTTPS://broker/api/, https://broker",
        "http://broker/#/queues, http://broker",
        "http://api/api/api, http://api/api",
        "http://broker/api/rabbit//, http://broker/api/rabbit",
        "http://broker/my-api?a=b, http://broker/my-api",
        "http://broker/büro/a%2Fb/api, http://broker/b%C3%BCro/a%2Fb",
        "http://me:p@ss@rabbit_mq:15672, http://rabbit_mq:15672",
        "http://me:pass@[::1]:15672/rabbit, http://[::1]:15672/rabbit"
    })
    void an_address_keeps_its_prefix_and_loses_its_login(URI given, String base) {
        assertThat(ManagementAddress.all(List.of(given)).getFirst().base()).hasToString(base);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "broker:15672",
                "amqp://me:hidden@broker",
                "http://me:hidden/x@broker",
                "http://me:1/hidden@broker",
                "http://me:1#hidden@broker",
                "http://me:hidden%@broker",
                "http://me:hidden@broker:65536",
                "https://me:hidden@rabbit_mq"
            })
    void an_address_that_cannot_work_is_refused_without_its_password(String uri) {
        for (Object value : List.of(List.of(uri), uri)) {
            assertThatThrownBy(() -> Warren.service("shop").set("messaging.management-uri", value))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith("messaging.management-uri")
                    .hasMessageNotContaining("hidden")
                    .hasNoCause();
        }
    }

    @Test
    void a_host_name_may_have_an_underscore() throws Exception {
        // Through a forward proxy, the name needs no DNS entry.
        ProxySelector before = ProxySelector.getDefault();
        ProxySelector.setDefault(ProxySelector.of(proxy.getAddress()));
        try {
            assertThat(api("http://rabbit_mq.localhost:" + proxy.getAddress().getPort())
                            .get("overview"))
                    .hasSize(1);
        } finally {
            ProxySelector.setDefault(before);
        }
    }

    @Test
    void the_next_node_is_asked_if_a_proxy_has_lost_its_broker() throws Exception {
        proxy.createContext("/down", exchange -> reply(exchange, 503, "down"));

        assertThat(api(origin + "/down", origin).get("overview")).hasSize(1);
    }

    @Test
    void a_redirect_is_followed_only_on_the_same_host() throws Exception {
        redirect("/moved", "/api/overview");
        redirect("/loop", "/loop/api/overview");
        redirect("/away", origin.replace("127.0.0.1", "localhost") + "/api/overview?code=hidden");

        assertThat(api(origin + "/moved").get("overview")).hasSize(1);
        assertThatThrownBy(() -> api(origin + "/loop").get("overview")).hasMessageContaining("redirects to");
        authorizations.clear();
        assertThatThrownBy(() -> api(origin + "/away").get("overview"))
                .hasMessageContaining("redirects to http://localhost:")
                .hasMessageNotContaining("hidden");
        assertThat(authorizations).hasSize(1);
    }

    @Test
    void https_trusts_what_the_connection_trusts_and_is_never_given_up(@TempDir Path folder) throws Exception {
        var context = new Certificates(folder.resolve("tls"))
                .make("ip:127.0.0.1", Duration.ZERO)
                .context();
        var server = HttpsServer.create(LOOPBACK, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        server.createContext("/api", exchange -> reply(exchange, 200, "[1]"));
        server.createContext("/plain", exchange -> redirect(exchange, origin + "/api/overview"));
        server.start();
        try {
            String secure = "https://127.0.0.1:" + server.getAddress().getPort();
            assertThatThrownBy(() -> api(secure).get("overview")).hasMessageStartingWith("UNTRUSTED");

            broker.useSslProtocol(context);
            redirect("/secure", secure + "/api/overview");
            assertThat(api(secure).get("overview")).hasSize(1);
            assertThat(api(origin + "/secure").get("overview")).hasSize(1);
            assertThatThrownBy(() -> api(secure + "/plain").get("overview")).hasMessageContaining("redirects to");
            assertThatThrownBy(
                            () -> api(secure.replace("127.0.0.1", "localhost")).get("overview"))
                    .hasMessageContaining("another host name");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void a_login_page_is_reported_and_not_quoted() {
        proxy.createContext("/sso", exchange -> reply(exchange, 200, "hidden"));

        assertThatThrownBy(() -> api(origin + "/sso").get("overview"))
                .hasMessageContaining("no JSON")
                .hasMessageNotContaining("hidden");
    }

    @Test
    void a_token_with_a_user_name_is_sent_as_a_password_if_it_is_refused() throws Exception {
        broker.setPassword("eyJh.b.c");
        proxy.createContext("/basic", exchange -> reply(exchange, authorizations.isEmpty() ? 401 : 200, "[1]"));

        assertThat(api(origin + "/basic").get("overview")).hasSize(1);
        assertThat(authorizations).extracting(it -> it.split(" ", 2)[0]).containsExactly("Bearer", "Basic");
    }

    @Test
    void the_failure_of_a_credentials_provider_is_reported_without_its_text() {
        broker.setCredentialsProvider(new DefaultCredentialsProvider("", "") {
            @Override
            public String getPassword() {
                throw new IllegalStateException("client_secret=hidden");
            }
        });

        assertThatThrownBy(() -> api(origin).get("overview"))
                .hasMessageContaining("CredentialsProvider failed")
                .hasMessageNotContaining("hidden")
                .hasNoCause();
    }

    @Test
    void a_silent_server_ends_the_request() throws Exception {
        try (var silent = new ServerSocket(0, 1, LOOPBACK.getAddress())) {
            var nodes = List.of(URI.create("http://127.0.0.1:" + silent.getLocalPort()));

            assertThatThrownBy(() -> new ManagementApi(nodes, broker, Duration.ofMillis(200)).get("overview"))
                    .hasMessageContaining("did not end within 200 ms");
        }
    }

    private ManagementApi api(String... nodes) {
        return new ManagementApi(Stream.of(nodes).map(URI::create).toList(), broker, Await.LIMIT);
    }

    private void redirect(String path, String location) {
        proxy.createContext(path, exchange -> redirect(exchange, location));
    }

    private void redirect(HttpExchange exchange, String location) throws IOException {
        exchange.getResponseHeaders().set("Location", location);
        reply(exchange, 308, "moved");
    }

    private void reply(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            authorizations.add(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }
}
