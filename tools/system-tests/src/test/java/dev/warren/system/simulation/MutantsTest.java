package dev.warren.system.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.TestSeed;
import dev.warren.system.simulation.Life.Seeds;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The checker can fail: whatever mistake is made, some invariant tells. */
@ExtendWith(Silence.class)
@Tag("slow")
class MutantsTest {

    /** Most mistakes show in the first few; one that takes a crash at the right moment in one of some fifty. */
    private static final int MOST_WORLDS = 2_000;

    private static final long SEED = TestSeed.of(MutantsTest.class, 17);

    /**
     * For the mistakes that few worlds reveal, the world at which the search begins. These reveal them with the default
     * seed. After a change of the simulation the search takes longer, and the test prints the new numbers.
     */
    private static final Map<Mutant, Integer> FIRST_WORLDS = Map.of(
            Mutant.WITHHOLDS_WHAT_STAFF_HAVE_REFUNDED_AGAIN, 476,
            Mutant.DROPS_DEAD_LETTERS, 344,
            Mutant.LETS_THE_CUSTOMER_CANCEL_AFTER_A_SHIPMENT, 168,
            Mutant.REPORTS_NO_UNITS_WITH_A_CANCELLATION, 53,
            Mutant.FORGETS_THE_KEY_OF_A_RETURN, 53,
            Mutant.DOUBLES_THE_CANCELLATION_WINDOW, 53,
            Mutant.COUNTS_GRANTS_INSTEAD_OF_APPROVERS, 49);

    @ParameterizedTest
    @EnumSource
    void every_mistake_is_noticed(Mutant mutant) {
        var coverage = new Coverage();
        int first = FIRST_WORLDS.getOrDefault(mutant, 1) - 1;
        for (int world = first; world < first + MOST_WORLDS; world++) {
            long seed = Seeds.of(SEED, world);
            var life = Life.of(seed, mutant.parts(), coverage);
            if (!life.violations().isEmpty()) {
                var invariants = new TreeSet<>(
                        life.violations().stream().map(it -> it.invariant()).toList());
                assertThat(Life.of(seed, mutant.control(), coverage).violations())
                        .as("violations of the same world without the mistake")
                        .isEmpty();
                System.out.printf("%s: caught by %s in world %s%n", mutant, invariants, world + 1);
                return;
            }
        }
        assertThat(mutant)
                .as("a mistake that %s worlds do not notice", MOST_WORLDS)
                .isNull();
    }
}
