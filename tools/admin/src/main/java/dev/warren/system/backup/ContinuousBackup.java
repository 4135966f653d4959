package dev.warren.system.backup;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Folders;
import dev.warren.system.backup.Series.Backup;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps a running database backed up. {@link #maintain} and {@link #watch} may run at the same time, each in one thread. */
public final class ContinuousBackup {

    private static final Duration FULL_BACKUP_INTERVAL = Duration.ofDays(1);
    private static final Duration INTERVAL_WHILE_DAMAGED = Duration.ofHours(1);
    private static final DateTimeFormatter SERIES_NAME = DateTimeFormatter.ofPattern(
                    "'shop-'uuuuMMdd'T'HHmmss'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final String FULL_METRIC = "backup";
    private static final String LOG_METRIC = "backup_log";
    private static final String DAMAGE_METRIC = "backup_damage";
    private static final String LEFT_BEHIND =
            "If you have changed SHOP_BACKUP_TO, the backups at the earlier destination"
                    + " no longer expire, and they keep erased users. Delete them when you no longer need them.";

    private final Server server;
    private final Cluster cluster;
    private final Clock clock;
    private final Consumer<String> out;
    private volatile @Nullable LogWatch log;

    public ContinuousBackup(Server server, Clock clock, Consumer<String> out) {
        this.server = server;
        this.cluster = server.cluster();
        this.clock = clock;
        this.out = out;
    }

    /** Stops backing up. The backups at the earlier destination stay. */
    public void disable() throws IOException {
        boolean hadDestination = ArchiveCommand.of(server).isPresent();
        ArchiveCommand.discardLog(cluster);
        if (hadDestination) {
            out.accept(LEFT_BEHIND);
        }
        try (FileChannel _ = server.lock()) {
            // The operator has chosen to have no destination, so a backup is never late.
            report(FULL_METRIC, "+Inf");
            report(LOG_METRIC, "+Inf");
            report(DAMAGE_METRIC, "0");
            Fence.lift(cluster);
        }
    }

    /**
     * Backs up to this destination from now on, and returns when it has a verified full backup. An outage of the
     * destination that is already in effect is only reported, because it must not keep the shop from starting. So are
     * damaged pages.
     *
     * @throws LocalException if the destination cannot be used; the earlier one then stays in effect, unless
     *     the new one has or may have a backup
     */
    public void enable(Destination destination) throws IOException {
        Optional<ArchiveCommand> before = ArchiveCommand.of(server);
        if (before.isEmpty()) {
            ArchiveCommand.discardLog(cluster);
            // Raises the alert if this destination is refused and the shop runs nevertheless.
            report(LOG_METRIC, "0");
        }
        PgBackRest pgBackRest = PgBackRest.of(destination, server);
        // Replaces the command of an earlier release, even during an outage.
        before.ifPresent(it -> it.apply(cluster));
        boolean isInEffect =
                before.filter(it -> it.pgBackRest().equals(pgBackRest)).isPresent();
        List<Series> all;
        try {
            all = pgBackRest.series();
        } catch (LocalException e) {
            if (!isInEffect || !e.code().equals(PgBackRest.UNREACHABLE)) {
                throw e;
            }
            out.accept("The shop starts, but is not backed up until this is fixed. " + e.getMessage());
            return;
        }
        var command = new ArchiveCommand(
                pgBackRest, before.map(ArchiveCommand::series).orElseGet(() -> SERIES_NAME.format(clock.instant())));
        requireOwn(all, command);
        server.folders().save(cluster);
        if (!isInEffect || own(all, command).flatMap(Series::newestVerified).isEmpty()) {
            begin(command, before);
        }
        if (before.isPresent() && !isInEffect) {
            out.accept(LEFT_BEHIND);
        }
        Fence.lift(cluster);
    }

    private void begin(ArchiveCommand command, Optional<ArchiveCommand> before) throws IOException {
        try (FileChannel _ = server.lock()) {
            command.pgBackRest().run(command.series(), cluster, "stanza-create");
            command.apply(cluster);
            try {
                // The daily backup may have changed the destination while this waited for the lock.
                makeRoom(command.pgBackRest().series(), command);
                maintain(command);
            } catch (LocalException e) {
                // A restore would accept a backup at the new destination, so the log must then keep going there.
                if (own(command.pgBackRest().series(), command).stream()
                        .allMatch(it -> it.backups().isEmpty())) {
                    before.ifPresent(it -> it.apply(cluster));
                }
                throw e;
            }
            deleteOtherConfigurations(command.pgBackRest());
        }
        // There is no log to watch if the only backup has damaged pages.
        if (log != null) {
            watch();
        }
    }

    /**
     * Makes a full backup if the last is a day old or the log since then has a gap, and deletes what has expired.
     *
     * @throws LocalException {@code REPLACED_BY_COPY}, after it has locked the services out of their databases
     */
    public void maintain() throws IOException {
        try (FileChannel _ = server.lock()) {
            Optional<ArchiveCommand> command = ArchiveCommand.of(server);
            if (command.isPresent()) {
                maintain(command.get());
            } else {
                log = null;
            }
        }
    }

    private void maintain(ArchiveCommand command) throws IOException {
        PgBackRest pgBackRest = command.pgBackRest();
        List<Series> all = finishVerification(command);
        Optional<String> reason = reasonForFullBackup(all, command);
        if (reason.isPresent()) {
            out.accept("Making a full backup, because %s …".formatted(reason.get()));
            makeRoom(all, command);
            pgBackRest.run(command.series(), cluster, "stanza-create");
            Optional<String> damage = pgBackRest.backUp(command.series(), cluster);
            // A restore to a stated time needs a commit after that time.
            cluster.sql("select pg_current_xact_id()", "select pg_switch_wal()");
            all = pgBackRest.series();
            follow(all, command);
            out.accept(damage.map(it -> "DATABASE_DAMAGED: the full backup has found damaged pages, so no sound backup"
                            + " expires. See \"The database is damaged\" in docs/operations/runbooks.md.\n" + it)
                    .orElse("The full backup is complete and verified."));
            makeRoom(all, command);
        } else {
            deleteExpiredSeries(all, pgBackRest);
        }
    }

    /** Nothing expires while the newest backup is unverified. Returns the series at the destination. */
    private List<Series> finishVerification(ArchiveCommand command) {
        List<Series> all = command.pgBackRest().series();
        requireOwn(all, command);
        Optional<Backup> interrupted = own(all, command)
                .flatMap(it -> it.backups().stream().findFirst())
                .filter(it -> !it.isVerified() && !it.isDamaged());
        if (interrupted.isEmpty()) {
            return all;
        }
        try {
            command.pgBackRest().verify(command.series(), interrupted.get()).ifPresent(out);
        } catch (LocalException e) {
            // A new backup must still be attempted.
            out.accept(e.getMessage());
        }
        return command.pgBackRest().series();
    }

    /** Deletes what has expired. It also runs before a new backup, which a full destination would refuse. */
    private void makeRoom(List<Series> all, ArchiveCommand command) throws IOException {
        PgBackRest pgBackRest = command.pgBackRest();
        deleteExpiredSeries(all, pgBackRest);
        Series series = own(all, command).filter(it -> !it.backups().isEmpty()).orElse(null);
        if (series == null) {
            return;
        }
        series.superseded().forEach(it -> pgBackRest.discard(series.name(), it));
        // pgBackRest's retention counts every backup, so an unverified one could displace the last sound one.
        if (series.backups().getFirst().isVerified()) {
            pgBackRest.expire(series.name());
        }
    }

    private Optional<String> reasonForFullBackup(List<Series> all, ArchiveCommand command) throws IOException {
        Optional<Backup> newest = follow(all, command);
        LogWatch watched = log;
        Optional<Backup> damaged = own(all, command).flatMap(Series::damage);
        if (damaged.isPresent()) {
            return damaged.filter(
                            it -> it.completed().plus(INTERVAL_WHILE_DAMAGED).isBefore(clock.instant()))
                    .map(_ -> "the last one has found damaged pages");
        } else if (newest.isEmpty() || watched == null) {
            return Optional.of("the destination has none of this shop as it is now");
        } else if (newest.get().completed().plus(FULL_BACKUP_INTERVAL).isBefore(clock.instant())) {
            return Optional.of("the last one is a day old");
        }
        return watched.sentUntil(cluster).isEmpty()
                ? Optional.of("a part of the log has not reached the destination")
                : Optional.empty();
    }

    /** Watches the log from the newest verified backup on, and returns that backup. */
    private Optional<Backup> follow(List<Series> all, ArchiveCommand command) throws IOException {
        requireOwn(all, command);
        Optional<Series> series = own(all, command);
        Instant damage = series.flatMap(Series::damage).map(Backup::completed).orElse(Instant.EPOCH);
        report(DAMAGE_METRIC, String.valueOf(damage.getEpochSecond()));
        Optional<Backup> newest = series.flatMap(Series::newestVerified);
        LogWatch watched = log;
        if (newest.isEmpty()) {
            log = null;
            report(LOG_METRIC, "0");
        } else {
            if (watched == null || !watched.follows(command, newest.get())) {
                log = new LogWatch(command, series.orElseThrow(), newest.get());
            }
            report(FULL_METRIC, String.valueOf(newest.get().completed().getEpochSecond()));
        }
        return newest;
    }

    /**
     * Saves the changed settings, and reports to Prometheus up to when the destination has everything.
     *
     * @throws LocalException {@code REPLACED_BY_COPY}, as {@link #maintain} does
     */
    public void watch() throws IOException {
        Optional<ArchiveCommand> command = ArchiveCommand.of(server);
        if (command.isEmpty()) {
            return;
        }
        server.folders().save(cluster);
        // Even an idle shop then sends log, by which a restored copy knows that this one still runs.
        cluster.sql("select pg_current_xact_id()");
        // A restored copy may have gone live while this server was cut off or suspended.
        follow(command.get().pgBackRest().series(), command.get());
        Instant sent = Optional.ofNullable(log)
                .flatMap(it -> it.sentUntil(cluster))
                .orElseThrow(() -> new LocalException(
                        "BACKUP_FAILED", "the destination lacks a part of the data. A full backup will follow."));
        report(LOG_METRIC, String.valueOf(sent.getEpochSecond()));
    }

    private void requireOwn(List<Series> all, ArchiveCommand command) {
        String systemId = cluster.sql("select system_identifier from pg_control_system()");
        if (all.stream().anyMatch(it -> !it.systemId().equals(systemId))) {
            throw new LocalException(
                    "DESTINATION_IN_USE",
                    "the destination has the backups of another database. To bring that shop back, run"
                            + " deploy/production/shop restore. For a new shop, choose another folder in SHOP_BACKUP_TO.");
        }
        Optional<Series> successor = all.stream()
                .filter(it -> it.name().compareTo(command.series()) > 0
                        && !it.backups().isEmpty())
                .findFirst();
        if (successor.isPresent()) {
            log = null;
            // A destination that is only being tried can have a copy that the operator has already given up.
            if (ArchiveCommand.of(server).filter(command::equals).isPresent()) {
                Fence.raise(cluster);
            }
            throw new LocalException(
                    "REPLACED_BY_COPY",
                    ("a restored copy of this shop has gone live (%s), and two copies would both charge and notify"
                                    + " customers. Remove this one with deploy/production/shop compose down. To use"
                                    + " this one instead, stop the copy, choose another folder in SHOP_BACKUP_TO, and"
                                    + " run deploy/production/shop up.")
                            .formatted(successor.get().name()));
        }
    }

    /** pgBackRest expires backups only within a series. An older series goes once this one covers the whole retention. */
    private void deleteExpiredSeries(List<Series> all, PgBackRest pgBackRest) throws IOException {
        Instant expiry = clock.instant().minus(pgBackRest.retention());
        boolean isCovered = false;
        for (Series series : all) {
            if (isCovered) {
                pgBackRest.delete(series.name(), cluster);
            }
            isCovered |= series.backups().stream()
                    .anyMatch(it -> it.isVerified() && it.completed().isBefore(expiry));
        }
    }

    private static Optional<Series> own(List<Series> all, ArchiveCommand command) {
        return all.stream().filter(it -> it.name().equals(command.series())).findFirst();
    }

    private void deleteOtherConfigurations(PgBackRest inEffect) throws IOException {
        try (Stream<Path> folders = Files.list(server.configurations())) {
            folders.filter(it -> Files.exists(it.resolve(PgBackRest.CONFIGURATION)) && !it.equals(inEffect.folder()))
                    .forEach(Folders::delete);
        }
    }

    private void report(String metric, String value) throws IOException {
        Path draft = Files.createTempFile(server.metrics(), metric, ".new");
        Files.writeString(draft, "warren_%s_timestamp_seconds %s\n".formatted(metric, value));
        Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-r--r--"));
        Files.move(draft, draft.resolveSibling(metric + ".prom"), StandardCopyOption.ATOMIC_MOVE);
    }
}
