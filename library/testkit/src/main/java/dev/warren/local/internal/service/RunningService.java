package dev.warren.local.internal.service;

import dev.warren.local.Await;
import dev.warren.local.TestClient;
import dev.warren.local.TestTokens;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.RuntimeBeanDefinition;
import io.micronaut.runtime.server.EmbeddedServer;
import io.micronaut.web.router.Router;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** A service in this process, from its start until it is closed, as its callers see it. For tests. */
public final class RunningService implements AutoCloseable {

    private static final String FROZEN_RATE_LIMIT = "test.frozen-rate-limit";

    /**
     * Requires the tokens of {@link TestTokens} and trusts forwarding headers. Each caller may send 300 requests in all:
     * time stands still for the rate limit, so the speed of the machine does not matter.
     */
    public static final Map<String, String> SECURED = Map.ofEntries(
            Map.entry("micronaut.security.enabled", "true"),
            Map.entry("edge.security.secret", TestTokens.SECRET),
            Map.entry("edge.rate-limit.burst", "300"),
            Map.entry(FROZEN_RATE_LIMIT, "true"),
            Map.entry("edge.proxies.trusted", "127.0.0.1"));

    private final EmbeddedServer server;
    private final TestClient client;

    private RunningService(Map<String, Object> properties) {
        var application = ApplicationContext.builder(properties, "test");
        if (properties.containsKey(FROZEN_RATE_LIMIT)) {
            LongSupplier frozen = () -> 0;
            application.beanDefinitions(RuntimeBeanDefinition.builder(LongSupplier.class, () -> frozen)
                    .named("rate-limit-time")
                    .build());
        }
        server = application.run(EmbeddedServer.class);
        client = new TestClient(server.getURI());
    }

    /**
     * Starts the service whose application is on the class path; returns once it has its tables, hears its queue and can publish.
     *
     * @param properties of its surroundings
     * @param more override them
     */
    public static RunningService start(Map<String, ?> properties, Map<String, ?> more) {
        var all = new HashMap<String, Object>(properties);
        all.putAll(more);
        var service = new RunningService(all);
        if (!Await.until(Await.LIMIT, service::isReady)) {
            service.close();
            throw new AssertionError(
                    "The service was not ready within " + Await.LIMIT.toSeconds() + " s; see its log for the cause");
        }
        return service;
    }

    public static RunningService start(Map<String, ?> properties) {
        return start(properties, Map.of());
    }

    /** A secured service tells its details to operators only. */
    private boolean isReady() {
        var messaging = client.get("/health/readiness", "Authorization", "Bearer " + TestTokens.operator())
                .json()
                .at("/details/messaging");
        return messaging.path("status").asText().equals("UP")
                && messaging.at("/details/broker").asText().equals("up")
                && messaging.at("/details/publishing").asBoolean();
    }

    public URI uri() {
        return server.getURI();
    }

    public TestClient client() {
        return client;
    }

    public <T> T bean(Class<T> type) {
        return server.getApplicationContext().getBean(type);
    }

    /** Such as {@code GET /orders/{id}}; those of HEAD follow from those of GET. */
    public Set<String> routes() {
        return bean(Router.class)
                .uriRoutes()
                .map(route -> route.getHttpMethodName() + " " + route.getUriMatchTemplate())
                .filter(route -> !route.startsWith("HEAD "))
                .collect(Collectors.toSet());
    }

    @Override
    public void close() {
        server.close();
    }
}
