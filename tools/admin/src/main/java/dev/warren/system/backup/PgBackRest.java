package dev.warren.system.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Command.Outcome;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.system.backup.Series.Backup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The program pgBackRest, with the configuration of one destination. Every method blocks, and fails if the program
 * stops making progress.
 *
 * @param folder has the configuration, and is mounted in PostgreSQL's container too
 */
record PgBackRest(Watchdog watchdog, Path folder) {

    static final String CONFIGURATION = "pgbackrest.conf";
    static final String UNREACHABLE = "DESTINATION_UNREACHABLE";

    private static final String RETENTION = "repo1-retention-full";

    /** With a wrong passphrase, pgBackRest quotes the bytes that it has decrypted without escaping them. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
            .build();

    private static final int STATUS_ERROR = 99;

    /** Nothing else repeats the calls of a restore. */
    private static final int RESTORE_ATTEMPTS = 3;

    /** pgBackRest would give a slow transfer of log only a minute. This is its maximum; the watchdog ends a hang. */
    private static final String WAIT_FOR_LOG = "--archive-timeout=86400";

    /** Writes the configuration into a folder of its own, so that the one in effect stays until this one has worked. */
    static PgBackRest of(Destination destination, Server server) throws IOException {
        Path folder = Cluster.giveToOwner(server.configurations()).resolve(destination.id());
        Watchdog.install(server.configurations());
        var files = new HashMap<>(destination.files());
        files.put(CONFIGURATION, destination.configuration(folder));
        for (var file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            if (!Files.exists(path)) {
                PrivateFile.write(path, file.getValue());
            }
            Cluster.giveToOwner(path);
        }
        return new PgBackRest(server.watchdog(), Cluster.giveToOwner(folder));
    }

    /**
     * Returns every series at the destination, newest first.
     *
     * @throws LocalException {@code DESTINATION_UNREACHABLE} or {@code WRONG_PASSPHRASE}
     */
    List<Series> series() {
        var all = new ArrayList<Series>();
        for (JsonNode stanza : read("info")) {
            for (JsonNode repository : stanza.path("repo")) {
                requireReadable(repository.path("status"));
            }
            String name = stanza.path("name").asText();
            // A series whose creation was interrupted has no database yet.
            if (!stanza.path("db").isEmpty()) {
                all.add(new Series(
                        name,
                        stanza.at("/db/0/system-id").asText(),
                        "archive/%s/%s"
                                .formatted(name, stanza.at("/archive/0/id").asText()),
                        stanza.at("/archive/0/max").textValue(),
                        stanza.path("backup")
                                .valueStream()
                                .map(PgBackRest::backup)
                                .toList()
                                .reversed()));
            }
        }
        all.sort(Comparator.comparing(Series::name).reversed());
        return all;
    }

    private static void requireReadable(JsonNode status) {
        if (status.path("code").asInt() != STATUS_ERROR) {
            return;
        }
        String message = status.path("message").asText();
        if (message.matches("(?s)\\[(Crypto|Format|Checksum)Error].*")) {
            throw new LocalException(
                    "WRONG_PASSPHRASE",
                    "SHOP_BACKUP_PASSPHRASE does not open the backups at the destination, or their index is damaged."
                            + " Set the passphrase with which they were made. To change it, also choose a new folder in"
                            + " SHOP_BACKUP_TO.");
        }
        throw unreachable(message);
    }

    private static Backup backup(JsonNode backup) {
        return new Backup(
                backup.path("label").asText(),
                Instant.ofEpochSecond(backup.at("/timestamp/stop").asLong()),
                backup.at("/archive/start").asText(),
                backup.at("/info/size").asLong(),
                backup.path("annotation").has("verified"),
                backup.path("error").asBoolean());
    }

    /** Returns the first file of the log from this one on that the destination lacks, or else the one numbered end. */
    Segment firstMissing(Series series, Segment from, long end) {
        Segment next = from;
        Set<String> listed = segmentsBeside(next, series);
        while (next.number() < end && listed.contains(next.name())) {
            String previous = next.folder();
            next = next.next();
            if (!next.folder().equals(previous)) {
                listed = segmentsBeside(next, series);
            }
        }
        return next;
    }

    /** Returns the names of the log's files that the destination has in the folder of this one. */
    private Set<String> segmentsBeside(Segment segment, Series series) {
        return read("repo-ls", series.archive() + "/" + segment.folder())
                .propertyStream()
                .map(Map.Entry::getKey)
                .filter(it -> it.matches("[0-9A-F]{24}-[0-9a-f]{40}\\.zst"))
                .map(it -> it.substring(0, 24))
                .collect(Collectors.toSet());
    }

