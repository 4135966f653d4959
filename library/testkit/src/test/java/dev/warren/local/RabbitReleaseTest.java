package dev.warren.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RabbitReleaseTest {
    /** Creates the layout of conda-forge's package under the fifth argument, which is the prefix. */
    private static final String CREATE = """
            /bin/mkdir -p "$5/bin" "$5/lib/rabbitmq/sbin" "$5/lib/rabbitmq/plugins/rabbit-1.2.5" \\
                "$5/lib/rabbitmq/plugins/rabbit_common-9.9.9"
            /bin/cp "$0" "$5/bin/erl"
            /bin/cp "$0" "$5/lib/rabbitmq/sbin/rabbitmq-server"
            """;

    @TempDir
    Path cache;

    @TempDir
    Path programs;

    @Test
    void an_installed_release_is_found_and_runs_on_its_own_erlang() throws IOException {
        micromamba(CREATE);

        assertThat(release().install(programs.toString())).isEmpty();

        RabbitInstallation installation = release().find().orElseThrow();
        assertThat(installation.version()).contains("1.2.5");
        assertThat(installation.searchPath()).startsWith(cache.resolve("rabbitmq-1.2/bin") + ":");
    }

    @Test
    void without_conda_the_reason_is_returned() {
        assertThat(release().install(programs.toString())).contains("neither micromamba nor conda is on the PATH");
        assertThat(release().find()).isEmpty();
    }

    @Test
    void an_incomplete_installation_is_not_used_and_is_replaced() throws IOException {
        micromamba(CREATE + "echo >\"$5/partial\"; echo 'No space left on device'; exit 1");
        assertThat(release().install(programs.toString())).contains("No space left on device");
        assertThat(release().find()).isEmpty();

        micromamba(CREATE);
        assertThat(release().install(programs.toString())).isEmpty();

        assertThat(release().find()).isPresent();
        assertThat(cache.resolve("rabbitmq-1.2/partial")).doesNotExist();
    }

    @Test
    void a_series_does_not_include_one_whose_number_starts_the_same() {
        assertThat(release().includes("1.2.0")).isTrue();
        assertThat(release().includes("1.20.0")).isFalse();
    }

    /** No machine has this series installed. */
    private RabbitRelease release() {
        return new RabbitRelease("1.2", cache);
    }

    private void micromamba(String script) throws IOException {
        Path file = Files.writeString(programs.resolve("micromamba"), "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
