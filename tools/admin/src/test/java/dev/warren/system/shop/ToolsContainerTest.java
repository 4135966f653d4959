package dev.warren.system.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ToolsContainerTest {

    @ParameterizedTest
    @ValueSource(strings = {"dead-letters", "gaps"})
    void a_server_has_the_commands_that_replace_a_closed_console(String command) {
        var server = Map.of("WARREN_TOOLS_SECRETS", "secrets", "WARREN_TOOLS_ADDED_SERVICES", "services");

        assertThat(ToolsContainer.of(server).orElseThrow().offers(command)).isTrue();
    }

    @Test
    void the_trial_can_finish_a_restore() {
        var trial = ToolsContainer.of(Map.of("WARREN_TOOLS_SECRETS", "secrets")).orElseThrow();

        assertThat(trial.offers("after-restore")).isTrue();
    }
}
