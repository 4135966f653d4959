package dev.warren.edge.discovery;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.registry.Instance;
import java.util.List;
import org.apiguardian.api.API;

/** The live instances of all services, this one included. */
@FunctionalInterface
@API(status = INTERNAL)
public interface LiveInstances {

    /** By service, then by start; empty before the broker was reached for the first time. */
    List<Instance> all();
}
