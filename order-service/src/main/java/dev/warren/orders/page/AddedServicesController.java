package dev.warren.orders.page;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.Warren;
import dev.warren.edge.discovery.Addresses;
import dev.warren.edge.discovery.LiveInstances;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Roles;
import dev.warren.edge.security.SecuritySettings;
import dev.warren.messaging.registry.Instance;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.http.annotation.Status;
import io.micronaut.http.client.HttpClient;
import io.micronaut.http.client.annotation.Client;
import io.micronaut.http.client.exceptions.HttpClientResponseException;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.Hidden;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Reports the failed events and the queues of services without the shop's routes. Their consoles never get the
 * operator's token. A secured shop signs each request instead.
 */
@Hidden
@Controller("/page/api/added")
@Secured(Roles.OPERATOR)
class AddedServicesController {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final LiveInstances instances;
    private final KnownServices known;
    private final Addresses addresses;
    private final Warren warren;
    private final HttpClient client;
    private final Optional<SecuritySettings> security;

    AddedServicesController(
            LiveInstances instances,
            KnownServices known,
            Addresses addresses,
            Warren warren,
            @Client("gateway") HttpClient client,
            Optional<SecuritySettings> security) {
        this.security = security;
        this.instances = instances;
        this.known = known;
        this.addresses = addresses;
        this.warren = warren;
        this.client = client;
    }

    /** A value is null if the service's heartbeats do not have it. */
    @Introspected
    record Service(
            String name,
            @Nullable Long deadLetters,
            @Nullable URI console,
            @Nullable String queue) {}

    /** Includes the services that have stopped, until they are dismissed. */
    @Get
    List<Service> services() {
        Map<String, Long> deadLetters = warren.registry().deadLetters();
        return known.all().stream()
                .map(it -> new Service(
                        it.service(),
                        deadLetters.get(it.service()),
                        consoleOf(it.service()).map(addresses::pageOf).orElse(null),
                        ServiceStatusController.queueOf(it)))
                .toList();
    }

    /** Dismisses a stopped service in this instance only, because the registry has no event for that. */
    @Delete("/{name}")
    @Status(HttpStatus.NO_CONTENT)
    void dismiss(String name) {
        known.forget(name);
    }

    /** It has the paused handlers, and the length of the queues, which newer brokers hide from order-service. */
    @Get("/{name}/overview")
    Mono<JsonNode> overview(String name) {
        return read(name, "overview");
    }

    /** @param retries whether to search the outbox too, which costs more */
    @Get("/{name}/orders/{id}")
    Mono<JsonNode> failures(String name, String id, @QueryValue boolean retries) {
        return read(name, "%s?q=%s".formatted(retries ? "search" : "dead-letters/search", Ids.parse("id", id)));
    }

    private Mono<JsonNode> read(String name, String path) {
        URI console = consoleOf(name).orElseThrow(() -> ProblemException.notFound("console of the service", name));
        var request = addresses.consoleRequest(console, path);
        security.flatMap(it -> it.sign("console:" + path)).ifPresent(it -> request.header("X-Warren-Signature", it));
        return Mono.from(client.retrieve(request, JsonNode.class))
                .timeout(TIMEOUT)
                .onErrorMap(failure -> new ProblemException(
                        HttpStatus.SERVICE_UNAVAILABLE,
                        Codes.UNAVAILABLE,
                        failure instanceof HttpClientResponseException refusal
                                ? refusal.code() == 404
                                        ? "its console is turned off"
                                        : "its console answered with status " + refusal.code()
                                : "its console did not answer"));
    }

    private Optional<URI> consoleOf(String service) {
        return instances.all().stream()
                .filter(it -> it.service().equals(service))
                .sorted(Comparator.comparing(Instance::isHealthy).reversed())
                .flatMap(it -> addresses.consoleOf(it).stream())
                .findFirst();
    }
}
