package dev.warren.system.simulation;

import dev.warren.orders.saga.Deadlines;
import dev.warren.payments.provider.ProviderTerms;
import dev.warren.simulation.internal.Chance;
import dev.warren.simulation.internal.Dice;
import dev.warren.system.check.Checker;
import dev.warren.system.check.Invariant;
import dev.warren.system.check.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * What became of a world.
 *
 * @param ways one for each order, and equal only for orders that went the same way
 */
record Life(long seed, int orders, List<Long> ways, List<Violation> violations) {

    /** How many orders the world of a seed will place. */
    static int orders(long seed, Coverage coverage) {
        return Setting.by(new Dice(seed, coverage::hit)).orders();
    }

    /**
     * Lives the world of a seed; the same seed gives the same life. A quarter of the worlds have approvers, and a third
     * have clerks.
     */
    static Life of(long seed, Parts parts, Coverage coverage) {
        var streams = new SplittableRandom(seed);
        var ofApprovers = streams.split();
        var ofClerks = streams.split();
        return of(
                seed,
                parts,
                coverage,
                ofApprovers.nextInt(4) == 0 ? Optional.of(new Approvers(ofApprovers)) : Optional.empty(),
                ofClerks.nextInt(3) == 0 ? Optional.of(new Clerks(ofClerks)) : Optional.empty());
    }

    static Life of(long seed, Parts parts, Coverage coverage, Optional<Approvers> approvers, Optional<Clerks> clerks) {
        var dice = new Dice(seed, coverage::hit);
        var world = new Shop(dice, Setting.by(dice), parts, coverage, approvers, clerks);
        var violations = new ArrayList<Violation>();
        if (!world.live(world.setting.chaos())) {
            violations.add(
                    new Violation(Invariant.QUIET, "run with seed", Long.toString(seed), "idle", world.unrest()));
        }
        var evidence = new Witness(world).evidence();
        coverage.hit(Situation.count(evidence.traffic().events()));
        violations.addAll(Checker.check(evidence));
        approvers.ifPresent(
                it -> violations.addAll(it.missingGrants(evidence.traffic().events())));
        return new Life(seed, world.setting.orders(), world.ways(), violations);
    }

    /** The seeds of a run's worlds: the first is the run's own, so that one world alone can be lived again. */
    static final class Seeds {

        private static final long GOLDEN = 0x9E3779B97F4A7C15L;

        private Seeds() {}

        static long of(long run, long world) {
            return world == 0 ? run : mixed(run + world * GOLDEN);
        }

        /** The finalizer of SplitMix64 (Steele, Lea, Flood: Fast splittable pseudorandom number generators, 2014). */
        private static long mixed(long value) {
            long z = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
            z = (z ^ z >>> 27) * 0x94D049BB133111EBL;
            return z ^ z >>> 31;
        }
    }

    /**
     * What a world is like before anything happens in it.
     *
     * @param chaos how many steps things may go wrong for
     */
    record Setting(
            int users,
            int orders,
            int instances,
            int chaos,
            int batchSize,
            Deadlines deadlines,
            Duration addressDeadline) {

        private static final int MOST_ORDERS = 6;

        static final ProviderTerms PROVIDER = new ProviderTerms(
                Duration.ofSeconds(1),
                Duration.ofSeconds(1),
                Duration.ofMillis(200),
                Duration.ofSeconds(4),
                Duration.ofHours(23),
                Duration.ofSeconds(3),
                Duration.ofSeconds(6));

        static Setting by(Chance chance) {
            int orders = 1 + chance.below(MOST_ORDERS);
            return new Setting(
                    1 + chance.below(2),
                    orders,
                    1 + chance.below(2),
                    60 + orders * (10 + chance.below(120)),
                    1 + chance.below(8),
                    new Deadlines(
                            Duration.ofMillis(200 + chance.millis(5_000)),
                            Duration.ofMillis(200 + chance.millis(8_000))),
                    Duration.ofMinutes(5));
        }
    }
}
