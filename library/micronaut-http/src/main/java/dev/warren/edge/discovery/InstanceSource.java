package dev.warren.edge.discovery;

import static org.apiguardian.api.API.Status.STABLE;

import dev.warren.messaging.registry.Instance;
import java.util.List;
import org.apiguardian.api.API;

/** A registry beside the heartbeats. A bean of this type adds the instances that publish none. */
@FunctionalInterface
@API(status = STABLE)
public interface InstanceSource {

    /** Must not block. An instance keeps its id and its routes for as long as it lives. */
    List<Instance> instances();

    /** The routes of a service that announces none: its name, and all below. */
    static List<String> routesOf(String service) {
        return List.of("/" + service, "/" + service + "/{+path}");
    }
}
