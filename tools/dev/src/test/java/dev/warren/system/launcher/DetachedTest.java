package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DetachedTest {

    @Test
    void without_setsid_a_process_survives_ctrl_c_and_a_closed_terminal_but_can_be_stopped() {
        var command = new ArrayList<>(Detached.WITHOUT_SETSID);
        command.addAll(List.of("sh", "-c", "kill -INT $$; kill -HUP $$; echo alive; kill -TERM $$; echo not stopped"));

        assertThat(new Command(command, Map.of()).run().lines()).containsExactly("alive");
    }
}
