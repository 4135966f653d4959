package dev.warren.edge.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.edge.discovery.Balancer.Strategy;
import dev.warren.messaging.registry.Instance;
import dev.warren.messaging.registry.Instance.State;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BalancerTest {

    private static final Instant START = Instant.parse("2026-01-31T12:00:00Z");
    private static final Instance A = instance(1, State.UP);
    private static final Instance B = instance(2, State.UP);
    private static final Instance C = instance(3, State.UP);
    private static final Instance SUSPECT = instance(4, State.SUSPECT);

    private Instant now = START;
    private final Ejections ejections = new Ejections(
            settings(Strategy.RANDOM), new SimpleMeterRegistry(), ((InstantSource) () -> now).withZone(ZoneOffset.UTC));

    private int callers;

    private static Instance instance(long id, State state) {
        return new Instance(
                "carrier", new UUID(0, id), "127.0.0.1", 8080 + (int) id, "0", START, List.of(), START, state);
    }

    private static BalancingSettings settings(Strategy strategy) {
        return new BalancingSettings(strategy, Duration.ofSeconds(1), Duration.ofSeconds(8));
    }

    private boolean isEjectedAfter(long millis) {
        now = now.plusMillis(millis);
        return ejections.isEjected(A.id());
    }

    private Map<Instance, Long> chosen(Strategy strategy, int times, List<Instance> instances) {
        var balancer = new Balancer(settings(strategy), ejections);
        return Stream.generate(() ->
                        balancer.next(instances, () -> "caller " + callers++).orElseThrow())
                .limit(times)
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }

    @Test
    void nobody_is_chosen_of_none() {
        assertThat(new Balancer(settings(Strategy.ROUND_ROBIN), ejections).next(List.of(), () -> "caller"))
                .isEmpty();
    }

    @Test
    void each_has_its_turn() {
        assertThat(chosen(Strategy.ROUND_ROBIN, 300, List.of(A, B, C)))
                .containsOnly(Map.entry(A, 100L), Map.entry(B, 100L), Map.entry(C, 100L));
    }

    @ParameterizedTest
    @EnumSource
    void all_that_are_up_share_evenly_and_a_suspect_one_has_no_share(Strategy strategy) {
        assertThat(chosen(strategy, 30_000, List.of(A, SUSPECT, B, C)))
                .hasSize(3)
                .allSatisfy((instance, share) -> {
                    assertThat(instance).isNotEqualTo(SUSPECT);
                    assertThat(share).isBetween(9_000L, 11_000L);
                });
    }

    @Test
    void a_suspect_one_is_better_than_none_and_than_one_that_failed() {
        ejections.failed(A, "failed");

        assertThat(chosen(Strategy.ROUND_ROBIN, 10, List.of(SUSPECT))).containsOnlyKeys(SUSPECT);
        assertThat(chosen(Strategy.ROUND_ROBIN, 10, List.of(A, SUSPECT))).containsOnlyKeys(SUSPECT);
    }

    @Test
    void one_that_failed_is_left_alone_but_never_the_last() {
        ejections.failed(A, "failed");
        assertThat(chosen(Strategy.ROUND_ROBIN, 10, List.of(A, B))).containsOnlyKeys(B);

        ejections.failed(B, "failed");
        assertThat(chosen(Strategy.ROUND_ROBIN, 10, List.of(A, B))).containsOnlyKeys(A, B);
    }

    @Test
    void it_is_left_alone_for_longer_and_longer_up_to_a_bound_until_it_succeeds() {
        for (long seconds : new long[] {1, 2, 4, 8, 8, 8}) {
            ejections.failed(A, "failed");
            assertThat(isEjectedAfter(seconds * 1_000 - 1)).isTrue();
            assertThat(isEjectedAfter(1)).isFalse();
        }
        ejections.succeeded(A);
        ejections.failed(A, "failed");
        assertThat(isEjectedAfter(1_000)).isFalse();
    }

    @Test
    void what_was_under_way_when_it_failed_counts_once() {
        ejections.failed(A, "failed");
        assertThat(isEjectedAfter(10)).isTrue();
        ejections.failed(A, "failed");
        assertThat(isEjectedAfter(990)).isFalse();
    }

    @Test
    void the_least_busy_is_asked_until_the_others_have_answered() {
        var balancer = new Balancer(settings(Strategy.LEAST_BUSY), ejections);
        var slow = new CompletableFuture<String>();
        Supplier<Instance> next =
                () -> balancer.next(List.of(A, B), () -> "caller").orElseThrow();
        balancer.calling(A.id(), slow);
        assertThat(Stream.generate(next).limit(4)).containsOnly(B);

        slow.cancel(false);
        assertThat(Stream.generate(next).limit(4)).containsOnly(A, B);
    }

    @Test
    void a_caller_keeps_its_instance_at_every_edge_unless_that_one_goes() {
        for (int i = 0; i < 100; i++) {
            String caller = "caller " + i;
            var here = new Balancer(settings(Strategy.SAME_CALLER), ejections)
                    .next(List.of(A, B, C), () -> caller)
                    .orElseThrow();
            var there = new Balancer(settings(Strategy.SAME_CALLER), ejections)
                    .next(List.of(B, A), () -> caller)
                    .orElseThrow();
            assertThat(here).isIn(there, C);
        }
    }
}
