package dev.warren.system.backup;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Polling;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** PostgreSQL's setting {@code archive_command}, which is the only record of where this database is backed up to. */
record ArchiveCommand(PgBackRest pgBackRest, String series) {

    /** Without any command, PostgreSQL would keep its log until the disk is full. */
    static final String DISCARD = "true";

    /** Also matches the command that earlier releases have stored, which has no watchdog. */
    private static final Pattern SYNTAX = Pattern.compile(".*pgbackrest --config=(\\S+)/"
            + Pattern.quote(PgBackRest.CONFIGURATION) + " --stanza=(\\S+) --pg1-path=\\S+ archive-push %p");

    /** Returns empty if the log is discarded. */
    static Optional<ArchiveCommand> of(Server server) {
        return Optional.of(SYNTAX.matcher(server.cluster().sql("show archive_command")))
                .filter(Matcher::matches)
                .map(it -> new ArchiveCommand(new PgBackRest(server.watchdog(), Path.of(it.group(1))), it.group(2)));
    }

    static void discardLog(Cluster cluster) {
        set(cluster, DISCARD, "0");
    }

    void apply(Cluster cluster) {
        // PostgreSQL repeats a failed upload.
        String program = String.join(" ", pgBackRest.command(1));
        // Half of the promised minute, which leaves the other half for the upload.
        set(cluster, "%s --stanza=%s --pg1-path=%s archive-push %%p".formatted(program, series, cluster.data()), "30s");
    }

    private static void set(Cluster cluster, String command, String timeout) {
        cluster.sql(
                "alter system set archive_command = '%s'".formatted(command),
                "alter system set archive_timeout = '%s'".formatted(timeout),
                "select pg_reload_conf()");
        if (!Polling.until(
                Duration.ofMinutes(2), () -> cluster.sql("show archive_command").equals(command))) {
            throw new LocalException(
                    "BACKUP_FAILED",
                    "PostgreSQL keeps another archive_command. Remove archive_command and archive_mode from"
                            + " production/compose.override.yaml.");
        }
    }
}
