package dev.warren.edge.discovery;

import dev.warren.Warren;
import dev.warren.messaging.registry.Instance;
import dev.warren.messaging.registry.Registry;
import io.micronaut.context.BeanProvider;
import jakarta.inject.Singleton;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;

/** From the heartbeats that messaging consumes, and from every {@link InstanceSource}. */
@Singleton
final class RegistryInstances implements LiveInstances {

    private final BeanProvider<Warren> warren;
    private final List<InstanceSource> sources;

    RegistryInstances(BeanProvider<Warren> warren, List<InstanceSource> sources) {
        this.sources = sources;
        this.warren = warren;
    }

    @Override
    public List<Instance> all() {
        List<Instance> heard =
                warren.find(null).map(Warren::registry).map(Registry::instances).orElse(List.of());
        if (sources.isEmpty()) {
            return heard;
        }
        var byPlace = new HashMap<String, Instance>();
        Stream.concat(heard.stream(), sources.stream().flatMap(it -> it.instances().stream()))
                .forEach(it -> byPlace.putIfAbsent(it.address() + " " + it.port(), it));
        return byPlace.values().stream()
                .sorted(Comparator.comparing(Instance::service)
                        .thenComparing(Instance::startedAt)
                        .thenComparing(Instance::id))
                .toList();
    }
}
