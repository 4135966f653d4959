package dev.warren.edge.beans;

import dev.warren.WarrenBuilder;
import dev.warren.events.Catalogue;
import dev.warren.events.EventType;
import dev.warren.events.RequestType;
import dev.warren.events.ShopEvents;
import dev.warren.events.UserEvent.UserErased;
import dev.warren.internal.runtime.DeclaredEvents;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.internal.support.Participant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * What a service of the shop publishes and consumes. Its main class has one in a static field, from which
 * {@code ./warren} generates its queues and permissions without starting it. Thread-safe.
 *
 * <p>A class stands for all versions of its event in the {@link Catalogue}, and a sealed type for all its events. The
 * service's event prefix is that of the events that it publishes, or else its name without {@code -service}. It must
 * answer the catalogue's requests that have this prefix.
 */
public final class ServiceDescription {

    private final Supplier<WarrenBuilder> builder;
    private final Participant participant;
    private final ShopContract contract;

    /**
     * @param builder returns a new builder with the service's name and events
     * @throws IllegalArgumentException if a class is not an event of the shop, or the events do not fit one service
     */
    public ServiceDescription(Supplier<WarrenBuilder> builder) {
        this.builder = builder;
        DeclaredEvents declared = builder.get().unwrap(FrameworkHooks.class).declaredEvents();
        String prefix = prefix(declared);
        var requests = new HashSet<>(declared.requests());
        Catalogue.requests().stream()
                .map(RequestType::name)
                .filter(it -> it.startsWith(prefix + "."))
                .forEach(requests::add);
        boolean catchesUp = declared.catchesUp();
        participant =
                new Participant(declared.service(), prefix, types(declared.consumed()), requests, catchesUp, catchesUp);
        Class<?> erasing = declared.erasing();
        if (erasing != null && !erasing.equals(UserErased.class)) {
            throw new IllegalArgumentException("%s erases on %s, but only UserErased erases personal data in the shop"
                    .formatted(declared.service(), erasing.getSimpleName()));
        }
        contract = erasing == null ? ShopContract.IMPERSONAL : ShopContract.PERSONAL;
    }

    private static String prefix(DeclaredEvents declared) {
        List<String> prefixes = types(declared.published()).stream()
                .map(it -> it.substring(0, it.indexOf('.')))
                .distinct()
                .toList();
        if (prefixes.size() > 1) {
            throw new IllegalArgumentException("%s must publish events of one prefix, but publishes those of %s"
                    .formatted(declared.service(), prefixes));
        }
        return prefixes.isEmpty() ? declared.service().replaceFirst("-service$", "") : prefixes.getFirst();
    }

    private static Set<String> types(Set<Class<?>> classes) {
        var types = new TreeSet<String>();
        for (Class<?> event : classes) {
            List<String> names = ShopEvents.types().stream()
                    .filter(it -> event.isAssignableFrom(it.eventClass()))
                    .map(EventType::name)
                    .toList();
            if (names.isEmpty()) {
                throw new IllegalArgumentException(
                        "%s is not an event of the shop. Register it in Catalogue".formatted(event.getName()));
            }
            types.addAll(names);
        }
        return types;
    }

    /** Returns the service's names on the broker, for the tools. */
    public Participant participant() {
        return participant;
    }

    ShopContract contract() {
        return contract;
    }

    WarrenBuilder newBuilder() {
        return builder.get();
    }
}
