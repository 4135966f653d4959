package dev.warren.system.simulation;

import dev.warren.fixtures.Together;
import io.netty.util.collection.LongObjectHashMap;
import io.netty.util.collection.LongObjectMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Many worlds, several at a time, each in one thread. The same seed and number of orders give the same worlds, whatever the number
 * of threads.
 */
public final class Simulation {

    /** Further ones would add no information. */
    private static final int MOST_FAILURES = 20;

    private final Parts parts;
    /** There are millions: filled up to four fifths it takes some twenty bytes for each. */
    private final LongObjectMap<Boolean> ways = new LongObjectHashMap<>(4096, 0.8f);

    private final Coverage coverage = new Coverage();
    private final List<Life> failed = new ArrayList<>();
    private long begun;
    private long orders;
    private long worlds;
    private long violations;

    public Simulation() {
        this(new Parts());
    }

    Simulation(Parts parts) {
        this.parts = parts;
    }

    /** A world that broke an invariant. */
    public record Failure(long seed, List<String> violations) {

        /** What lives it again. */
        public String replay() {
            return "./warren simulate --orders 1 --seed " + seed;
        }
    }

    /** @param interleavings orders whose way through their world was like no other's */
    public record Outcome(
            long orders,
            long worlds,
            long interleavings,
            long violations,
            List<Failure> failures,
            List<String> coverage,
            Map<Situation, Long> situations) {}

    /** Lives worlds until they have placed so many orders, once; the last one may place more. */
    public Outcome run(long atLeast, long seed, int threads, LongConsumer progress) {
        Together.run(Stream.<Runnable>generate(() -> () -> live(atLeast, seed, progress))
                .limit(threads));
        var failures = failed.stream()
                .sorted(Comparator.comparingLong(Life::seed))
                .map(life -> new Failure(
                        life.seed(),
                        life.violations().stream().map(Object::toString).toList()))
                .toList();
        return new Outcome(orders, worlds, ways.size(), violations, failures, coverage.lines(), coverage.situations);
    }

    private void live(long atLeast, long seed, LongConsumer progress) {
        var own = new Coverage();
        for (var world = next(atLeast, seed, own); world.isPresent(); world = next(atLeast, seed, own)) {
            progress.accept(add(Life.of(world.getAsLong(), parts, own)));
        }
        coverage.add(own);
    }

    /** The seed of the next world; none if enough orders are begun. */
    private synchronized OptionalLong next(long atLeast, long seed, Coverage own) {
        if (begun >= atLeast) {
            return OptionalLong.empty();
        }
        long world = Life.Seeds.of(seed, worlds++);
        begun += Life.orders(world, own);
        return OptionalLong.of(world);
    }

    private synchronized long add(Life life) {
        orders += life.orders();
        life.ways().forEach(way -> ways.put(way, Boolean.TRUE));
        violations += life.violations().size();
        if (!life.violations().isEmpty() && failed.size() < MOST_FAILURES) {
            failed.add(life);
        }
        return orders;
    }
}
