package dev.warren.edge.services;

import dev.warren.Warren;
import dev.warren.edge.security.SecuritySettings;
import io.micronaut.context.BeanProvider;
import io.micronaut.context.annotation.Value;
import io.micronaut.context.env.Environment;
import io.micronaut.context.event.ApplicationEventListener;
import io.micronaut.runtime.server.EmbeddedServer;
import io.micronaut.runtime.server.event.ServerStartupEvent;
import io.micronaut.web.router.Router;
import jakarta.inject.Singleton;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Announces this instance's address as soon as its server has started. */
@Singleton
final class Announcement implements ApplicationEventListener<ServerStartupEvent> {

    private final BeanProvider<Warren> warren;
    private final Router router;
    private final String version;
    private final boolean checksTokens;
    private final Map<String, String> documents = new HashMap<>();

    Announcement(
            BeanProvider<Warren> warren,
            Router router,
            @Value("${info.version:unknown}") String version,
            Optional<SecuritySettings> security,
            Environment settings) {
        List.of("openapi", "asyncapi")
                .forEach(kind -> settings.getProperty("info." + kind, String.class)
                        .ifPresent(link -> documents.put(kind, link)));
        this.warren = warren;
        this.router = router;
        this.version = version;
        this.checksTokens = security.isPresent();
    }

    @Override
    public void onApplicationEvent(ServerStartupEvent event) {
        EmbeddedServer server = event.getSource();
        warren.find(null).map(Warren::registry).ifPresent(registry -> {
            registry.checksTokens(checksTokens);
            registry.announce(address(server.getHost()), server.getPort(), version, routes(), documents);
        });
    }

    private List<String> routes() {
        return router.uriRoutes()
                .filter(route -> !BuiltInControllers.has(route.getDeclaringType()))
                .map(route -> route.getUriMatchTemplate().toPathString())
                .distinct()
                .sorted()
                .toList();
    }

    /** A server that listens on every address is reached at the machine's own. */
    private static String address(String host) {
        try {
            return InetAddress.getByName(host).isAnyLocalAddress()
                    ? InetAddress.getLocalHost().getHostAddress()
                    : host;
        } catch (UnknownHostException e) {
            throw new IllegalStateException(
                    "Cannot resolve the address of host " + host
                            + ". Set micronaut.server.host to a resolvable name or an IP address.",
                    e);
        }
    }
}
