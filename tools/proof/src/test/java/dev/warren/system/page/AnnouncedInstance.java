package dev.warren.system.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import dev.warren.messaging.MessagingConfiguration.RegistryConfiguration;
import dev.warren.messaging.broker.Link;
import dev.warren.messaging.broker.Links;
import dev.warren.messaging.registry.Registry;
import dev.warren.system.rig.Rig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** One more instance of a service, of which there is only the heartbeat and the answer that its database is away. */
final class UnwellInstance implements AutoCloseable {

    private static final String HEALTH = """
            {"status": "DOWN", "details": {"messaging": {"details": {"database": "gone", "broker": "up", "consuming": "yes"}}}}""";

    private final Links links;
    private final Registry registry;
    private final HttpServer server;

    UnwellInstance(Rig system, String service) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", call -> {
            call.getResponseHeaders().set("Content-Type", "application/json");
            call.sendResponseHeaders(503, HEALTH.length());
            call.getResponseBody().write(HEALTH.getBytes(UTF_8));
            call.close();
        });
        server.start();
        var broker = system.broker().administrator();
        links = new Links(
                new Link("unwell publishes", broker::newConnection), new Link("unwell hears", broker::newConnection));
        links.publishing().start();
        links.consuming().start();
        var beats = new RegistryConfiguration(Duration.ofMillis(500), Duration.ofMillis(1500));
        registry = new Registry(service, links, beats, new SimpleMeterRegistry(), Clock.systemUTC());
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
