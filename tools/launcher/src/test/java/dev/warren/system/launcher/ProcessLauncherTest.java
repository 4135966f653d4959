package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessLauncherTest {

    @Test
    void without_setsid_a_process_survives_ctrl_c_and_a_closed_terminal_but_can_be_stopped() {
        var command = new ArrayList<>(ProcessLauncher.WITHOUT_SETSID);
        command.addAll(List.of("sh", "-c", "kill -INT $$; kill -HUP $$; echo alive; kill -TERM $$; echo not stopped"));

        assertThat(new Command(command, Map.of()).run().lines()).containsExactly("alive");
    }

    @Test
    void a_process_gets_its_folder_and_the_latest_variables_but_not_the_administrators_credentials(@TempDir Path folder)
            throws Exception {
        Files.writeString(folder.resolve("script"), "echo \"$COLOUR ${WARREN_AMQP_URI:-none}\"");
        Path log = folder.resolve("logs/service.log");

        Process process = ProcessLauncher.shell("sh script")
                .in(folder)
                .with(Map.of("COLOUR", "red", "WARREN_AMQP_URI", "amqp://admin:secret@127.0.0.1"))
                .with(Map.of("COLOUR", "green"))
                .start(log);

        assertThat(process.waitFor()).isZero();
        assertThat(log).hasContent("green none");
    }
}
