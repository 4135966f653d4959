package dev.warren.extras.registry;

import com.fasterxml.uuid.Generators;
import dev.warren.Warren;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.proxies.Proxies;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.edge.services.BuiltInControllers;
import dev.warren.internal.requests.HeartbeatRegistry;
import dev.warren.internal.requests.RegistryEvent;
import dev.warren.internal.requests.RegistryEvent.Heartbeat;
import dev.warren.messaging.UnavailableException;
import dev.warren.messaging.registry.Instance;
import dev.warren.messaging.registry.Registry;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Put;
import io.micronaut.security.annotation.Secured;
import io.micronaut.security.authentication.Authentication;
import io.micronaut.web.router.Router;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.validation.Valid;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** Publishes the heartbeats of instances that speak no AMQP. It keeps nothing, so any instance of this service can renew a lease. */
@Controller("/registry")
@Secured(Roles.OPERATOR)
class RegistryController {

    static final String NAME = "[a-z0-9]([a-z0-9-]{0,38}[a-z0-9])?";
    private static final int MOST_INSTANCES = 100;

    private final Warren warren;
    private final Proxies proxies;
    private final Router router;
    private final Clock clock;

    RegistryController(Warren warren, Proxies proxies, Router router, Clock clock) {
        this.router = router;
        this.warren = warren;
        this.proxies = proxies;
        this.clock = clock;
    }

    /**
     * Registers an instance, or renews its lease. The gateway then forwards requests for the service's name as a path,
     * and for every path below it, to the service. The lease expires after three missed renewals or after
     * {@code messaging.registry.expiry}, whichever is longer. While the broker is unavailable, renewals return 503 and
     * no lease expires. A proxy that passes the registration on must be trusted. If the gateways serve HTTPS, the
     * instance must too, with a trusted certificate for the service's name or its address. The instance gets the
     * {@code Authorization} header only on its own paths, and not below {@code /services}. Browsers run its scripts
     * only if a routing rule forwards the request and the response has its own {@code Content-Security-Policy}.
     *
     * @param name The service name. A token with the registrant role must have this name as its subject.
     */
    @Put("/{name}")
    @ApiResponse(responseCode = "200", description = "The instance is registered.")
    @ApiResponse(
            responseCode = "409",
            description = "The name is a built-in path or is used by another service (NAME_TAKEN), or the service has"
                    + " reached its limit of instances (TOO_MANY_INSTANCES).")
    CompletionStage<Lease> registerInstance(
            HttpRequest<?> http, String name, @Valid @Body Registration registration, Caller caller) {
        requireOwn(name, caller, http);
        requireNotBuiltIn(name);
        List<Instance> live = registry().instances();
        requireFree(name, live);
        String address = proxies.original(http).addressWithoutZone();
        List<Instance> same =
                live.stream().filter(it -> it.service().equals(name)).toList();
        Optional<Instance> known = same.stream()
                .filter(it -> it.address().equals(address) && it.port() == registration.port())
                .findFirst();
        if (known.isEmpty() && same.size() >= MOST_INSTANCES) {
            throw new ProblemException(
                    HttpStatus.CONFLICT,
                    "TOO_MANY_INSTANCES",
                    "%s has reached the limit of %s instances. Deregister an instance first"
                            .formatted(name, MOST_INSTANCES));
        }
        Heartbeat heartbeat = registration.heartbeat(
                known.map(Instance::id)
                        .orElseGet(() -> Generators.timeBasedEpochGenerator().generate()),
                name,
                address,
                known.map(Instance::startedAt).orElseGet(clock::instant));
        return publish(heartbeat)
                .thenApply(done -> new Lease(
                        heartbeat.instanceId(), address, heartbeat.interval().toSeconds()));
    }

    /** Deregisters an instance immediately. */
    @Delete("/{name}/{id}")
    @ApiResponse(responseCode = "204", description = "The instance is deregistered.")
    CompletionStage<HttpResponse<Void>> leaveRegistry(HttpRequest<?> http, String name, String id, Caller caller) {
        requireOwn(name, caller, http);
        UUID instance = Ids.parse("id", id);
        if (registry().instances().stream()
                .noneMatch(it -> it.id().equals(instance)
                        && it.service().equals(name)
                        && it.profile().foreign())) {
            throw ProblemException.notFound("lease", id);
        }
        return publish(new RegistryEvent.Left(instance, name)).thenApply(done -> HttpResponse.noContent());
    }

    private static void requireOwn(String name, Caller caller, HttpRequest<?> http) {
        if (!name.matches(NAME)) {
            throw ProblemException.invalid(
                    "name",
                    name,
                    "must be 1 to 40 lowercase letters, digits and hyphens, with"
                            + " no hyphen at either end, such as stock");
        }
        boolean isBound = http.getUserPrincipal(Authentication.class)
                .filter(it -> !it.getRoles().contains(Roles.OPERATOR))
                .isPresent();
        if (isBound && !caller.name().equals(name)) {
            throw new ProblemException(
                    HttpStatus.FORBIDDEN, "NOT_YOURSELF", "name must be the token's subject but was " + name);
        }
    }

    /** Every gateway answers these paths itself, so no instance announces them. */
    private void requireNotBuiltIn(String name) {
        boolean isBuiltIn = router.uriRoutes()
                .filter(route -> BuiltInControllers.has(route.getDeclaringType()))
                .anyMatch(route -> isBelow(name, route.getUriMatchTemplate().toPathString()));
        if (isBuiltIn) {
            throw new ProblemException(
                    HttpStatus.CONFLICT,
                    "NAME_TAKEN",
                    "/%s is a built-in path of every service. Choose another name".formatted(name));
        }
    }

    private static boolean isBelow(String name, String route) {
        return (route + "/").startsWith("/" + name + "/");
    }

    /** An instance that joined a service, or took one of its paths, would get its callers' tokens. */
    private static void requireFree(String name, List<Instance> live) {
        for (Instance it : live) {
            boolean hasIt = it.service().equals(name) || it.routes().stream().anyMatch(route -> isBelow(name, route));
            if (hasIt && !it.profile().foreign()) {
                throw new ProblemException(
                        HttpStatus.CONFLICT,
                        "NAME_TAKEN",
                        "%s is already used as the name or a path of the service %s. Choose another name"
                                .formatted(name, it.service()));
            }
        }
    }

    private CompletionStage<Void> publish(RegistryEvent event) {
        return ((HeartbeatRegistry) registry()).relay(event).thenAccept(isPublished -> {
            if (!isPublished) {
                throw new UnavailableException(
                        "the heartbeat could not be published to the broker", Duration.ofSeconds(1), null);
            }
        });
    }

    private Registry registry() {
        return warren.registry();
    }
}
