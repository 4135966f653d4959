package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts do not rely on what the tools of Linux do differently from those of macOS. */
class MacToolsTest {
    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

    /** In bash 3.2, a range follows the locale's collation, so {@code [A-Z]} also matches lowercase letters. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "warren",
                "tools/find-tests",
                "tools/test-report",
                "tools/conditional-tests",
                "tools/check-machine",
                "tools/build-release"
            })
    void a_shell_pattern_has_no_range_of_letters(String script) {
        assertThat(PROJECT.resolve(script)).content().doesNotContainPattern("[\\s*|#%]\\[[!\\w-]*(A-Z|a-z)");
    }

    @Test
    void a_run_without_reports_fails_although_xargs_runs_nothing_without_input(@TempDir Path folder)
            throws IOException {
        Path xargs = Files.writeString(folder.resolve("xargs"), "#!/bin/sh\nexec /usr/bin/xargs -r \"$@\"\n");
        assertThat(xargs.toFile().setExecutable(true)).isTrue();
        String report = "cd \"$0\" && \"$1\" test.log MisspelledTest </dev/null";

        var outcome = new Command(
                        List.of("sh", "-c", report, folder.toString(), PROJECT + "/tools/test-report"),
                        Map.of("PATH", folder + ":" + System.getenv("PATH")))
                .run();

        assertThat(outcome.tail()).contains("NO_TESTS_RAN: MisspelledTest");
        assertThat(outcome.succeeded()).isFalse();
    }
}
