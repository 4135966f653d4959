package dev.warren.edge.discovery;

import dev.warren.messaging.registry.Instance;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses an instance of a service. It prefers a healthy instance, then one that is suspect or not ready, and then one
 * that is ejected. Among equals, the strategy decides. Never blocks. Thread-safe.
 */
@Singleton
public final class Balancer {

    enum Strategy {
        ROUND_ROBIN,
        RANDOM,
        LEAST_BUSY,
        SAME_CALLER
    }

    private final Strategy strategy;
    private final Ejections ejections;
    private final Map<String, AtomicInteger> turns = new ConcurrentHashMap<>();
    private final Map<UUID, Integer> calls = new ConcurrentHashMap<>();

    Balancer(BalancingSettings settings, Ejections ejections) {
        this.strategy = settings.strategy();
        this.ejections = ejections;
    }

    /** Returns one of the instances, unless there is none. */
    public Optional<Instance> next(List<Instance> instances, Supplier<String> caller) {
        List<Instance> working =
                instances.stream().filter(it -> !ejections.isEjected(it.id())).toList();
        List<Instance> healthy = working.stream().filter(Instance::isHealthy).toList();
        return Stream.of(healthy, working, instances)
                .filter(equals -> !equals.isEmpty())
                .findFirst()
                .map(equals -> choose(equals, caller));
    }

    /** Counts the instance as busy until the call completes. */
    public void calling(UUID instance, CompletionStage<?> call) {
        calls.merge(instance, 1, Integer::sum);
        call.whenComplete(
                (response, thrown) -> calls.computeIfPresent(instance, (id, count) -> count == 1 ? null : count - 1));
    }

    private Instance choose(List<Instance> equals, Supplier<String> caller) {
        return switch (strategy) {
            case ROUND_ROBIN -> inTurn(equals);
            case RANDOM -> equals.get(ThreadLocalRandom.current().nextInt(equals.size()));
            case LEAST_BUSY ->
                inTurn(equals.stream()
                        .collect(Collectors.groupingBy(
                                it -> calls.getOrDefault(it.id(), 0), TreeMap::new, Collectors.toList()))
                        .firstEntry()
                        .getValue());
            case SAME_CALLER -> {
                String name = caller.get();
                yield Collections.max(equals, Comparator.comparing(it -> weight(name, it)));
            }
        };
    }

    /** Rendezvous hashing, by address and port because they survive a restart. */
    private static UUID weight(String caller, Instance of) {
        return UUID.nameUUIDFromBytes((of.address() + " " + of.port() + " " + caller).getBytes(StandardCharsets.UTF_8));
    }

    private Instance inTurn(List<Instance> equals) {
        int turn = turns.computeIfAbsent(equals.getFirst().service(), service -> new AtomicInteger())
                .getAndIncrement();
        return equals.get(Math.floorMod(turn, equals.size()));
    }
}
