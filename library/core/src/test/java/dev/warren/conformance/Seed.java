package dev.warren.conformance;

import java.util.concurrent.ThreadLocalRandom;

/** Chooses the seed from which a test combines its values. */
final class Seed {

    private Seed() {}

    /** Returns {@code -Dwarren.seed} if it is set. Otherwise each long run gets a new seed, and CI always the same. */
    static long choose() {
        return Long.getLong(
                "warren.seed",
                Boolean.getBoolean("warren.long") ? ThreadLocalRandom.current().nextLong(2, 1_000_000_000) : 1);
    }
}
