package dev.warren.edge.gateway;

import dev.warren.edge.discovery.LiveInstances;
import dev.warren.messaging.registry.Instance;
import io.micronaut.http.HttpHeaders;
import jakarta.inject.Singleton;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Finds the service to which a request is forwarded. Never blocks. Thread-safe. */
@Singleton
final class Targets {

    private static final String SERVICES = "/services/";

    private static final Set<String> NEVER_FORWARDED = Set.of("CONNECT", "TRACE");

    private final LiveInstances instances;
    private final List<Rule> rules;
    private final AtomicReference<Routes> routes = new AtomicReference<>(Routes.NONE);

    Targets(LiveInstances instances, GatewaySettings settings) {
        this.rules = Rule.all(settings.routes());
        this.instances = instances;
    }

    /**
     * @param isOwn whether this service has such a path
     * @return empty if the request is not forwarded
     */
    Optional<Target> find(String method, Supplier<URI> uri, HttpHeaders headers, boolean isOwn) {
        if (isOwn && rules.isEmpty() || NEVER_FORWARDED.contains(method) || ProxyHeaders.isForwarded(headers)) {
            return Optional.empty();
        }
        URI requested = uri.get();
        String path = requested.getRawPath();
        String query = requested.getRawQuery() == null ? "" : "?" + requested.getRawQuery();
        for (Rule rule : rules) {
            if (rule.matches(path, headers)) {
                return Optional.of(new Target(
                        rule.service(),
                        instance -> true,
                        rule.forwardedPath(path) + query,
                        "rule-" + (rules.indexOf(rule) + 1),
                        rule));
            }
        }
        return isOwn ? Optional.empty() : announced(path, query);
    }

    private Optional<Target> announced(String path, String query) {
        List<Instance> live = instances.all();
        Routes known = routes.updateAndGet(last -> last.areOf(live) ? last : last.after(live));
        return path.startsWith(SERVICES)
                ? named(known, path.substring(SERVICES.length()), query)
                : known.find(path)
                        .map(route -> new Target(
                                route.service(),
                                instance -> instance.routes().contains(route.text()),
                                path + query,
                                "path",
                                Rule.NONE));
    }

    /** @param path of the form {@code NAME/PATH}, with the name of a service or the id of one instance */
    private Optional<Target> named(Routes known, String path, String query) {
        int slash = path.indexOf('/');
        if (slash < 0) {
            return Optional.empty();
        }
        String name = path.substring(0, slash);
        String rest = path.substring(slash) + query;
        return known.knows(name)
                ? Optional.of(new Target(name, instance -> true, rest, Target.BY_NAME, Rule.NONE))
                : instances.all().stream()
                        .filter(instance -> instance.id().toString().equals(name))
                        .findFirst()
                        .map(one -> new Target(
                                one.service(), it -> it.id().equals(one.id()), rest, Target.BY_NAME, Rule.NONE));
    }

    /**
     * The destination of a request.
     *
     * @param eligible which of the service's instances can answer it
     * @param path the path and query at the service, not decoded
     * @param by how the service was found, for the header {@code X-Warren-Route}
     */
    record Target(String service, Predicate<Instance> eligible, String path, String by, Rule rule) {

        static final String BY_NAME = "name";

        /**
         * Returns whether a secured gateway forwards anyone's request to this instance. A routing rule or a route in a
         * heartbeat publishes a path on purpose, whereas {@code /services/NAME} and a foreign instance's {@code /NAME}
         * exist for every service.
         */
        boolean isPublicAt(Instance instance) {
            return instance.profile().checksTokens()
                    || rule != Rule.NONE
                    || !(by.equals(BY_NAME) || instance.profile().foreign());
        }

        Target onlyPublic() {
            return new Target(service, eligible.and(this::isPublicAt), path, by, rule);
        }
    }
}
