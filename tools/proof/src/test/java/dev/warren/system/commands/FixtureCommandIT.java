package dev.warren.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.fixtures.Flow;
import dev.warren.local.fixtures.FlowEvent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class FixtureCommandIT {

    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

    @Test
    void it_replays_names_and_files_and_prints_a_diff_for_a_changed_or_missing_event(@TempDir Path folder)
            throws Exception {
        List<FlowEvent> declined = Flow.named("payment-declined").events();
        Path changed = Files.write(
                folder.resolve("changed.jsonl"),
                declined.stream()
                        .map(it -> it.isA("user.credit-released") ? it.with("sequence", "5") : it)
                        .map(FlowEvent::toString)
                        .toList());
        // Without the cancellation, the service never releases the credit.
        Path missing = Files.write(
                folder.resolve("missing.jsonl"),
                declined.stream()
                        .filter(it -> !it.isA("order.cancelled"))
                        .map(FlowEvent::toString)
                        .toList());
        ProcessBuilder command = Script.warren(
                PROJECT,
                "fixture",
                "--service",
                "user-service",
                "unknown-user",
                changed.toString(),
                missing.toString());
        System.getenv().forEach((name, value) -> {
            if (name.startsWith("WARREN_TEST_AMQP_")) {
                command.environment().put(name, value);
            }
        });

        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(output)
                .containsSubsequence(
                        "ok      unknown-user.jsonl",
                        "FAILED  changed.jsonl",
                        "-  \"sequence\" : \"5\",",
                        "+  \"sequence\" : \"2\",",
                        "FAILED  missing.jsonl",
                        "-  \"type\" : \"user.credit-released.v1\",",
                        "FIXTURE_FAILED");
        assertThat(process.waitFor()).isEqualTo(1);
    }
}
