package dev.warren.system.production;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Command.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code deploy/docker/restore} with a fake {@code docker}, in which only the project "running" has data. */
class RestoreScriptTest {

    private static final String DOCKER = """
            #!/bin/sh
            echo "$*" >>calls
            if grep -qs COMPOSE_PROJECT_NAME=running .env; then
              case "$*" in *'ls "$PGDATA"'*) echo PG_VERSION ;; esac
            fi
            """;

    private static final String BACKUP = """
            mkdir backup saved && echo "$1" >saved/.env && echo 2027-01-04T03:00:00Z >backup/warren.time &&
            for name in warren secrets settings; do tar -czf backup/$name.tar.gz -C saved .env; done
            """;

    @TempDir
    private Path checkout;

    @BeforeEach
    void copy_the_script() throws IOException {
        Files.copy(
                Path.of("../../deploy/docker/restore"),
                Files.createDirectories(checkout.resolve("deploy/docker")).resolve("restore"),
                StandardCopyOption.COPY_ATTRIBUTES);
        assertThat(Files.writeString(checkout.resolve("docker"), DOCKER)
                        .toFile()
                        .setExecutable(true))
                .isTrue();
    }

    @Test
    void an_empty_system_gets_the_backup_and_keeps_its_former_settings() throws IOException {
        Files.writeString(checkout.resolve(".env"), "MINE=1\n");

        Outcome outcome = restore("THEIRS=1");

        assertThat(outcome.exitCode()).as(outcome.tail()).isZero();
        assertThat(checkout.resolve(".env")).hasContent("THEIRS=1");
        assertThat(shell("tar -xzOf backups/settings-before-*.tar.gz .env").lines())
                .containsExactly("MINE=1");
        assertThat(Files.readAllLines(checkout.resolve("calls")).getLast())
                .endsWith("after-restore --restored-to 2027-01-04T03:00:00Z");
    }

    @Test
    void a_project_that_only_the_backup_names_is_not_replaced_unasked() {
        Outcome outcome = restore("COMPOSE_PROJECT_NAME=running");

        assertThat(outcome.succeeded()).isFalse();
        assertThat(outcome.tail()).contains("DATA_EXISTS");
        assertThat(checkout.resolve("calls")).content().doesNotContain("stop", "-delete", "-C /secrets");
    }

    private Outcome restore(String savedSetting) {
        return shell(BACKUP.replace("$1", savedSetting) + "deploy/docker/restore backup");
    }

    private Outcome shell(String script) {
        return new Command(
                        List.of("sh", "-c", "cd \"$CHECKOUT\" || exit\n" + script),
                        Map.of("PATH", checkout + ":" + System.getenv("PATH"), "CHECKOUT", checkout.toString()))
                .run();
    }
}
