package dev.warren.internal.requests;

import dev.warren.messaging.registry.Instance;
import dev.warren.messaging.registry.Instance.State;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** How many instances are known, by service and state. For one thread. */
final class InstanceGauges {

    /** Names come from whoever sends a heartbeat. */
    private static final int MOST_SERVICES = 100;

    private final MeterRegistry registry;
    /** Also those that have no instance any more: that is when the figure matters, so it has to be 0 and not absent. */
    private final Set<String> services = new HashSet<>();

    private volatile Map<String, Map<State, Long>> counts = Map.of();

    InstanceGauges(MeterRegistry registry) {
        this.registry = registry;
    }

    void show(List<Instance> view) {
        counts = view.stream()
                .collect(Collectors.groupingBy(
                        Instance::service, Collectors.groupingBy(Instance::state, Collectors.counting())));
        for (Instance instance : view) {
            if (services.size() < MOST_SERVICES && services.add(instance.service())) {
                register(instance.service());
            }
        }
    }

    /** Each gauge is registered once: a Prometheus scrape fails if it sees both a gauge and its replacement. */
    private void register(String service) {
        for (State state : State.values()) {
            Gauge.builder(
                            "warren.registry.instances",
                            () -> counts.getOrDefault(service, Map.of()).getOrDefault(state, 0L))
                    .description("Instances in the service registry, by service and state")
                    .tags("service", service, "state", state.name())
                    .register(registry);
        }
    }
}
