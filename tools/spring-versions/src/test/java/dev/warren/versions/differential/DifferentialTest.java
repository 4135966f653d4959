package dev.warren.versions.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.TestSeed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the same listeners under {@code @RabbitListener} and under {@code @WarrenListener}, and compares their tables.
 * {@code -Dwarren.long=true} adds scenarios and converters, and {@code -Dwarren.seed} generates other event classes.
 */
class DifferentialTest {
    private static final boolean LONG = Boolean.getBoolean("warren.long");
    private static final long SEED = TestSeed.of(DifferentialTest.class);

    @Test
    void moving_from_spring_amqp_changes_no_result_silently(@TempDir Path folder) throws Exception {
        List<Scenario> scenarios = Scenario.generate(LONG ? 60 : 24, SEED);
        var counts = new EnumMap<Verdict, Integer>(Verdict.class);
        var wrong = new ArrayList<String>();
        ClassLoader original = Thread.currentThread().getContextClassLoader();
        try (var generated = Sources.compile(scenarios, folder)) {
            Thread.currentThread().setContextClassLoader(generated);
            for (Converter converter : List.of(Converter.values()).subList(0, LONG ? Converter.values().length : 2)) {
                var before = new Run(scenarios, converter, false).results();
                var after = new Run(scenarios, converter, true).results();
                for (Scenario it : scenarios) {
                    Verdict verdict = Verdict.of(it, before.get(it), after.get(it));
                    counts.merge(verdict, 1, Integer::sum);
                    if (!verdict.isRight()) {
                        wrong.add("%n%s with %s: %s%nbefore: %s%nafter: %s%n"
                                .formatted(verdict, converter, it, before.get(it), after.get(it)));
                    }
                }
            }
        } finally {
            Thread.currentThread().setContextClassLoader(original);
        }

        System.out.println("Verdicts: " + counts);
        assertThat(wrong).as("seed %s, %s", SEED, counts).isEmpty();
        assertThat(counts.get(Verdict.SAME)).isGreaterThan(counts.getOrDefault(Verdict.BOTH_REJECT, 0));
    }
}
