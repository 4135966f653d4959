package dev.warren.edge.discovery;

import dev.warren.messaging.registry.Instance;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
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
import org.jspecify.annotations.Nullable;

/**
 * Chooses the instance to ask next: a healthy one; if there is none, one that is suspect or not ready; if there is none, one that failed lately, as the last
 * one is never given up. Among equals the strategy decides. Never blocks; time comes from the caller. Thread-safe.
 */
final class Balancer {

    /** How the next one of several equals is chosen. */
    enum Strategy {
        /** Each in its turn. */
        ROUND_ROBIN,
        /** Any, each as likely as the others: many callers that take turns can fall into step, these cannot. */
        RANDOM,
        /** The one with the fewest calls from here whose answer has not begun. */
        LEAST_BUSY,
        /** The same for the same caller, at every edge. When one comes or goes, only its share of the callers moves. */
        SAME_CALLER
    }

    private final Strategy strategy;
    private final Ejections ejections;
    private final Map<String, AtomicInteger> turns = new ConcurrentHashMap<>();
    private final Map<UUID, Integer> calls = new ConcurrentHashMap<>();

    Balancer(Strategy strategy, Ejections ejections) {
        this.strategy = strategy;
        this.ejections = ejections;
    }

    /**
     * @param instances of one service
     * @param caller who asks; null if that is not known
     * @return empty if there are none
     */
    Optional<Instance> next(List<Instance> instances, Supplier<@Nullable String> caller, Instant now) {
        if (instances.isEmpty()) {
            return Optional.empty();
        }
        List<Instance> well = instances.stream()
                .filter(instance -> !ejections.isEjected(instance.id(), now))
                .toList();
        List<Instance> up = well.stream().filter(Instance::isHealthy).toList();
        return Optional.of(oneOf(up.isEmpty() ? well.isEmpty() ? instances : well : up, caller));
    }

    /** Counts a call until it has ended. */
    void calling(UUID instance, CompletionStage<?> call) {
        calls.merge(instance, 1, Integer::sum);
        call.whenComplete(
                (answer, thrown) -> calls.computeIfPresent(instance, (id, count) -> count == 1 ? null : count - 1));
    }

    private Instance oneOf(List<Instance> equals, Supplier<@Nullable String> caller) {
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
                String who = caller.get();
                yield who == null
                        ? inTurn(equals)
                        : Collections.max(equals, Comparator.comparing(it -> weight(who, it)));
            }
        };
    }

    /** Rendezvous hashing, by the place, which a restart keeps. */
    private static UUID weight(String caller, Instance of) {
        return UUID.nameUUIDFromBytes((of.address() + " " + of.port() + " " + caller).getBytes(StandardCharsets.UTF_8));
    }

    private Instance inTurn(List<Instance> equals) {
        int turn = turns.computeIfAbsent(equals.getFirst().service(), service -> new AtomicInteger())
                .getAndIncrement();
        return equals.get(Math.floorMod(turn, equals.size()));
    }
}
