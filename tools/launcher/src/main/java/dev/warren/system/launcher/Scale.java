package dev.warren.system.launcher;

import dev.warren.local.errors.LocalException;
import dev.warren.system.shop.Service;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How many instances of each service there are to be. Immutable. */
public record Scale(Map<Service, Integer> counts) {
    static final int MOST = 20;

    public Scale {
        counts = Map.copyOf(counts);
    }

    /** As many as were started last, and at least one of each. */
    public static Scale of(State state) {
        var counts = new HashMap<Service, Integer>();
        state.all().forEach(service -> counts.put(service, 1));
        state.instances().forEach(instance -> counts.merge(instance.service(), instance.number(), Integer::max));
        return new Scale(counts);
    }

    /**
     * The same with other counts for some services, by name.
     *
     * @throws LocalException {@code SCALE_INVALID}
     */
    public Scale with(Map<String, Integer> asked) {
        var changed = new HashMap<>(counts);
        asked.forEach((name, count) -> {
            if (count < 1 || count > MOST) {
                throw new LocalException(
                        "SCALE_INVALID", "--scale %s must be 1..%s but was %s".formatted(name, MOST, count));
            }
            changed.put(named(name), count);
        });
        return new Scale(changed);
    }

    private Service named(String name) {
        return services()
                .filter(service -> service.label().equals(name))
                .findFirst()
                .orElseThrow(() -> new LocalException(
                        "SCALE_INVALID",
                        "the service in --scale must be one of %s but was %s"
                                .formatted(services().map(Service::label).collect(Collectors.joining(", ")), name)));
    }

    public int of(Service service) {
        return counts.getOrDefault(service, 0);
    }

    private Stream<Service> services() {
        return counts.keySet().stream().sorted(Comparator.comparingInt(Service::place));
    }

    public List<Instance> instances() {
        return services()
                .flatMap(service ->
                        IntStream.rangeClosed(1, of(service)).mapToObj(number -> new Instance(service, number)))
                .toList();
    }
}
