package dev.warren.system.backup;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.Polling;
import dev.warren.system.backup.Series.Backup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a private PostgreSQL on an unpacked backup until it has replayed the log.
 *
 * @param target null for the end of the log
 */
record LogReplay(
        Server server,
        Series series,
        Backup backup,
        @Nullable Instant target) {

    /** No limit, because a slow replay must finish. The watchdog ends one whose fetch hangs. */
    private static final Duration LONGEST = Duration.ofDays(365);

    private static final Pattern LAST_COMMIT =
            Pattern.compile("last completed transaction was at log time (\\S+) (\\S+)\\+00");

    /** Work on the restored databases. */
    interface Visitor {
        void visit(Cluster cluster) throws IOException;
    }

    /** Returns the time of the last commit that the restored databases have. */
    Instant run(Visitor visitor) throws IOException {
        Path socket = Cluster.giveToOwner(Files.createTempDirectory("warren-"));
        var cluster = new Cluster(server.cluster().programs(), server.cluster().data(), socket);
        Path log = socket.resolve("log");
        Process postgres = start(cluster, log);
        try {
            Polling.until(LONGEST, Duration.ofMillis(500), () -> !postgres.isAlive() || cluster.acceptsConnections());
            if (!cluster.acceptsConnections()) {
                throw incomplete(log);
            }
            // PostgreSQL takes a file that is missing, damaged or unreachable for the end of the log.
            long replayed = Long.parseLong(cluster.sql("select pg_last_wal_replay_lsn() - '0/0'"));
            String last = series.lastSegment();
            if (target == null
                    && last != null
                    && replayed <= Segment.named(last).number() * Segment.BYTES) {
                throw incomplete(log);
            }
            String time = cluster.sql("select to_json(pg_last_xact_replay_timestamp() at time zone 'UTC') #>> '{}'");
            visitor.visit(cluster);
            return time.isEmpty() ? backup.completed() : Instant.parse(time + "Z");
        } finally {
            stop(cluster, postgres);
            Folders.delete(socket);
        }
    }

    private static Process start(Cluster cluster, Path log) throws IOException {
        var words = new ArrayList<>(
                List.of(cluster.program("postgres"), "-D", cluster.data().toString()));
        Stream.of(
                        "listen_addresses=",
                        "port=5432",
                        "unix_socket_directories=" + cluster.socket(),
                        "archive_mode=off",
                        // It then accepts a connection only when the replay is complete.
                        "hot_standby=off",
                        "lc_messages=C",
                        "log_timezone=UTC",
                        "timezone=UTC")
                .forEach(it -> words.addAll(List.of("-c", it)));
        return new ProcessBuilder(Cluster.asOwner(words))
                .directory(cluster.socket().toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    private static void stop(Cluster cluster, Process postgres) {
        if (postgres.isAlive()) {
            List<String> stop = List.of(
                    cluster.program("pg_ctl"),
                    "stop",
                    "-m",
                    "fast",
                    "-t",
                    "3600",
                    "-D",
                    cluster.data().toString());
            Command.Outcome outcome = new Command(Cluster.asOwner(stop), Map.of()).run();
            if (!outcome.succeeded()) {
                postgres.destroyForcibly();
                throw new LocalException("RESTORE_INCOMPLETE", "PostgreSQL did not stop: " + outcome.tail());
            }
        }
    }

    private LocalException incomplete(Path log) throws IOException {
        String text = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        Optional<Instant> readable = LAST_COMMIT
                .matcher(text)
                .results()
                .map(it -> Instant.parse(it.group(1) + "T" + it.group(2) + "Z"))
                .findFirst();
        List<String> causes = text.lines()
                .filter(it -> it.matches(".*(ERROR|FATAL|PANIC|WARN):.*") && !it.contains("the database system is"))
                .distinct()
                .limit(8)
                .toList();
        String remedy = readable.map(it -> ("can be read only up to %s. If the destination or the disk has failed, run"
                                + " the restore again. To accept the loss of everything later, run it with --to %1$s.")
                        .formatted(it))
                .orElse("cannot be replayed. If the destination or the disk has failed, run the restore again."
                        + " Otherwise restore a time before %s with --to.".formatted(backup.completed()));
        return new LocalException(
                "LOG_INCOMPLETE", ("the log of the backups " + remedy + "\n" + String.join("\n", causes)).strip());
    }
}
