package dev.warren.system.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import dev.warren.internal.amqp.BrokerConnections;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.jdbc.MessagingConfiguration.RegistryConfiguration;
import dev.warren.internal.requests.HeartbeatRegistry;
import dev.warren.system.rig.Rig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** An instance of a service that only sends heartbeats, and gives one response to every request. */
final class AnnouncedInstance implements AutoCloseable {

    private static final String HEALTH = """
            {"status": "DOWN", "details": {"messaging": {"details": {"database": "gone", "broker": "up", "consuming": "yes"}}}}""";

    /** The Authorization headers that it has received. */
    final Set<String> tokens = ConcurrentHashMap.newKeySet();

    private final BrokerConnections links;
    private final HeartbeatRegistry registry;
    private final HttpServer server;

    /** Returns an instance that reports that its database is unavailable. */
    static AnnouncedInstance unhealthy(Rig system, String service) throws IOException {
        return new AnnouncedInstance(system, service, 503, HEALTH);
    }

    AnnouncedInstance(Rig system, String service, int status, String body) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", call -> {
            tokens.addAll(call.getRequestHeaders().getOrDefault("Authorization", List.of()));
            call.getResponseHeaders().set("Content-Type", body.startsWith("{") ? "application/json" : "text/plain");
            call.sendResponseHeaders(status, body.length());
            call.getResponseBody().write(body.getBytes(UTF_8));
            call.close();
        });
        server.start();
        var broker = system.broker().administrator();
        links = new BrokerConnections(
                new ReconnectingConnection("unwell publishes", broker::newConnection),
                new ReconnectingConnection("unwell hears", broker::newConnection));
        links.publishing().start();
        links.consuming().start();
        var beats = new RegistryConfiguration(Duration.ofMillis(500), Duration.ofMillis(1500));
        registry = new HeartbeatRegistry(service, links, beats, new SimpleMeterRegistry(), Clock.systemUTC());
        registry.start();
        registry.announce("127.0.0.1", port(), "unwell", List.of());
    }

    int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() throws InterruptedException {
        registry.leave();
        registry.close();
        links.consuming().close();
        links.publishing().close();
        server.stop(0);
    }
}
