package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.warren.local.Await;
import dev.warren.local.internal.system.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What keeps the start of a command short. */
class QuickStartTest {

    /** Prints its arguments, and writes an empty archive if they ask for one. */
    private static final String JAVA = """
            #!/bin/sh
            for word; do
              echo "$word"
              case $word in -XX:AOTCacheOutput=*) : >"${word#*=}" ;; esac
            done
            """;

    @TempDir
    private Path folder;

    @Test
    void only_the_named_command_is_loaded_unless_it_describes_the_others() {
        assertThat(Launcher.commandLine("token", "--operator").getSubcommands()).containsOnlyKeys("token");
        for (String word : List.of("help", "documents", "statsu")) {
            assertThat(Launcher.commandLine(word).getSubcommands()).containsKeys("token", "status", "test");
        }
    }

    @Test
    void the_commands_after_the_first_up_use_an_archive_of_their_classes() throws IOException {
        Files.copy(Path.of("../../warren"), folder.resolve("warren"));
        for (String name : List.of("tools/launcher/target/lib", ".warren", "jdk/bin")) {
            Files.createDirectories(folder.resolve(name));
        }
        Files.createFile(folder.resolve("tools/launcher/target/launcher.jar"));
        Files.createFile(folder.resolve(".warren/state.json"));
        Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n");
        for (String program : List.of("jdk/bin/java", "jdk/bin/javac")) {
            assertThat(Files.writeString(folder.resolve(program), JAVA).toFile().setExecutable(true))
                    .isTrue();
        }

        List<String> words = assertTimeoutPreemptively(Duration.ofSeconds(30), () -> run("up"));
        assertThat(words).contains("up").noneMatch(it -> it.contains("AOTCache"));

        assertThat(Await.until(
                        Duration.ofSeconds(30),
                        () -> run("status").stream().anyMatch(it -> it.startsWith("-XX:AOTCache="))))
                .isTrue();
        assertThat(run("status")).containsSubsequence("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching");
        assertThat(run("status", "-Xshare:off")).contains("status").noneMatch(it -> it.contains("AOTCache"));
    }

    private List<String> run(String command) {
        return run(command, "");
    }

    /** Reads all output before it waits for the process, as scripts do. */
    private List<String> run(String command, String jvmOptions) {
        String script = "output=$(sh \"$0\" \"$1\") && echo \"$output\"";
        return new Command(
                        List.of("sh", "-c", script, folder.resolve("warren").toString(), command),
                        Map.of("JAVA_HOME", folder.resolve("jdk").toString(), "JAVA_TOOL_OPTIONS", jvmOptions))
                .run()
                .lines();
    }
}
