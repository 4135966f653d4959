package dev.warren.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class TestSeedTest {
    private static final long DEFAULT_SEED = 7;
    private static final long NEW_SEED = 4711;

    @Test
    void a_normal_run_uses_the_default_seed() {
        assertThat(seed(Map.of())).isEqualTo(DEFAULT_SEED);
        assertThat(seed(Map.of("warren.long", "false"))).isEqualTo(DEFAULT_SEED);
    }

    @Test
    void a_long_run_uses_a_new_seed() {
        assertThat(seed(Map.of("warren.long", "true"))).isEqualTo(NEW_SEED);
    }

    @Test
    void a_given_seed_is_used_in_both_runs() {
        assertThat(seed(Map.of("warren.seed", "-2"))).isEqualTo(-2);
        assertThat(seed(Map.of("warren.seed", "2", "warren.long", "true"))).isEqualTo(2);
    }

    @Test
    void a_mistyped_seed_is_refused() {
        assertThatThrownBy(() -> seed(Map.of("warren.seed", "12x")))
                .hasMessage("warren.seed must be a whole number but was '12x'");
    }

    private static long seed(Map<String, String> given) {
        var options = new Properties();
        options.putAll(given);
        return TestSeed.choose(options, DEFAULT_SEED, NEW_SEED);
    }
}
