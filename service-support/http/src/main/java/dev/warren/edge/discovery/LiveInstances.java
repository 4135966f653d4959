package dev.warren.edge.discovery;

import dev.warren.messaging.registry.Instance;
import java.util.List;

/** The live instances of all services, this one included. */
@FunctionalInterface
public interface LiveInstances {

    /** Sorted by service and start time. Empty until the broker has been reached for the first time. */
    List<Instance> all();

    default List<Instance> of(String service) {
        return all().stream().filter(it -> it.service().equals(service)).toList();
    }
}
