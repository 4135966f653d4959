package dev.warren.local;

import java.util.Properties;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Chooses and prints the seed of a random test. The seed is fixed by default, so that a failure points to the change
 * under test. {@code -Dwarren.long=true} takes a new seed, and {@code -Dwarren.seed} repeats a run. Thread-safe.
 */
public final class TestSeed {

    /** All tests of a JVM share it, so that one option repeats the whole run. */
    private static final long NEW_SEED = ThreadLocalRandom.current().nextLong(1_000, 1_000_000_000);

    private TestSeed() {}

    /** Returns the seed for a test whose default seed is 1. */
    public static long of(Class<?> test) {
        return of(test, 1);
    }

    /** @throws IllegalArgumentException if {@code warren.seed} is not a whole number */
    public static long of(Class<?> test, long defaultSeed) {
        long seed = choose(System.getProperties(), defaultSeed, NEW_SEED);
        // Not logged, because some tests turn logging off.
        System.out.println(test.getSimpleName() + " runs with -Dwarren.seed=" + seed);
        return seed;
    }

    static long choose(Properties options, long defaultSeed, long newSeed) {
        String given = options.getProperty("warren.seed");
        if (given == null) {
            return Boolean.parseBoolean(options.getProperty("warren.long")) ? newSeed : defaultSeed;
        }
        try {
            return Long.parseLong(given);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("warren.seed must be a whole number but was '" + given + "'", e);
        }
    }
}
