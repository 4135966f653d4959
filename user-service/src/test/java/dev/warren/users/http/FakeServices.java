package dev.warren.users.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import dev.warren.edge.discovery.InstanceSource;
import dev.warren.edge.paging.PageRequest;
import dev.warren.messaging.registry.Instance;
import dev.warren.messaging.registry.Profile;
import io.micronaut.context.annotation.Requires;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** Serves lists in place of the other services, as instances that user-service discovers. */
@Singleton
@Requires(property = FakeServices.ENABLED)
final class FakeServices implements InstanceSource {

    static final String ENABLED = "test.fake-services";

    /** The target and the header {@code Authorization} of each request. */
    final List<String> requests = new CopyOnWriteArrayList<>();

    /** The size that each service finds when it measures its list. */
    volatile long listSize;

    private final List<Instance> instances = new CopyOnWriteArrayList<>();
    private final List<HttpServer> servers = new CopyOnWriteArrayList<>();

    @Override
    public List<Instance> instances() {
        return instances;
    }

    /** @param pages returns the body for a query, or null for the status 400 */
    HttpServer start(String service, boolean isForeign, UnaryOperator<String> pages) throws IOException {
        var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                requests.add(exchange.getRequestURI() + " "
                        + exchange.getRequestHeaders().getFirst("Authorization"));
                if (exchange.getRequestHeaders().getFirst(PageRequest.MAX_LIST_SIZE) instanceof String limit
                        && listSize > Long.parseLong(limit)) {
                    exchange.sendResponseHeaders(409, -1);
                    return;
                }
                String page = pages.apply(exchange.getRequestURI().getQuery());
                exchange.getResponseHeaders().add("Content-Type", "application/json");
                exchange.sendResponseHeaders(page == null ? 400 : 200, 0);
                exchange.getResponseBody().write((page == null ? "{}" : page).getBytes(UTF_8));
            }
        });
        server.start();
        servers.add(server);
        var started = Instant.ofEpochSecond(servers.size());
        instances.add(new Instance(
                service,
                UUID.randomUUID(),
                "127.0.0.1",
                server.getAddress().getPort(),
                "0",
                started,
                List.of(),
                started,
                Instance.State.UP,
                new Profile(true, isForeign, List.of(), List.of(), List.of(), Map.of())));
        return server;
    }

    @PreDestroy
    void stopAll() {
        servers.forEach(it -> it.stop(0));
        servers.clear();
        instances.clear();
        requests.clear();
        listSize = 0;
    }
}
