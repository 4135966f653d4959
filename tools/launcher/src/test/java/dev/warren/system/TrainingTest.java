package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class TrainingTest {

    /** The run ignores failures, so a renamed option would only make that command slower. */
    @Test
    void every_command_of_the_training_run_is_understood() {
        var commands = new ArrayList<String[]>();

        Training.run(commands::add);

        assertThat(commands).isNotEmpty().allSatisfy(words -> {
            var parsed = Launcher.commandLine(words).parseArgs(words);
            assertThat(parsed.subcommand().commandSpec().name()).isEqualTo(words[0]);
        });
    }
}
