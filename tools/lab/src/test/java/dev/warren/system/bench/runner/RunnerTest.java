package dev.warren.system.bench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.bench.runner.Runner.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RunnerTest {

    private final List<String> turns = new ArrayList<>();

    @Test
    void subjects_alternate_and_keep_their_own_samples() throws Exception {
        var runner = new Runner<String, String>(List.of("a", "b"), 2);

        runner.prepare(subject -> turns.add("warm " + subject));
        runner.measure("x", scenario("x", runner));
        runner.measure("y", scenario("y", runner));

        assertThat(turns).containsExactly("warm a", "warm b", "1xa", "1xb", "2xa", "2xb", "1ya", "1yb", "2ya", "2yb");
        assertThat(runner.samples("b"))
                .containsExactly(Map.entry("x", List.of("1xb", "2xb")), Map.entry("y", List.of("1yb", "2yb")));
    }

    @Test
    void a_round_has_every_scenario_and_a_rotating_one_begins_with_another_subject() throws Exception {
        var runner = new Runner<String, String>(List.of("a", "b", "c"), 2).rotating();

        runner.measure(new TreeMap<>(Map.of("x", scenario("x", runner), "y", scenario("y", runner))));

        assertThat(String.join(" ", turns)).isEqualTo("1xa 1xb 1xc 1ya 1yb 1yc 2xc 2xa 2xb 2yc 2ya 2yb");
    }

    private Scenario<String, String> scenario(String name, Runner<String, String> runner) {
        return subject -> {
            turns.add(runner.round() + name + subject);
            return turns.getLast();
        };
    }
}
