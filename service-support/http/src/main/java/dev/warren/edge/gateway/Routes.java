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
 * The paths that services have announced. A service without a live instance keeps its last paths, so that they return
 * 503 rather than 404. If services share a path, a live one wins, and then the one that announced it first, so that no
 * service can take over the path of another. Immutable.
 */
record Routes(Set<UUID> instances, Map<String, Set<String>> ofServices, List<Route> byPrecedence) {

    static final Routes NONE = new Routes(Set.of(), Map.of(), List.of());

    /** Whether these are the routes of those instances. The routes of an instance never change. */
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

    /** Takes a path that is not decoded. */
    Optional<Route> find(String path) {
        return byPrecedence.stream()
                .filter(route -> route.template().tryMatch(path) != null)
                .findFirst();
    }

    boolean knows(String service) {
        return ofServices.containsKey(service);
    }

    record Route(String service, String text, UriMatchTemplate template) {

        /** Literal text counts more than variables: {@code /orders/export} comes before {@code /orders/{id}}. */
        static final Comparator<Route> MOST_SPECIFIC_FIRST = Comparator.comparing(Route::template);

        private static final Logger log = LoggerFactory.getLogger(Route.class);

        /** An invalid template must not affect the service's other routes. */
        static Optional<Route> of(String service, String text) {
            try {
                return Optional.of(new Route(service, text, UriMatchTemplate.of(text)));
            } catch (IllegalArgumentException none) {
                log.warn("{} announced an invalid path template, which is ignored: {}", service, none.getMessage());
                return Optional.empty();
            }
        }
    }
}
