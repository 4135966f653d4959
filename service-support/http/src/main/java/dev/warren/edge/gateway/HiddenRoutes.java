package dev.warren.edge.gateway;

import dev.warren.edge.discovery.LiveInstances;
import dev.warren.messaging.registry.Instance;
import io.micronaut.context.annotation.Value;
import io.micronaut.http.uri.UriMatchTemplate;
import io.micronaut.scheduling.annotation.Scheduled;
import io.micronaut.web.router.Router;
import io.micronaut.web.router.UriRouteInfo;
import jakarta.inject.Singleton;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once of each route of another service that this gateway never forwards, because it answers that path itself. */
@Singleton
final class HiddenRoutes {

    private static final Logger log = LoggerFactory.getLogger(HiddenRoutes.class);

    private final LiveInstances instances;
    private final Router router;
    private final String self;
    private final Set<List<String>> checked = new HashSet<>();

    HiddenRoutes(LiveInstances instances, Router router, @Value("${micronaut.application.name:}") String self) {
        this.instances = instances;
        this.router = router;
        this.self = self;
    }

    @Scheduled(initialDelay = "10s", fixedDelay = "10s")
    synchronized void check() {
        for (Instance instance : instances.all()) {
            for (String route : instance.routes()) {
                if (!instance.service().equals(self) && checked.add(List.of(instance.service(), route))) {
                    warnIfHidden(instance.service(), route);
                }
            }
        }
    }

    private void warnIfHidden(String service, String route) {
        String example = route.replaceAll("\\{[^}]*+}", "0");
        router.uriRoutes()
                .map(UriRouteInfo::getUriMatchTemplate)
                .filter(own -> own.tryMatch(example) != null)
                .map(UriMatchTemplate::toPathString)
                .findFirst()
                .ifPresent(own -> log.warn(
                        "The route {} of {} is hidden by {} of {}. Call it as /services/{}{}, or change its path",
                        route,
                        service,
                        own,
                        self,
                        service,
                        route));
    }
}
