package dev.warren.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RabbitNodeFilesTest {

    @Test
    void a_crashed_management_request_does_not_hide_why_the_start_failed(@TempDir Path folder) throws IOException {
        var files = new RabbitNodeFiles(folder);
        String log = "[error] <0.18.0>   crasher:\n"
                + "[error] <0.18.0>     initial call: cowboy_stream_h:request_process/3\n"
                + "[error] <0.18.0>       in function  proplists:get_keys/1\n".repeat(40)
                + "[error] <0.17.0> Ranch listener, stream 1 had its request process <0.18.0> exit\n"
                + "[error] <0.20.0> Failed to start Ranch listener for reason eaddrinuse\n";
        Files.createDirectories(files.log().getParent());
        Files.writeString(files.log(), log);

        assertThat(files.whatWentWrong().strip().lines())
                .singleElement()
                .asString()
                .contains("eaddrinuse");
    }

    @Test
    void a_crash_before_the_first_log_line_is_reported_as_an_exit_with_its_reason(@TempDir Path node)
            throws IOException {
        FakePrograms.write(node, "rabbitmq-server", "echo 'Slogan: nodistribution' >\"$ERL_CRASH_DUMP\"");

        assertThatThrownBy(() -> RabbitNode.in(node, "warren").start(new RabbitInstallation(node)))
                .hasMessageContainingAll("exited during startup", "nodistribution");
    }
}
