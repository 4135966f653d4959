package dev.warren.system.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.TestSeed;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Silence.class)
@Tag("slow")
class SimulationTest {

    private static final int INTERLEAVINGS = SampleSize.of(20_000);
    private static final long SEED = TestSeed.of(SimulationTest.class, 17);
    private static final EnumSet<Situation> OF_CLERKS =
            EnumSet.range(Situation.ADDRESS_CHANGED, Situation.RETURNED_AND_DISPUTED);

    @Test
    void thousands_of_interleavings_break_nothing() {
        var outcome = new Simulation()
                .run(
                        INTERLEAVINGS + INTERLEAVINGS / 20,
                        SEED,
                        Runtime.getRuntime().availableProcessors(),
                        done -> {});
        outcome.coverage().forEach(System.out::println);
        System.out.printf(
                "orders %s, interleavings %s, violations %s, seed %s%n",
                outcome.orders(), outcome.interleavings(), outcome.violations(), SEED);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.interleavings()).isGreaterThanOrEqualTo(INTERLEAVINGS);
        assertThat(outcome.coverage().getFirst())
                .as("the decisions that are not covered")
                .doesNotContain(
                        "AwaitingApproval × Approval",
                        "AwaitingApproval × DeadlinePassed",
                        "AwaitingApproval × ResendRequest",
                        "AwaitingApproval × CancelOrder",
                        "AwaitingApproval × CreditReserved",
                        "AwaitingPayment × Approval",
                        "Confirmed × Approval",
                        "Cancelled × Approval",
                        "AwaitingCredit × ChangeAddress",
                        "AwaitingApproval × ChangeAddress",
                        "AwaitingPayment × ChangeAddress",
                        "Confirmed × ChangeAddress",
                        "Confirmed × Ship",
                        "Confirmed × CorrectShipment",
                        "Confirmed × ReturnItems",
                        "Cancelled × Ship",
                        "Cancelled × CorrectShipment",
                        "Cancelled × ReturnItems");
    }

    @Test
    void nor_do_orders_that_are_paid_at_stripe() {
        var outcome = new Simulation(SimulatedStripe.PARTS).run(SampleSize.of(2_400), SEED, 1, done -> {});

        assertThat(outcome.failures()).as("seed %s", SEED).isEmpty();
        assertThat(outcome.situations().keySet()).as("seed %s", SEED).containsAll(EnumSet.complementOf(OF_CLERKS));
    }

    @Test
    void nor_do_shipments_and_returns_that_meet_refunds_and_disputes_at_stripe() {
        var coverage = new Coverage();
        int most = 1_200;
        for (int world = 0; world < most; world++) {
            // A return that is also disputed is rare, so the usual sample can be too small.
            if (world >= SampleSize.of(most) && coverage.situations.keySet().containsAll(OF_CLERKS)) {
                break;
            }
            long seed = Life.Seeds.of(SEED, world);
            var clerks = Optional.of(new Clerks(new SplittableRandom(seed).split()));
            assertThat(Life.of(seed, SimulatedStripe.PARTS, coverage, Optional.empty(), clerks)
                            .violations())
                    .as("world %s of seed %s", world, SEED)
                    .isEmpty();
        }
        assertThat(coverage.situations.keySet()).as("seed %s", SEED).containsAll(OF_CLERKS);
    }

    @Test
    void the_same_seed_lives_the_same_world() {
        for (long seed = 1; seed <= 20; seed++) {
            assertThat(Life.of(seed, new Parts(), new Coverage()))
                    .isEqualTo(Life.of(seed, new Parts(), new Coverage()));
        }
    }

    @Test
    void what_went_wrong_once_does_not_go_wrong_again() throws IOException {
        for (long seed : seedsThatFailedOnce()) {
            assertThat(Life.of(seed, new Parts(), new Coverage()).violations())
                    .as("./warren simulate --orders 1 --seed %s", seed)
                    .isEmpty();
            assertThat(Life.of(seed, new Parts(), new Coverage(), Optional.empty(), Optional.empty())
                            .violations())
                    .as("seed %s without approvers and clerks", seed)
                    .isEmpty();
        }
    }

    private static List<Long> seedsThatFailedOnce() throws IOException {
        try (var file = new BufferedReader(new InputStreamReader(
                SimulationTest.class.getResourceAsStream("/simulation/seeds.txt"), StandardCharsets.UTF_8))) {
            return file.lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(Long::valueOf)
                    .toList();
        }
    }
}
