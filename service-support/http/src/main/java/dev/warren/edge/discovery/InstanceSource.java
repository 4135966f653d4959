package dev.warren.edge.discovery;

import dev.warren.messaging.registry.Instance;
import java.util.List;

/**
 * An additional source for service discovery. Declare a bean of this type to add instances that do not publish
 * heartbeats to the service registry, so that the gateway can route requests to them.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface InstanceSource {

    /**
     * Returns the instances that are currently live. This method is called concurrently while requests are routed, so
     * it must be thread-safe and must not block. The ID and routes of an instance must not change during its lifetime.
     */
    List<Instance> instances();

    /** Returns the default routes of a service: its name as a path, and every path below it. */
    static List<String> routesOf(String service) {
        return List.of("/" + service, "/" + service + "/{+path}");
    }
}
