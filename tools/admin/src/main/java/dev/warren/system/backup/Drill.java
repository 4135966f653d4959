package dev.warren.system.backup;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Polling;
import dev.warren.local.internal.system.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Restored data that has not been declared live. The mark is a file in the data folder, so it cannot part from the data.
 *
 * @param restoredTo null until the restore is complete
 * @param isLatest whether the operator asked for everything that the destination has
 * @param seen the destination when the restore began; null if the data came from a folder
 */
public record Drill(
        @Nullable String restoredTo,
        boolean isLatest,
        @Nullable Seen seen) {

    private static final String FILE = "warren-drill.json";

    /** A running shop sends log every 30 seconds, and at least once a minute. */
    private static final Duration SILENCE = Duration.ofSeconds(75);

    /**
     * @param endOfLog empty if the destination has no backups
     * @param at in seconds since the epoch
     */
    record Seen(String destination, String endOfLog, long at) {

        static Seen of(Destination destination, List<Series> all, Clock clock) {
            // A series without a backup is that of a copy which did not go live.
            String end = all.stream()
                    .filter(it -> !it.backups().isEmpty())
                    .findFirst()
                    .map(it -> it.name() + " " + it.lastSegment())
                    .orElse("");
            return new Seen(destination.address(), end, clock.instant().getEpochSecond());
        }
    }

    public static Optional<Drill> in(Path data) {
        return PrivateFile.readJson(data.resolve(FILE), Drill.class, "RESTORE_INCOMPLETE");
    }

    void write(Path data) throws IOException {
        PrivateFile.writeJson(data.resolve(FILE), this);
        Cluster.giveToOwner(data.resolve(FILE));
    }

    public static void end(Path data) throws IOException {
        Files.deleteIfExists(data.resolve(FILE));
    }

    /** @throws LocalException {@code RESTORE_INCOMPLETE} */
    public Instant moment() {
        if (restoredTo == null) {
            throw new LocalException(
                    "RESTORE_INCOMPLETE", "a restore ended before its data was in place. Run the restore again.");
        }
        return Instant.parse(restoredTo);
    }

    /**
     * Returns when the destination shows that no other copy of the shop runs, which can take 75 seconds.
     *
     * @throws LocalException {@code OLD_SHOP_RUNNING}, also if going live would lose what that shop has written since
     */
    public void requireOldShopStopped(Server server, Destination destination, Clock clock) throws IOException {
        PgBackRest pgBackRest = PgBackRest.of(destination, server);
        // An earlier attempt to go live may have begun a series.
        String own = ArchiveCommand.of(server).map(ArchiveCommand::series).orElse("");
        Seen now = look(pgBackRest, destination, own, clock);
        boolean isSource = seen != null && seen.destination().equals(now.destination());
        Seen first = seen != null && isSource && (isLatest || seen.endOfLog().equals(now.endOfLog())) ? seen : now;
        Instant silent = Instant.ofEpochSecond(first.at()).plus(SILENCE);
        if (!now.endOfLog().isEmpty() && now.endOfLog().equals(first.endOfLog())) {
            Polling.until(SILENCE, () -> clock.instant().isAfter(silent));
            now = look(pgBackRest, destination, own, clock);
        }
        if (!now.endOfLog().equals(first.endOfLog())) {
            throw new LocalException(
                    "OLD_SHOP_RUNNING",
                    "another copy of this shop has written to the destination since %s. Stop it with"
                                    .formatted(Instant.ofEpochSecond(first.at()))
                            + " deploy/production/shop compose down on its server. "
                            + (isLatest && isSource
                                    ? "Then restore again, because this copy lacks its newest orders."
                                    : "Then run deploy/production/shop go-live again."));
        }
    }

    private static Seen look(PgBackRest pgBackRest, Destination destination, String own, Clock clock) {
        return Seen.of(
                destination,
                pgBackRest.series().stream()
                        .filter(it -> !it.name().equals(own))
                        .toList(),
                clock);
    }
}
