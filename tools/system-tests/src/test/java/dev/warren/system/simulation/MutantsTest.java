package dev.warren.system.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.TestSeed;
import dev.warren.system.simulation.Life.Seeds;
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

    @ParameterizedTest
    @EnumSource
    void every_mistake_is_noticed(Mutant mutant) {
        var coverage = new Coverage();
        for (int world = 0; world < MOST_WORLDS; world++) {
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
