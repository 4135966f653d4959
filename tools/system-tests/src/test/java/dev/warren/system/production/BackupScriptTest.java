package dev.warren.system.production;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Command.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code deploy/docker/backup} with a fake {@code docker}, which fails after its output in one chosen step. */
class BackupScriptTest {

    private static final List<String> EARLIER = List.of("20260101T030000Z", "20260102T030000Z");

    @TempDir
    private Path folder;

    private Path backups;

    @BeforeEach
    void keep_two_backups() throws IOException {
        backups = folder.resolve("my backups");
        for (String name : EARLIER) {
            Files.createDirectories(backups.resolve(name));
        }
        Files.writeString(folder.resolve("docker"), """
                        #!/bin/sh
                        echo data
                        case "$*" in *"$FAILING"*) exit 1 ;; esac
                        """).toFile().setExecutable(true);
    }

    @Test
    void a_complete_backup_is_private_and_copied_and_replaces_the_oldest() throws IOException {
        Outcome outcome = backUp("nothing", "--keep", "2", "--copy", "cp -r \"$BACKUP\" '%s/copy'".formatted(folder));

        assertThat(outcome.exitCode()).as(outcome.tail()).isZero();
        Path made = Path.of(outcome.lines().getLast());
        assertThat(names(backups))
                .containsExactly(EARLIER.getLast(), made.getFileName().toString());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(made)))
                .isEqualTo("rwx------");
        assertThat(names(folder.resolve("copy")))
                .containsExactly("secrets.tar.gz", "settings.tar.gz", "warren.tar.gz", "warren.time");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pg_basebackup", "/secrets", "pg_verifybackup", "-v /tmp/backup"})
    void a_failed_step_fails_the_script_and_changes_no_backup(String step) throws IOException {
        Outcome outcome = backUp(step, "--keep", "1");

        assertThat(outcome.succeeded()).isFalse();
        assertThat(outcome.tail()).contains("BACKUP_FAILED");
        assertThat(names(backups)).isEqualTo(EARLIER);
    }

    @Test
    void a_failed_copy_fails_the_script_and_deletes_nothing() throws IOException {
        Outcome outcome = backUp("nothing", "--keep", "2", "--copy", "false | cat");

        assertThat(outcome.succeeded()).isFalse();
        assertThat(names(backups)).hasSize(3).containsAll(EARLIER);
    }

    @Test
    void a_backup_by_hand_deletes_none_of_the_timers() throws IOException {
        for (int hour = 10; hour < 24; hour++) {
            Files.createDirectory(backups.resolve("20260103T" + hour + "0000Z"));
        }

        assertThat(backUp("nothing").succeeded()).isTrue();

        assertThat(names(backups)).hasSize(17);
    }

    @Test
    void a_database_with_a_damaged_page_is_saved_only_by_a_backup_that_deletes_none() throws IOException {
        // As pg_basebackup does for a page with a wrong checksum.
        Files.writeString(folder.resolve("docker"), """
                        #!/bin/sh
                        echo data
                        case "$*" in *--no-verify-checksums*) ;; *pg_basebackup*) exit 1 ;; esac
                        """);

        assertThat(backUp("nothing", "--keep", "1").succeeded()).isFalse();
        assertThat(names(backups)).isEqualTo(EARLIER);
        assertThat(backUp("nothing").succeeded()).isTrue();
        assertThat(names(backups)).hasSize(3).containsAll(EARLIER);
    }

    private Outcome backUp(String failing, String... options) {
        var words = new ArrayList<>(List.of("../../deploy/docker/backup", "--to", backups.toString()));
        words.addAll(List.of(options));
        return new Command(words, Map.of("PATH", folder + ":" + System.getenv("PATH"), "FAILING", failing)).run();
    }

    private static List<String> names(Path folder) throws IOException {
        try (var inside = Files.list(folder)) {
            return inside.map(it -> it.getFileName().toString()).sorted().toList();
        }
    }
}
