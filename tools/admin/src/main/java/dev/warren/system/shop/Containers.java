package dev.warren.system.shop;

import dev.warren.edge.security.SigningSecret;
import dev.warren.edge.security.TokenSigner;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.DatabaseRole;
import dev.warren.local.internal.system.Polling;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.http.Edge;
import dev.warren.system.topology.SystemTopology;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.postgresql.ds.PGSimpleDataSource;

/** A shop that runs under Docker Compose, seen from the host or from its tools container. */
public abstract class Containers {

    /** The port on which every service listens in its container. */
    static final int PORT = 8080;

    private static final Duration READY = Duration.ofMinutes(3);
    private static final Duration READINESS_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration TOKEN_LIFETIME = Duration.ofDays(1);

    /** @throws LocalException {@code NO_COMPOSE} on a host without Compose */
    public static Containers here() {
        return ToolsContainer.current()
                .map(Containers.class::cast)
                .orElseGet(() -> ComposeProject.in(Project.here().folder()));
    }

    abstract String host(String container);

    abstract int port(Service service);

    /** Reads a file of the volume {@code secrets}. */
    abstract String secret(String path);

    /** Returns the command that an operator types for Compose. */
    abstract String composeCommand();

    /** Returns the signer of the tokens that the services accept. */
    public TokenSigner tokens() {
        return new TokenSigner(new SigningSecret(secret("setup/EDGE_SECURITY_SECRET")), Clock.systemUTC());
    }

    /** Returns every service that stores its inbox, outbox and dead letters as the library does. */
    List<Service> servicesWithTables() {
        return Service.ALL;
    }

    String operatorToken() {
        return tokens().operator("warren", TOKEN_LIFETIME);
    }

    /**
     * Blocks until these services are ready, which can take a minute after their containers have started.
     *
     * @param waitingFor receives the services that are not ready at first, if there are any
     * @throws LocalException {@code SERVICE_NOT_READY} after three minutes
     */
    public void awaitReady(List<Service> services, Consumer<List<String>> waitingFor) {
        List<String> first = starting(services);
        if (!first.isEmpty()) {
            waitingFor.accept(first);
        }
        if (!Polling.until(READY, () -> starting(services).isEmpty())) {
            throw new LocalException(
                    "SERVICE_NOT_READY",
                    "%s: not ready after %s s. For details, run %s with ps or logs."
                            .formatted(String.join(", ", starting(services)), READY.toSeconds(), composeCommand()));
        }
    }

    private List<String> starting(List<Service> services) {
        return services.stream()
                .filter(service -> !edge(service).within(READINESS_TIMEOUT).isReady())
                .map(Service::label)
                .toList();
    }

    Edge edge(Service service) {
        return new Edge(URI.create(url(service)));
    }

    String url(Service service) {
        return "http://%s:%s".formatted(host(service.label()), port(service));
    }

    ManagementApi admin() {
        return new ManagementApi(
                URI.create("http://%s:15672".formatted(host("rabbitmq"))),
                "topology",
                secret("setup/WARREN_AMQP_ADMIN_PASSWORD"));
    }

    PGSimpleDataSource database(Service service, String superuserPassword) {
        return DatabaseAccess.dataSource(
                "jdbc:postgresql://%s:5432/%s".formatted(host("postgres"), service.database()),
                new DatabaseRole("postgres", superuserPassword));
    }

    /** Returns the system as its operator and administrator sees it, without its emails. */
    public LiveSystem live() {
        ManagementApi admin = admin();
        String token = operatorToken();
        String superuserPassword = secret("postgres/POSTGRES_PASSWORD");
        List<Service> services = servicesWithTables();
        return new LiveSystem(
                services.stream().map(it -> it.described().participant()).toList(),
                service -> database(Service.named(service, services), superuserPassword)
                        .getConnection(),
                admin,
                SystemTopology.VHOST,
                admin.connections(host("rabbitmq"), 5672, SystemTopology.VHOST),
                List::of,
                List::of,
                Service.ALL.stream()
                        .collect(Collectors.toMap(
                                service -> service.at(PORT),
                                service -> edge(service).with(token))),
                Map.of());
    }
}
