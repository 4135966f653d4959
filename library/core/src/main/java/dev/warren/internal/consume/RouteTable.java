package dev.warren.internal.consume;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.events.PlainMessages;
import dev.warren.internal.support.Participant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds routes by type, name and queue. Thread-safe once all routes are added. */
public final class RouteTable {
    private final Participant service;
    private final Map<String, List<Route>> routesByType = new HashMap<>();
    private final Map<String, Route> namedByQueue = new HashMap<>();
    private final Map<String, String> upcasts = new HashMap<>();
    private List<Route> ofOtherTypes = List.of();

    RouteTable(Participant service) {
        this.service = service;
    }

    public void add(String type, Route route) {
        routesByType.computeIfAbsent(type, it -> new ArrayList<>()).add(route);
        if (route.recipient().name() != null) {
            namedByQueue.put(route.queue(), route);
        }
    }

    /** @param newestTypes the type that each old version has after all upcasts */
    public void addUpcasts(Map<String, String> newestTypes) {
        upcasts.putAll(newestTypes);
    }

    String afterUpcasts(String type) {
        return upcasts.getOrDefault(type, type);
    }

    List<Route> routes(String type) {
        return routesByType.getOrDefault(type, ofOtherTypes);
    }

    void addForAllTypes(Route route) {
        ofOtherTypes = List.of(route);
    }

    boolean hasRouteForAllTypes() {
        return !ofOtherTypes.isEmpty();
    }

    boolean hasHandler(String name) {
        return namedByQueue.values().stream()
                .anyMatch(it -> name.equals(it.recipient().name()));
    }

    Optional<Route> ofQueue(String queue) {
        return Optional.ofNullable(namedByQueue.get(queue));
    }

    /** Also takes the retries and dead letters from a release in which another handler consumed the queue. */
    Optional<Route> ofReservedQueue(Delivery delivery, String type) {
        return Optional.ofNullable(PlainMessages.sourceQueue(delivery.properties()))
                .map(service.routes().reserved()::get)
                .flatMap(reserved -> routes(type).stream()
                        .filter(it -> it.queue().equals(reserved.returnQueue()))
                        .findFirst());
    }

    boolean isAddressed(String queue, Delivery delivery) {
        return !queue.equals(service.queue()) || label(delivery) != null;
    }

    Optional<Route> unnamed(String type) {
        return named(null, type);
    }

    Optional<Route> named(@Nullable String name, String type) {
        return routes(type).stream()
                .filter(it -> Objects.equals(name, it.recipient().name()))
                .findFirst();
    }

    boolean hasOwnQueue(Route route) {
        return !route.queue().equals(service.queue());
    }

    Recipient recipient(String queue, Delivery delivery) {
        if (queue.equals(service.queue())) {
            return Recipient.of(service, label(delivery));
        }
        Route named = namedByQueue.get(queue);
        return named == null ? new Recipient(service, null) : named.recipient();
    }

    /** Only the service itself can publish to its own exchange, so a header from anywhere else addresses nothing. */
    private @Nullable String label(Delivery delivery) {
        return isCopy(delivery) ? Headers.text(delivery.properties(), Recipient.HEADER) : null;
    }

    boolean isCopy(Delivery delivery) {
        return delivery.envelope().getExchange().equals(service.ownExchange());
    }
}
