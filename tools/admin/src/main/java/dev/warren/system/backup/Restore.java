package dev.warren.system.backup;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Command.Outcome;
import dev.warren.local.internal.system.Folders;
import dev.warren.system.backup.Series.Backup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Fills an empty data folder from a destination, which it only reads. The result is a {@link Drill}. */
public record Restore(Server server, Clock clock, Consumer<String> out) {

    private static final DateTimeFormatter TARGET = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd HH:mm:ss.SSSSSS'+00'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** For the log that is fetched ahead and replayed. */
    private static final long SPARE_BYTES = 2L << 30;

    /**
     * Restores the databases, and unpacks the saved folders into those of the server.
     *
     * @param target null for the latest moment
     */
    public Drill from(Destination destination, @Nullable Instant target) throws IOException {
        Path data = server.cluster().data();
        if (!children(data).isEmpty()) {
            throw new LocalException("DATA_EXISTS", "a restore needs an empty database volume, but it has files.");
        }
        PgBackRest pgBackRest = PgBackRest.of(destination, server);
        List<Series> all = pgBackRest.series();
        Drill.Seen seen = Drill.Seen.of(destination, all, clock);
        Series series = choose(destination, all, target);
        try {
            Backup backup = unpack(pgBackRest, series, target);
            new Drill(null, target == null, seen).write(data);
            stopArchiving(data);
            out.accept("Replaying the log …");
            Instant reached = new LogReplay(server, series, backup, target).run(cluster -> {
                server.folders().unpack(cluster);
                out.accept("Orders in the restored shop: " + cluster.sqlIn("orders", "select count(*) from orders"));
            });
            var drill = new Drill(reached.toString(), target == null, seen);
            drill.write(data);
            return drill;
        } finally {
            Folders.delete(pgBackRest.folder().resolve("spool"));
        }
    }

    /** Fails as {@link #from} would if the destination has no backup for this moment. It changes no data. */
    public void requireBackup(Destination destination, @Nullable Instant target) throws IOException {
        choose(destination, PgBackRest.of(destination, server).series(), target);
    }

    private static Series choose(Destination destination, List<Series> all, @Nullable Instant target) {
        return all.stream()
                .filter(it -> !usable(it, target).isEmpty())
                .findFirst()
                .orElseThrow(() -> noBackup(destination, all, target));
    }

    /** Marks the data folder, into which the backup of this time was unpacked by other means, as a drill. */
    public void adopt(Instant made) throws IOException {
        stopArchiving(server.cluster().data());
        new Drill(made.toString(), false, null).write(server.cluster().data());
    }

    /** The backup has the setting by which the old server wrote to the destination. */
    private static void stopArchiving(Path data) throws IOException {
        Files.writeString(
                data.resolve("postgresql.auto.conf"),
                "archive_command = '%s'\narchive_timeout = 0\n".formatted(ArchiveCommand.DISCARD),
                StandardOpenOption.APPEND);
    }

    /** The log leads from an older backup to the same moment, so a damaged backup costs only time. */
    private Backup unpack(PgBackRest pgBackRest, Series series, @Nullable Instant target) throws IOException {
        Path data = Cluster.giveToOwner(server.cluster().data());
        for (Backup backup : soundFirst(pgBackRest, series, usable(series, target))) {
            long free = Files.getFileStore(data).getUsableSpace();
            if (free < backup.bytes() + SPARE_BYTES) {
                throw new LocalException(
                        "DISK_FULL",
                        "the restore needs %s MB, but the disk of Docker's volumes has %s MB free. Enlarge it."
                                .formatted((backup.bytes() + SPARE_BYTES) >> 20, free >> 20));
            }
            out.accept("Restoring the full backup of %s (%s MB), and then the log up to %s …"
                    .formatted(backup.completed(), backup.bytes() >> 20, target == null ? "its end" : target));
            if (backup.isDamaged()) {
                out.accept("That backup has damaged pages, and no sound one leads to this moment. See \"The database"
                        + " is damaged\" in docs/operations/runbooks.md.");
            }
            var arguments = new ArrayList<>(List.of("--target-timeline=current"));
            if (target != null) {
                arguments.addAll(List.of(
                        "--type=time",
                        "--target=" + TARGET.format(target),
                        "--target-exclusive",
                        "--target-action=promote"));
            }
            Outcome outcome = pgBackRest.restore(series.name(), backup, data, arguments);
            if (outcome.succeeded()) {
                return backup;
            }
            out.accept("That backup could not be restored:\n" + outcome.tail());
            children(data).forEach(Folders::delete);
        }
        throw new LocalException(
                "BACKUP_UNREADABLE",
                "no full backup could be restored. Remove the cause above, or restore an earlier time with --to.");
    }

    /** A backup with damaged pages is the last resort, unless a gap in the log separates it from the sound ones. */
    private static List<Backup> soundFirst(PgBackRest pgBackRest, Series series, List<Backup> backups) {
        Backup newest = backups.getFirst();
        List<Backup> sorted =
                backups.stream().sorted(Comparator.comparing(Backup::isDamaged)).toList();
        if (!newest.isDamaged()) {
            return sorted;
        }
        Segment from = Segment.named(sorted.getFirst().firstSegment());
        long end = Segment.named(newest.firstSegment()).number();
        return pgBackRest.firstMissing(series, from, end).number() < end ? backups : sorted;
    }

    private static List<Backup> usable(Series series, @Nullable Instant target) {
        return series.backups().stream()
                // pgBackRest keeps only whole seconds.
                .filter(it -> target == null || !it.completed().plusSeconds(1).isAfter(target))
                .toList();
    }

    private static LocalException noBackup(Destination destination, List<Series> all, @Nullable Instant target) {
        String message = all.stream()
                .flatMap(it -> it.backups().stream())
                .map(it -> it.completed().plusSeconds(1))
                .min(Instant::compareTo)
                .map(first -> "%s is before the oldest backup. Choose a time from %s on.".formatted(target, first))
                .orElse("%s has no backup. Check the folder in SHOP_BACKUP_TO.".formatted(destination));
        return new LocalException("NO_BACKUP", message);
    }

    private static List<Path> children(Path folder) throws IOException {
        try (Stream<Path> inside = Files.list(folder)) {
            return inside.toList();
        }
    }
}
