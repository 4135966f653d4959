package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script {@code warren} with a {@code java} that prints what it gets. */
class DebuggerOptionTest {

    private static final String AGENT = "-agentlib:jdwp=transport=dt_socket,server=y,address=*:5005";

    @TempDir
    private Path folder;

    @BeforeEach
    void createBuiltProject() throws IOException {
        Files.copy(Path.of("../../warren"), folder.resolve("warren"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.createDirectories(folder.resolve("tools/launcher/target/lib"));
        Files.createFile(folder.resolve("tools/launcher/target/launcher.jar"));
        Files.createDirectories(folder.resolve("jdk/bin"));
        Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n");
        for (String program : List.of("java", "javac")) {
            String script = "#!/bin/sh\necho \"options: ${JAVA_TOOL_OPTIONS-unset}\"\nprintf '%s\\n' \"$@\"\n";
            assertThat(Files.writeString(folder.resolve("jdk/bin/" + program), script)
                            .toFile()
                            .setExecutable(true))
                    .isTrue();
        }
    }

    private List<String> run(String options, String... arguments) {
        var words = Stream.concat(Stream.of("sh", folder.resolve("warren").toString()), Stream.of(arguments));
        return new Command(
                        words.toList(),
                        Map.of("JAVA_HOME", folder.resolve("jdk").toString(), "JAVA_TOOL_OPTIONS", options))
                .run()
                .lines();
    }

    @Test
    void only_the_debuggers_option_is_withheld_and_only_for_one_service() {
        assertThat(run("-Da=1 " + AGENT + " -Db=2", "restart", "order-service"))
                .contains("options: -Da=1  -Db=2", "-Dwarren.debugger=" + AGENT);
        assertThat(run(AGENT, "restart", "order-service")).contains("options: unset");
        assertThat(run(AGENT, "restart")).contains("options: " + AGENT, "-Dwarren.debugger=");
        assertThat(run("-Da=1", "restart", "order-service")).contains("options: -Da=1", "-Dwarren.debugger=");
    }
}
