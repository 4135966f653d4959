package dev.warren.edge.gateway;

import dev.warren.messaging.registry.Instance;
import io.micronaut.http.uri.UriMatchTemplate;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which path belongs to which service, as the live instances say; of a service without any, as its last ones said, so that its absence
 * is told from a path that never was. Of several services that answer the same path, one that lives comes before one that is gone, and
 * otherwise the one that was heard of first: nobody takes over what another answers. Immutable.
 */
record Routes(Set<UUID> instances, Map<String, Set<String>> ofServices, List<Route> byPrecedence) {

    static final Routes NONE = new Routes(Set.of(), Map.of(), List.of());

    /** Whether these are the routes that those instances announced; an instance announces the same all its life. */
    boolean areOf(List<Instance> live) {
        return live.size() == instances.size() && live.stream().allMatch(instance -> instances.contains(instance.id()));
    }

    Routes after(List<Instance> live) {
        Map<String, Set<String>> announced = live.stream()
                .collect(Collectors.groupingBy(
                        Instance::service,
                        Collectors.flatMapping(
                                instance -> instance.routes().stream(), Collectors.toCollection(TreeSet::new))));
        Map<String, Set<String>> known = new TreeMap<>(ofServices);
        known.putAll(announced);
        return new Routes(
                live.stream().map(Instance::id).collect(Collectors.toUnmodifiableSet()),
                known,
                inOrderOfAge(known)
                        .sorted(Route.MOST_SPECIFIC_FIRST.thenComparing(
                                route -> announced.containsKey(route.service()), Comparator.reverseOrder()))
                        .toList());
    }

    private Stream<Route> inOrderOfAge(Map<String, Set<String>> known) {
        var older = byPrecedence.stream()
                .filter(route -> known.getOrDefault(route.service(), Set.of()).contains(route.text()))
                .toList();
        var seen = new HashSet<>(older);
        var newer = known.entrySet().stream().flatMap(Routes::each).filter(route -> !seen.contains(route));
        return Stream.concat(older.stream(), newer);
    }

    private static Stream<Route> each(Map.Entry<String, Set<String>> service) {
        return service.getValue().stream().flatMap(text -> Route.of(service.getKey(), text).stream());
    }

    /** @param path as it was asked for, not decoded */
    Optional<Route> find(String path) {
        return byPrecedence.stream().filter(route -> route.matches(path)).findFirst();
    }

    boolean knows(String service) {
        return ofServices.containsKey(service);
    }

    /** One path, or many of a kind, that a service answers. */
    record Route(String service, String text, UriMatchTemplate template) {

        /** Literal text counts more than variables: {@code /orders/export} is asked before {@code /orders/{id}}. */
        static final Comparator<Route> MOST_SPECIFIC_FIRST = Comparator.comparing(Route::template);

        private static final Logger log = LoggerFactory.getLogger(Route.class);

        /** @return empty if the text is no template; the service's other routes are none the worse */
        static Optional<Route> of(String service, String text) {
            try {
                return Optional.of(new Route(service, text, UriMatchTemplate.of(text)));
            } catch (IllegalArgumentException none) {
                log.warn("{} announced an invalid path template, which is ignored: {}", service, none.getMessage());
                return Optional.empty();
            }
        }

        /** @param path as it was asked for, not decoded */
        boolean matches(String path) {
            return template.tryMatch(path) != null;
        }
    }
}
