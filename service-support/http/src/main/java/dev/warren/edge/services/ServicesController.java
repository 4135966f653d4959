package dev.warren.edge.services;

import dev.warren.edge.discovery.LiveInstances;
import dev.warren.edge.paging.Page;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Roles;
import dev.warren.messaging.registry.Instance;
import dev.warren.messaging.registry.Profile;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.security.annotation.Secured;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;

/** Lists the live instances. Never blocks, because the registry is in memory. */
@Controller("/services")
@Secured(Roles.OPERATOR)
public final class ServicesController {

    private final LiveInstances instances;

    ServicesController(LiveInstances instances) {
        this.instances = instances;
    }

    /**
     * Lists the live instances of all services in the service registry.
     *
     * @param healthy Whether to omit instances that are not ready or are suspect (their heartbeat is overdue).
     */
    @Get
    Page<LiveInstance> services(@QueryValue(defaultValue = "false") boolean healthy) {
        return Page.all(matching(instance -> !healthy || instance.isHealthy()));
    }

    /** Lists the live instances of one service. */
    @Get("/{name}")
    Page<LiveInstance> instances(String name, @QueryValue(defaultValue = "false") boolean healthy) {
        List<LiveInstance> found =
                matching(instance -> instance.service().equals(name) && (!healthy || instance.isHealthy()));
        if (found.isEmpty()) {
            throw ProblemException.notFound((healthy ? "healthy" : "live") + " instance of the service", name);
        }
        return Page.all(found);
    }

    private List<LiveInstance> matching(Predicate<Instance> wanted) {
        return instances.all().stream().filter(wanted).map(LiveInstance::of).toList();
    }

    /**
     * A running instance of a service.
     *
     * @param ready Whether the instance is ready to receive requests.
     * @param foreign Whether the instance was registered over HTTP or discovered in Kubernetes. Such an instance does
     *     not act as a gateway.
     * @param documents Links to the instance's {@code openapi} and {@code asyncapi} documents, if it has them.
     */
    @Introspected
    public record LiveInstance(
            String name,
            UUID id,
            String address,
            int port,
            String version,
            Instant startedAt,
            Instant lastSeen,
            Instance.State state,
            boolean ready,
            boolean foreign,
            List<String> routes,
            List<String> publishes,
            List<String> consumes,
            List<String> answers,
            Map<String, String> documents) {

        public static LiveInstance of(Instance it) {
            Profile profile = it.profile();
            return new LiveInstance(
                    it.service(),
                    it.id(),
                    it.address(),
                    it.port(),
                    it.version(),
                    it.startedAt(),
                    it.lastSeen(),
                    it.state(),
                    profile.ready(),
                    profile.foreign(),
                    it.routes(),
                    profile.publishes(),
                    profile.consumes(),
                    profile.answers(),
                    profile.documents());
        }
    }
}
