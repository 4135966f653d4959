package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TrainingTest {

    /** The run ignores failures, so a renamed option would only make that command slower. */
    @Test
    void every_command_of_the_training_run_is_understood() {
        assertThat(Training.COMMANDS).isNotEmpty();
        for (List<String> command : Training.COMMANDS) {
            String[] words = command.toArray(String[]::new);

            var parsed = Warren.commandLine(words).parseArgs(words);

            assertThat(parsed.subcommand().commandSpec().name()).isEqualTo(command.getFirst());
        }
    }
}
