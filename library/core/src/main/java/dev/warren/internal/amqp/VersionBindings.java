package dev.warren.internal.amqp;

import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Participant.Binding;
import dev.warren.internal.support.Versions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The bindings that bring a handler the versions of its events that it does not consume. Such an event becomes a dead
 * letter, so the handler cannot miss it unnoticed. Pure.
 */
record VersionBindings(Participant service) {

    /** How many versions before and after the newest are bound where a wildcard cannot be used. */
    private static final int RANGE = 20;

    /**
     * Returns what a queue needs besides the bindings of its own types. That is a wildcard for each event, unless the
     * handler gets one of its versions from another queue. A wildcard would then deliver that version twice.
     */
    Set<Binding> wanted(String queue) {
        List<String> queues = queuesOfSameHandler(queue);
        List<String> own = keys(queue);
        var wanted = new LinkedHashSet<Binding>();
        for (String type : own.stream().filter(Versions::isVersioned).toList()) {
            String exchange = Participant.exchangeOf(type);
            List<String> handled = queues.stream()
                    .flatMap(it -> types(it).stream())
                    .filter(it -> Versions.areSameEvent(it, type))
                    .toList();
            if (own.containsAll(handled)) {
                wanted.add(new Binding(exchange, Versions.wildcard(type)));
            } else if (isNewestBound(type, queues)) {
                Versions.around(type, RANGE).stream()
                        .filter(it -> !handled.contains(it))
                        .forEach(it -> wanted.add(new Binding(exchange, it)));
            }
        }
        return wanted;
    }

    /** Returns the bindings that an earlier release may have made for types that now arrive in other queues. */
    Set<Binding> obsolete(String queue) {
        // An earlier release may have handled any type from the service's queue.
        List<Binding> earlier = queue.equals(service.queue()) ? service.bindings() : service.bindings(queue);
        var obsolete = new LinkedHashSet<>(earlier);
        earlier.stream()
                .filter(it -> Versions.isVersioned(it.routingKey()))
                .forEach(it -> obsolete.add(new Binding(it.exchange(), Versions.wildcard(it.routingKey()))));
        service.bindings(queue).forEach(obsolete::remove);
        obsolete.removeAll(wanted(queue));
        return obsolete;
    }

    private boolean isNewestBound(String type, List<String> queues) {
        return queues.stream()
                .flatMap(it -> keys(it).stream())
                .noneMatch(it -> Versions.areSameEvent(it, type) && Versions.isOlder(type, it));
    }

    /** A named handler has one queue. An unnamed one with its own threads has a queue for each version. */
    private List<String> queuesOfSameHandler(String queue) {
        return isOfUnnamedHandler(queue)
                ? service.queues().keySet().stream()
                        .filter(this::isOfUnnamedHandler)
                        .toList()
                : List.of(queue);
    }

    private boolean isOfUnnamedHandler(String queue) {
        return queue.equals(service.queue())
                || types(queue).stream().map(service::handlerQueue).anyMatch(queue::equals);
    }

    private Set<String> types(String queue) {
        return service.queues().getOrDefault(queue, Set.of());
    }

    private List<String> keys(String queue) {
        return service.bindings(queue).stream().map(Binding::routingKey).toList();
    }
}
