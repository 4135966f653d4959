package dev.warren.internal.saga;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandIdsTest {

    private static final UUID INSTANCE = UUID.fromString("01a2bada-e532-7c50-9cea-a35ad01503ea");

    @Test
    void the_format_is_permanent_because_running_instances_repeat_their_ids() {
        UUID id = CommandIds.of(INSTANCE, "pay", 0);

        assertThat(id).hasToString("01a2bada-e532-8907-901d-2cc5fdbbad0f");
        assertThat(List.of(id.version(), id.variant())).containsExactly(8, 2);
        assertThat(CommandIds.parse(id.toString())).isEqualTo(id);
    }

    @Test
    void instances_of_one_millisecond_their_steps_and_their_rounds_have_different_ids() {
        var ids = new HashSet<UUID>();
        for (int i = 0; i < 10_000; i++) {
            var instance = new UUID(INSTANCE.getMostSignificantBits(), INSTANCE.getLeastSignificantBits() + i);
            List.of("Aa", "BB")
                    .forEach(step -> List.of(0, 1).forEach(round -> ids.add(CommandIds.of(instance, step, round))));
        }
        assertThat(ids).hasSize(40_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "4711", "01a2bada-e532-7c50-9cea-a35ad01503ea", "01a2bada-e532-8c50-9cea-a35ad01503ea"})
    void any_other_id_is_not_a_command(String id) {
        assertThat(CommandIds.parse(id)).isNull();
    }
}
