package dev.warren.system.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.warren.local.Await;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Command.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script on a fake pgBackRest, which also plays PostgreSQL's archiver. */
@Tag("slow")
class WatchdogTest {

    private static final Path SCRIPTS = Path.of("src/main/resources/dev/warren/system/backup");
    private static final Duration LIMIT = Duration.ofSeconds(3);

    @TempDir
    private Path data;

    @BeforeEach
    void prepare() throws IOException {
        assumeTrue(OS.LINUX.isCurrentOs(), "the script reads /proc");
        Files.createDirectories(status());
    }

    /** After a long wait, pgBackRest pauses for longer than the limit before it sees that the log has arrived. */
    @Test
    void a_backup_may_wait_longer_than_the_limit_while_a_backlog_of_log_is_archived() throws IOException {
        Outcome outcome = backUp(14, "for (sort <*.ready>) { select $x, $x, $x, 0.5; unlink } sleep 4");

        assertThat(outcome.exitCode()).as(outcome.tail()).isZero();
    }

    @Test
    void a_backup_may_wait_longer_than_the_limit_for_one_slow_upload() throws IOException {
        Path file = Files.createFile(status().resolve("010.ready"));
        BasicFileAttributes created = attributes(file);
        var upload = CompletableFuture.supplyAsync(() -> upload(
                "open F, '>/dev/null'; while (-e '010.ready') { syswrite F, 'x' x 65536; select $x, $x, $x, 0.2 }"));
        try {
            assertThat(Await.until(
                            Await.LIMIT,
                            () -> !attributes(file).lastAccessTime().equals(created.lastAccessTime())))
                    .isTrue();
            Outcome outcome = backUp(0, "sleep 6");

            assertThat(outcome.exitCode()).as(outcome.tail()).isZero();
            assertThat(attributes(file).lastModifiedTime())
                    .as("how far the archive is behind")
                    .isEqualTo(created.lastModifiedTime());
        } finally {
            Files.delete(file);
        }
        assertThat(upload.join().exitCode()).isZero();
    }

    @Test
    void an_upload_that_hangs_shows_no_progress_to_a_backup() throws IOException {
        Path file = Files.createFile(status().resolve("010.ready"));
        BasicFileAttributes created = attributes(file);

        Outcome outcome = upload("open F, '>/dev/null'; syswrite F, 'x' x 65536; sleep 120");

        assertThat(outcome.exitCode()).as(outcome.tail()).isEqualTo(Watchdog.STALLED);
        assertThat(attributes(file).lastAccessTime()).isEqualTo(created.lastAccessTime());
    }

    @Test
    void a_backup_that_waits_for_a_backlog_which_only_grows_is_stopped() throws IOException {
        Outcome outcome = backUp(2, "for (100..220) { open F, \">$_.ready\"; sleep 1 }");

        assertThat(outcome.exitCode()).as(outcome.tail()).isEqualTo(Watchdog.STALLED);
    }

    @Test
    void a_backup_that_hangs_is_stopped_although_the_log_is_archived_as_usual() throws IOException {
        Outcome outcome = backUp(0, "for (100..220) { open F, \">$_.ready\"; sleep 1; unlink \"$_.ready\" }");

        assertThat(outcome.exitCode()).as(outcome.tail()).isEqualTo(Watchdog.STALLED);
    }

    /** @param perl what happens in the folder {@code archive_status} during the backup */
    private Outcome backUp(int waitingFiles, String perl) throws IOException {
        for (int i = 0; i < waitingFiles; i++) {
            Files.createFile(status().resolve("0" + (10 + i) + ".ready"));
        }
        return run(perl, "backup", "--type=full", "--pg1-path=" + data, "--pg1-user=postgres");
    }

    private Outcome upload(String perl) {
        return run(perl, "archive-push", data.resolve("pg_wal/010").toString());
    }

    private Outcome run(String perl, String... arguments) {
        var words = new ArrayList<>(new Watchdog("perl", LIMIT).command(SCRIPTS, 1));
        words.addAll(List.of("-e", "chdir $ENV{STATUS} or die; " + perl));
        words.addAll(List.of(arguments));
        return new Command(words, Map.of("STATUS", status().toString())).run();
    }

    private static BasicFileAttributes attributes(Path file) {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path status() {
        return data.resolve("pg_wal/archive_status");
    }
}
