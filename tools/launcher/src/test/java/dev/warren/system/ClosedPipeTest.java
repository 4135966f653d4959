package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Jvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClosedPipeTest {

    @Test
    void following_the_logs_ends_when_the_reader_of_the_output_has_gone(@TempDir Path home)
            throws IOException, InterruptedException {
        Path logs = Files.createDirectories(home.resolve(".warren/logs"));
        // More than a pipe holds, so that the command is still writing when it is closed.
        Files.writeString(logs.resolve("order-service.log"), "2026-11-21T00:00:00.100 INFO  größer\n".repeat(50_000));
        List<String> words = Jvm.command(List.of("-Dwarren.home=" + home, "-XX:TieredStopAtLevel=1"));
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), Launcher.class.getName(), "logs", "-f"));

        Process command = new ProcessBuilder(words)
                .redirectError(home.resolve("errors").toFile())
                .start();
        try {
            try (var output = command.inputReader(StandardCharsets.UTF_8)) {
                assertThat(output.readLine()).endsWith("größer");
            }

            assertThat(command.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(command.exitValue()).isZero();
        } finally {
            command.destroyForcibly();
        }
    }
}
