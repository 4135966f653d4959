package dev.warren.system.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.system.bench.Driver.Placed;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.LocalTokens;
import dev.warren.system.shop.SecretFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DriverTest {

    private static final Duration STALL = Duration.ofMillis(300);

    private HttpServer server;

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void every_order_is_placed_once_under_a_key_of_its_own() throws Exception {
        Set<String> keys = ConcurrentHashMap.newKeySet();
        var requests = new AtomicInteger();
        var progress = new AtomicInteger();
        var driver = driver(4, exchange -> {
            requests.incrementAndGet();
            keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
            accept(exchange);
        });

        var placed = driver.place(Load.closed("closed loop", 100), progress::set);

        assertThat(requests).hasValue(100);
        assertThat(keys).hasSize(100);
        assertThat(placed.orders().stream().map(Placed.Order::id).collect(Collectors.toSet()))
                .hasSize(100);
        assertThat(progress).hasValue(100);
        assertThat(placed.lastedNanos()).isPositive();
    }

    @Test
    void an_order_that_is_due_while_every_connection_waits_has_waited_since_then() throws Exception {
        var isFirst = new AtomicBoolean(true);
        var driver = driver(1, exchange -> {
            if (isFirst.getAndSet(false)) {
                Await.until(STALL, () -> false);
            }
            accept(exchange);
        });

        var placed = driver.place(Load.open(20, Duration.ofSeconds(1)), progress -> {});

        assertThat(placed.orders()).hasSize(20);
        var second = placed.orders().get(1);
        assertThat(second.dueNanos()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(50));
        assertThat(Duration.ofNanos(second.acceptedNanos() - second.dueNanos()))
                .isGreaterThanOrEqualTo(STALL.minusMillis(50));
        assertThat(Duration.ofNanos(placed.lastedNanos())).isGreaterThanOrEqualTo(Duration.ofMillis(950));
    }

    @Test
    void an_order_that_is_refused_ends_it_with_the_reason() throws Exception {
        var driver = driver(2, exchange -> answer(exchange, 503, "{\"code\":\"OUTBOX_FULL\"}"));

        assertThatThrownBy(() -> driver.place(Load.closed("closed loop", 10), progress -> {}))
                .isInstanceOf(LocalException.class)
                .hasMessageContainingAll("ORDER_REFUSED", "202", "503", "OUTBOX_FULL");
    }

    @Test
    void no_connection_is_left_unused_although_one_would_do() throws Exception {
        Set<Integer> ports = ConcurrentHashMap.newKeySet();
        var driver = driver(10, exchange -> {
            ports.add(exchange.getRemoteAddress().getPort());
            accept(exchange);
        });

        driver.place(Load.open(10, Duration.ofSeconds(1)), progress -> {});

        assertThat(ports).hasSize(10);
    }

    @Test
    void a_connection_that_breaks_ends_it() throws Exception {
        var driver = driver(1, HttpExchange::close);

        assertThatThrownBy(() -> driver.place(Load.closed("closed loop", 10), progress -> {}))
                .isInstanceOf(LocalException.class)
                .hasMessageContainingAll("NO_ANSWER", "has closed a connection");
    }

    @Test
    void in_the_live_setting_each_user_sends_its_own_token_names_no_price_and_waits(@TempDir Path project)
            throws Exception {
        var shop = new LiveShop(SecretFile.signer(new LocalTokens(new Home(project)).secretFile()), null, null, null);
        List<String> users =
                List.of(UUID.randomUUID().toString(), UUID.randomUUID().toString());
        var json = new ObjectMapper();
        Set<String> seen = ConcurrentHashMap.newKeySet();
        var driver = driver(2, Optional.of(shop), users, exchange -> {
            var order = json.readTree(exchange.getRequestBody().readAllBytes());
            String claims =
                    exchange.getRequestHeaders().getFirst("Authorization").split("\\.")[1];
            seen.add(String.join(
                    " ",
                    order.get("userId").asText(),
                    json.readTree(Base64.getUrlDecoder().decode(claims))
                            .get("sub")
                            .asText(),
                    exchange.getRequestHeaders().getFirst("Prefer"),
                    order.findValues("unitPrice").toString()));
            accept(exchange);
        });

        driver.place(Load.closed("closed loop", 6), progress -> {});

        assertThat(seen)
                .containsExactlyInAnyOrderElementsOf(users.stream()
                        .map(user -> user + " " + user + " wait=30 []")
                        .toList());
    }

    private Driver driver(int connections, HttpHandler orders) throws IOException {
        return driver(connections, Optional.empty(), List.of(UUID.randomUUID().toString()), orders);
    }

    private Driver driver(int connections, Optional<LiveShop> shop, List<String> users, HttpHandler orders)
            throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/orders", orders);
        server.start();
        var orderService = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        var subject = new Subject(orderService, Optional.empty(), null, shop, null, Map.of(), Duration.ZERO);
        return new Driver(subject, connections, users);
    }

    private static void accept(HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Location", "/orders/" + UUID.randomUUID());
        answer(exchange, 202, "{}");
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes());
        }
    }
}
