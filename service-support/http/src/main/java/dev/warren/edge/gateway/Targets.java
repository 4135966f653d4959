package dev.warren.edge.gateway;

import dev.warren.edge.discovery.Instances;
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

/** Finds out where a request belongs . Never blocks. Thread-safe. */
@Singleton
final class Targets {

    private static final String SERVICES = "/services/";

    /** They are about the way, not about what is at its end. */
    private static final Set<String> NEVER_PASSED_ON = Set.of("CONNECT", "TRACE");

    private final Instances instances;
    private final List<Rule> rules;
    private final AtomicReference<Routes> routes = new AtomicReference<>(Routes.NONE);

    Targets(Instances instances, GatewaySettings settings) {
        this.rules = Rule.all(settings.routes());
        this.instances = instances;
    }

    /**
     * @param isOwn whether this service has such a path
     * @return empty if it stays here
     */
    Optional<Target> find(String method, Supplier<URI> uri, HttpHeaders headers, boolean isOwn) {
        if (isOwn && rules.isEmpty() || NEVER_PASSED_ON.contains(method) || Via.passedOn(headers)) {
            return Optional.empty();
        }
        URI asked = uri.get();
        String path = asked.getRawPath();
        String query = asked.getRawQuery() == null ? "" : "?" + asked.getRawQuery();
        for (Rule rule : rules) {
            if (rule.matches(path, headers)) {
                return Optional.of(new Target(
                        rule.service(),
                        instance -> true,
                        rule.there(path) + query,
                        "rule-" + (rules.indexOf(rule) + 1),
                        rule));
            }
        }
        return isOwn ? Optional.empty() : announced(path, query);
    }

    private Optional<Target> announced(String path, String query) {
        Routes known = routes();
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

    /** @param path of the form {@code name/what/is/asked/there}, with the name of a service or the id of one instance */
    private Optional<Target> named(Routes known, String path, String query) {
        int slash = path.indexOf('/');
        if (slash < 0) {
            return Optional.empty();
        }
        String name = path.substring(0, slash);
        String there = path.substring(slash) + query;
        return known.knows(name)
                ? Optional.of(new Target(name, instance -> true, there, Target.BY_NAME, Rule.NONE))
                : instances.all().stream()
                        .filter(instance -> instance.id().toString().equals(name))
                        .findFirst()
                        .map(one -> new Target(
                                one.service(), it -> it.id().equals(one.id()), there, Target.BY_NAME, Rule.NONE));
    }

    private Routes routes() {
        var live = instances.all();
        return routes.updateAndGet(known -> known.areOf(live) ? known : known.after(live));
    }

    /**
     * Where a request is to go.
     *
     * @param eligible which of the service's instances can answer it
     * @param path what it is called there, with its query, not decoded
     * @param by how that was found, for the caller to see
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
