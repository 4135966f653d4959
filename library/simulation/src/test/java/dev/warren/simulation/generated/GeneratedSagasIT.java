package dev.warren.simulation.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.simulation.SagaVerifier;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sagas that the verifier accepts end correctly on a real broker and database. {@code -Dwarren.long=true} runs 1,000
 * definitions, and {@code -Dwarren.seed} repeats the definitions and the participants' behaviour, but not the timing.
 */
@Tag("slow")
class GeneratedSagasIT {

    private static final int PER_ROUND = 20;
    private static final int ROUNDS = Integer.getInteger("warren.rounds", Boolean.getBoolean("warren.long") ? 50 : 1);
    private static final int ROUNDS_AT_ONCE = 3;

    private final long seed = Long.getLong("warren.seed", new Random().nextInt(1_000_000));

    @Test
    void every_accepted_saga_ends_as_its_participants_tables_say() throws Exception {
        System.out.printf("Repeat this run with -Dwarren.seed=%s%n", seed);
        var rounds = LongStream.range(seed, seed + ROUNDS)
                .<Callable<List<Long>>>mapToObj(it -> () -> run(it))
                .toList();
        long completed = 0;
        long failed = 0;
        try (var threads = Executors.newFixedThreadPool(ROUNDS_AT_ONCE)) {
            for (var round : threads.invokeAll(rounds)) {
                completed += round.get().getFirst();
                failed += round.get().getLast();
            }
        }
        System.out.printf(
                "%s definitions: %s instances completed, %s were compensated%n", ROUNDS * PER_ROUND, completed, failed);
        assertThat(List.of(completed, failed))
                .as("both outcomes occur with seed %s", seed)
                .allMatch(it -> it > 0);
    }

    private static List<Long> run(long seed) {
        var random = new Random(seed);
        var plans = IntStream.iterate(0, it -> it + 1)
                .mapToObj(it -> Plan.generate("saga" + it, random))
                .filter(GeneratedSagasIT::isAccepted)
                .limit(PER_ROUND)
                .toList();
        try (var round = new Round(plans, seed)) {
            return round.run();
        } catch (Exception | AssertionError e) {
            System.out.printf("The round with seed %s failed: %s%n", seed, e);
            throw new AssertionError("Repeat the failed round with -Dwarren.seed=" + seed, e);
        }
    }

    private static boolean isAccepted(Plan plan) {
        boolean isComplete = plan.parts().stream().noneMatch(it -> it.compensation() == Part.Compensation.FORGOTTEN);
        try {
            SagaVerifier.of(plan.oldRelease(), new Order.Old("order-1", true, List.of()))
                    .faultySteps(1)
                    .verify();
            SagaVerifier.of(plan.newRelease(), new Order.New("order-1", true, List.of(), "WINTER"))
                    .faultySteps(1)
                    .verify();
        } catch (AssertionError fault) {
            assertThat(isComplete)
                    .as("the verifier rejects %s: %s", plan, fault)
                    .isFalse();
            return false;
        }
        return true;
    }
}
