package dev.warren.system.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Command.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script on a fake pgBackRest that moves no data, and that also plays PostgreSQL's archiver. */
@Tag("slow")
class WatchdogTest {

    private static final Path SCRIPTS = Path.of("src/main/resources/dev/warren/system/backup");
    private static final Duration LIMIT = Duration.ofSeconds(3);

    @TempDir
    private Path data;

    @BeforeEach
    void needsLinux() {
        assumeTrue(OS.LINUX.isCurrentOs(), "the script reads /proc");
    }

    /** After a long wait, pgBackRest pauses for longer than the limit before it sees that the log has arrived. */
    @Test
    void a_backup_may_wait_longer_than_the_limit_while_a_backlog_of_log_is_archived() throws IOException {
        Outcome outcome = backUp(14, "for (sort <*.ready>) { select $x, $x, $x, 0.5; unlink } sleep 4");

        assertThat(outcome.exitCode()).as(outcome.tail()).isZero();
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
        Path status = Files.createDirectories(data.resolve("pg_wal/archive_status"));
        for (int i = 0; i < waitingFiles; i++) {
            Files.createFile(status.resolve("0" + (10 + i) + ".ready"));
        }
        var words = new ArrayList<>(new Watchdog("perl", LIMIT).command(SCRIPTS, 1));
        words.addAll(List.of("-e", "chdir $ENV{STATUS} or die; " + perl));
        words.addAll(List.of("backup", "--type=full", "--pg1-path=" + data, "--pg1-user=postgres"));
        return new Command(words, Map.of("STATUS", status.toString())).run();
    }
}