    /** Makes a full backup, and reads it back. Returns pgBackRest's report instead if it has found damaged pages. */
    Optional<String> backUp(String series, Cluster cluster) {
        Outcome made = run(series, cluster, "backup", "--type=full", "--no-expire-auto", WAIT_FOR_LOG);
        Backup backup = series().stream()
                .filter(it -> it.name().equals(series))
                .flatMap(it -> it.backups().stream())
                .findFirst()
                .orElseThrow();
        if (backup.isDamaged()) {
            return Optional.of(made.tail());
        }
        Optional<String> fault = verify(series, backup);
        if (fault.isPresent()) {
            // A restore must not begin with it. This fails for the only backup, which the next attempt replaces.
            tryToRun(1, series, List.of("expire", "--set=" + backup.label()));
            throw new LocalException("BACKUP_FAILED", fault.get());
        }
        return Optional.empty();
    }

    /** Reads the backup back, and marks it as verified. Returns the fault instead if a file is not as it was written. */
    Optional<String> verify(String series, Backup backup) {
        String set = "--set=" + backup.label();
        Outcome verified = run(series, "verify", "--output=text", "--verbose", set);
        // It exits with 0 even if a file is damaged.
        if (!verified.lines().contains("status: ok")) {
            return Optional.of("the destination did not return what was written to it:\n" + verified.tail());
        }
        run(series, "annotate", set, "--annotation=verified=yes");
        return Optional.empty();
    }

    /**
     * Unpacks the backup, and configures PostgreSQL to fetch the log.
     *
     * @throws LocalException {@code DESTINATION_UNREACHABLE} if every attempt hangs
     */
    Outcome restore(String series, Backup backup, Path data, List<String> options) {
        String fetch = "%s --stanza=%s --pg1-path=%s %s archive-get %%f \"%%p\""
                .formatted(String.join(" ", command(RESTORE_ATTEMPTS)), series, data, WAIT_FOR_LOG);
        // With --delta, a later attempt keeps the files that are complete.
        var arguments = new ArrayList<>(List.of("restore", "--delta", "--set=" + backup.label(), "--pg1-path=" + data));
        arguments.add("--recovery-option=restore_command=" + fetch);
        arguments.addAll(options);
        if (backup.isDamaged()) {
            arguments.add("--no-checksum-page-error");
        }
        Outcome outcome = tryToRun(RESTORE_ATTEMPTS, series, arguments);
        if (outcome.exitCode() == Watchdog.STALLED) {
            throw unreachable(outcome.tail());
        }
        return outcome;
    }

    void discard(String series, Backup backup) {
        run(series, "expire", "--set=" + backup.label());
    }

    /** Keeps the newest backup that is older than the retention, and all later ones. */
    void expire(String series) {
        run(series, "expire");
    }

    Duration retention() throws IOException {
        for (String line : Files.readAllLines(folder.resolve(CONFIGURATION))) {
            if (line.startsWith(RETENTION + "=")) {
                return Duration.ofDays(Long.parseLong(line.substring(RETENTION.length() + 1)));
            }
        }
        throw new IllegalStateException(folder + " has no " + RETENTION);
    }

    void delete(String series, Cluster cluster) {
        run(series, "stop");
        run(series, cluster, "stanza-delete", "--force");
    }

    Outcome run(String series, Cluster cluster, String... arguments) {
        var all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--pg1-path=" + cluster.data(), "--pg1-socket-path=" + cluster.socket()));
        all.add("--pg1-user=postgres");
        return run(series, all.toArray(String[]::new));
    }

    /** @throws LocalException {@code BACKUP_FAILED} */
    Outcome run(String series, String... arguments) {
        Outcome outcome = tryToRun(1, series, List.of(arguments));
        if (!outcome.succeeded()) {
            throw new LocalException(
                    "BACKUP_FAILED", "pgbackrest %s failed:%n%s".formatted(arguments[0], outcome.tail()));
        }
        return outcome;
    }

    private Outcome tryToRun(int attempts, String series, List<String> arguments) {
        var words = new ArrayList<>(command(attempts));
        words.add("--stanza=" + series);
        words.addAll(arguments);
        return new Command(Cluster.asOwner(words), Map.of()).run();
    }

    private JsonNode read(String... arguments) {
        var words = new ArrayList<>(command(1));
        words.addAll(List.of(arguments));
        // pgBackRest tries to connect until this timeout, and only then reports the cause.
        words.addAll(List.of("--output=json", "--log-level-stderr=error", "--io-timeout=15"));
        Outcome outcome = new Command(Cluster.asOwner(words), Map.of()).run();
        if (!outcome.succeeded()) {
            throw unreachable(outcome.tail());
        }
        try {
            return JSON.readTree(String.join("\n", outcome.lines()));
        } catch (JsonProcessingException e) {
            throw new LocalException("BACKUP_FAILED", "pgbackrest printed no JSON: " + outcome.tail(), e);
        }
    }

    private static LocalException unreachable(String cause) {
        return new LocalException(
                UNREACHABLE,
                "the destination of the backups cannot be read. Check the SHOP_BACKUP_* settings and the destination."
                        + " pgBackRest reports:\n" + cause);
    }

    List<String> command(int attempts) {
        var words = new ArrayList<>(watchdog.command(Objects.requireNonNull(folder.getParent()), attempts));
        words.add("--config=" + folder.resolve(CONFIGURATION));
        return words;
    }
}
