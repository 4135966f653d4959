package dev.warren.simulation.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.TestSeed;
import dev.warren.simulation.SagaVerifier;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Generated sagas end correctly on a real broker and database. {@code -Dwarren.long=true} runs 1,000 definitions, in
 * which every pair of features must meet. {@code -Dwarren.seed} chooses the definitions and the participants' behaviour,
 * but not the timing.
 */
@Tag("slow")
class GeneratedSagasIT {

    private static final boolean IS_LONG = Boolean.getBoolean("warren.long");

    /** The work of a round grows with the square of a family's size. */
    private static final List<Integer> FAMILY_SIZES = IS_LONG ? Collections.nCopies(25, 2) : List.of(20, 2, 2);

    private static final int ROUNDS = Integer.getInteger("warren.rounds", IS_LONG ? 20 : 1);
    private static final int ROUNDS_AT_ONCE = 5;

    private final long seed = TestSeed.of(GeneratedSagasIT.class);
    private final Report report = new Report();

    @Test
    void every_accepted_saga_ends_as_its_participants_tables_say() throws Exception {
        var rounds = new ArrayList<Future<?>>();
        try (var threads = Executors.newFixedThreadPool(ROUNDS_AT_ONCE)) {
            for (long round = seed; round < seed + ROUNDS; round++) {
                long itsSeed = round;
                rounds.add(threads.submit(() -> run(itsSeed)));
            }
        }
        System.out.print(report);
        for (var round : rounds) {
            round.get();
        }
        assertThat(report.brokenRules())
                .as("broken rules with seed %s; the output has examples", seed)
                .isEmpty();
        assertThat(report.counted()).contains(Audit.COMPLETED, Audit.COMPENSATED);
        if (IS_LONG) {
            assertThat(report.missingPairs()).as("pairs that have not met").isEmpty();
            assertThat(report.checkedRules()).containsExactlyInAnyOrder(Rule.values());
        }
    }

    private void run(long seed) {
        try {
            var planner = new Planner(seed, GeneratedSagasIT::isAccepted);
            var families = FAMILY_SIZES.stream()
                    .map(size -> new Family(
                            Stream.generate(planner::next).limit(size).toList()))
                    .toList();
            try (var systems = new Systems(families, seed)) {
                new Round(families, systems, seed).run(report);
            }
            System.out.printf("The round with seed %s has ended, and the run is at %s%n", seed, report.totals());
        } catch (Exception | AssertionError e) {
            System.out.printf("The round with seed %s failed: %s%n", seed, e);
            throw new AssertionError("Repeat the failed round with -Dwarren.seed=" + seed, e);
        }
    }

    /** The verifier gets no updates: it rightly reports those that can come too late, which are to be run here. */
    private static boolean isAccepted(Plan plan) {
        var extras = EnumSet.copyOf(plan.extras());
        extras.removeAll(EnumSet.range(Feature.UPDATE, Feature.EXTENDING_UPDATE));
        var steps = new Plan(plan.name(), plan.stages(), extras, 0, Plan.Content.NOTHING, Plan.Change.NONE);
        try {
            // The releases differ only in their last step, so the long form verifies each plan in one of them.
            boolean isEven = plan.name().hashCode() % 2 == 0;
            if (!IS_LONG || isEven) {
                verify(steps, Release.FIRST);
            }
            if (!IS_LONG || !isEven) {
                verify(steps, Release.SECOND);
            }
        } catch (AssertionError fault) {
            boolean isComplete =
                    plan.parts().stream().noneMatch(it -> it.compensation() == Part.Compensation.FORGOTTEN);
            if (isComplete) {
                // A search that ends at its limit has found no fault.
                assertThat(fault).as("the verdict on %s", plan).hasMessageContaining("is not verified");
            }
            return isComplete;
        }
        return true;
    }

    private static <T extends Order> void verify(Plan plan, Release<T> release) {
        String key = new Terms(1, true, Customers.LONG_NAP, Instant.EPOCH).key();
        SagaVerifier.of(
                        release.define(plan, new Family(List.of(plan))),
                        release.order().apply(key))
                .faultySteps(1)
                .maxStates(5_000)
                .verify();
    }
}
