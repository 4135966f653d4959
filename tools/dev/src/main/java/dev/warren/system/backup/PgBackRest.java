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
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The program pgBackRest, with the configuration of one destination. Every method blocks.
 *
 * @param folder has the configuration, and is mounted in PostgreSQL's container too
 */
record PgBackRest(Path folder) {

    static final String CONFIGURATION = "pgbackrest.conf";
    static final String UNREACHABLE = "DESTINATION_UNREACHABLE";

    private static final String RETENTION = "repo1-retention-full";

    /** With a wrong passphrase, pgBackRest quotes the bytes that it has decrypted without escaping them. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
            .build();

    private static final int STATUS_ERROR = 99;

    /** Writes the configuration into a folder of its own, so that the one in effect stays until this one has worked. */
    static PgBackRest of(Destination destination, Path configurations) throws IOException {
        Path folder = Cluster.giveToOwner(configurations).resolve(destination.id());
        var files = new HashMap<>(destination.files());
        files.put(CONFIGURATION, destination.configuration(folder));
        for (var file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            if (!Files.exists(path)) {
                PrivateFile.write(path, file.getValue());
            }
            Cluster.giveToOwner(path);
        }
        return new PgBackRest(Cluster.giveToOwner(folder));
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
                backup.path("annotation").has("verified"));
    }

    /** Returns the names of the log's files that the destination has in the folder of this one. */
    Set<String> segmentsBeside(Segment segment, Series series) {
        return read("repo-ls", series.archive() + "/" + segment.folder())
                .propertyStream()
                .map(Map.Entry::getKey)
                .filter(it -> it.matches("[0-9A-F]{24}-[0-9a-f]{40}\\.zst"))
                .map(it -> it.substring(0, 24))
                .collect(Collectors.toSet());
    }

    /** Makes a full backup, reads it back, and only then deletes the expired ones. */
    void backUp(String series, Cluster cluster) {
        run(series, cluster, "backup", "--type=full", "--no-expire-auto");
        String set = "--set="
                + series().stream()
                        .filter(it -> it.name().equals(series))
                        .flatMap(it -> it.backups().stream())
                        .findFirst()
                        .orElseThrow()
                        .label();
        var verify = new ArrayList<>(List.of("verify", "--output=text", "--verbose"));
        // Debian 12's version, on which the tests run, can only verify a whole series.
        if (!Command.of("pgbackrest", "version").run().tail().startsWith("pgBackRest 2.4")) {
            verify.add(set);
        }
        Outcome verified = run(series, verify.toArray(String[]::new));
        // It exits with 0 even if a file is damaged.
        if (!verified.lines().contains("status: ok")) {
            // The attempts would otherwise pile up. This fails for the only backup, which the next attempt replaces.
            tryToRun(series, List.of("expire", set));
            throw new LocalException(
                    "BACKUP_FAILED", "the destination did not return what was written to it:\n" + verified.tail());
        }
        run(series, "annotate", set, "--annotation=verified=yes");
        expire(series);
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
    private Outcome run(String series, String... arguments) {
        Outcome outcome = tryToRun(series, List.of(arguments));
        if (!outcome.succeeded()) {
            throw new LocalException(
                    "BACKUP_FAILED", "pgbackrest %s failed:%n%s".formatted(arguments[0], outcome.tail()));
        }
        return outcome;
    }

    Outcome tryToRun(String series, List<String> arguments) {
        var words = new ArrayList<>(command());
        words.add("--stanza=" + series);
        words.addAll(arguments);
        return new Command(Cluster.asOwner(words), Map.of()).run();
    }

    private JsonNode read(String... arguments) {
        // pgBackRest repeats a request to a silent server for minutes.
        var words = new ArrayList<>(List.of("timeout", "--verbose", "90"));
        words.addAll(command());
        words.addAll(List.of(arguments));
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

    List<String> command() {
        return List.of("pgbackrest", "--config=" + folder.resolve(CONFIGURATION));
    }
}
