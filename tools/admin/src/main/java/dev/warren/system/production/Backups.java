package dev.warren.system.production;

import dev.warren.local.errors.LocalException;
import dev.warren.local.management.ManagementApi;
import dev.warren.orders.upgrade.UpgradeCheck;
import dev.warren.system.backup.Cluster;
import dev.warren.system.backup.ContinuousBackup;
import dev.warren.system.backup.DataChecksums;
import dev.warren.system.backup.Destination;
import dev.warren.system.backup.Drill;
import dev.warren.system.backup.Restore;
import dev.warren.system.backup.SavedFolders;
import dev.warren.system.backup.Server;
import dev.warren.system.backup.Watchdog;
import dev.warren.system.topology.SavedListeners;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The main class of the container {@code backup}. Only {@code deploy/production/shop} chooses its arguments. */
public final class Backups {

    private static final Path PRODUCTION = Path.of("/production");
    private static final Path SECRETS = Path.of("/secrets");
    private static final Cluster CLUSTER = new Cluster(
            Path.of("/usr/lib/postgresql/17/bin"), Path.of("/var/lib/postgresql/data"), Path.of("/var/run/postgresql"));
    private static final Watchdog WATCHDOG = new Watchdog("pgbackrest", Duration.ofMinutes(3));
    private static final Clock CLOCK = Clock.systemUTC();

    private Backups() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        try {
            switch (arguments[0]) {
                case "serve" -> serve();
                case "start" -> start();
                case "find" -> restorer(PRODUCTION).requireBackup(source(), target(arguments));
                case "restore" -> restore(target(arguments));
                case "adopt" -> adopt(Instant.parse(arguments[1]));
                case "moment" -> System.out.println(drill().moment());
                case "approve" -> approve();
                case "go-live" -> goLive();
                case "enable-checksums" -> new DataChecksums(server(PRODUCTION)).enable();
                default -> throw new IllegalArgumentException("Unknown step " + arguments[0]);
            }
        } catch (LocalException refused) {
            print(refused.getMessage());
            System.exit(1);
        }
    }

    /** Returns at once. The threads run until the container stops. */
    private static void serve() throws IOException {
        refuseInDrill();
        Server server = server(PRODUCTION);
        // "compose up" can start a new release's container without the step "start".
        Watchdog.install(server.configurations());
        var backup = new ContinuousBackup(server, CLOCK, Backups::print);
        ScheduledExecutorService threads = Executors.newScheduledThreadPool(3);
        repeat(
                threads,
                Duration.ofSeconds(15),
                () -> SavedListeners.save(broker(), SECRETS.resolve(SavedListeners.FILE)));
        repeat(threads, Duration.ofSeconds(15), backup::watch);
        repeat(threads, Duration.ofMinutes(3), backup::maintain);
    }

    private static ManagementApi broker() {
        String password = new Passwords(SECRETS).get("setup/WARREN_AMQP_ADMIN_PASSWORD");
        return new ManagementApi(URI.create("http://rabbitmq:15672"), "topology", password);
    }

    private interface Task {
        void run() throws IOException;
    }

    /** A failure is retried at the next turn. If it lasts, the metrics grow old and raise an alert. */
    @SuppressWarnings("FutureReturnValueIgnored")
    private static void repeat(ScheduledExecutorService threads, Duration pause, Task task) {
        Runnable turn = () -> {
            try {
                task.run();
            } catch (IOException | RuntimeException e) {
                print(CLOCK.instant() + " " + (e instanceof LocalException ? e.getMessage() : e));
            }
        };
        threads.scheduleWithFixedDelay(turn, 0, pause.toSeconds(), TimeUnit.SECONDS);
    }

    private static void start() throws IOException {
        refuseInDrill();
        applySettings();
    }

    private static void goLive() throws IOException {
        applySettings();
        Drill.end(CLUSTER.data());
        print(destination()
                .map(it -> "The shop is backed up to %s.".formatted(it.address()))
                .orElse("The shop is not backed up, because SHOP_BACKUP_TO is none."));
    }

    private static void applySettings() throws IOException {
        var backup = new ContinuousBackup(server(PRODUCTION), CLOCK, Backups::print);
        Optional<Destination> destination = destination();
        if (destination.isPresent()) {
            backup.enable(destination.get());
        } else {
            backup.disable();
        }
        if (!new DataChecksums(server(PRODUCTION)).areEnabled()) {
            print("The database has no checksums, so a page that the disk damages goes unnoticed, also in the backups."
                    + " Run deploy/production/shop enable-checksums when the shop can stop for some minutes.");
        }
    }

    private static void refuseInDrill() {
        Drill.in(CLUSTER.data()).ifPresent(drill -> {
            throw new LocalException(
                    "NOT_LIVE",
                    "this is the restored data of %s. To make it the live shop, run deploy/production/shop go-live."
                            .formatted(drill.moment()));
        });
    }

    private static Drill drill() {
        return Drill.in(CLUSTER.data())
                .orElseThrow(() -> new LocalException(
                        "ALREADY_LIVE",
                        "the database is not that of a restore. Delete production/generated/restore-is-a-drill, and run"
                                + " deploy/production/shop up."));
    }

    /** Prints the restored moment if the drill may go live. */
    private static void approve() throws IOException {
        Drill drill = drill();
        Instant moment = drill.moment();
        Optional<Destination> destination = destination();
        if (destination.isPresent()) {
            print("Checking that the old shop has stopped, which can take a minute …");
            drill.requireOldShopStopped(server(PRODUCTION), destination.get(), CLOCK);
        }
        System.out.println(moment);
    }

    private static void restore(@Nullable Instant target) throws IOException, InterruptedException {
        Path unpacked = Files.createTempDirectory("warren-");
        Drill drill = restorer(unpacked.resolve("production")).from(source(), target);
        handOver(unpacked, drill.moment());
    }

    /** For a backup in a folder. Standard input has its archive of the folder {@code production}. */
    private static void adopt(Instant made) throws IOException, InterruptedException {
        Path unpacked = Files.createTempDirectory("warren-");
        tar("-xzpf", unpacked);
        restorer(PRODUCTION).adopt(made);
        handOver(unpacked, made);
    }

    /** Writes the restored folder {@code production} to standard output, so that the operator owns its files. */
    private static void handOver(Path unpacked, Instant moment) throws IOException, InterruptedException {
        if (Files.exists(PRODUCTION.resolve("settings.conf"))) {
            keepNewerSettings(unpacked.resolve("production/settings.conf"), settings());
        }
        print("The data of %s is in place.".formatted(moment));
        tar("-czf", unpacked);
    }

    /** The destination may have moved since the restored moment, and an older backup lacks what an upgrade asks for. */
    static void keepNewerSettings(Path restored, SettingsFile given) throws IOException {
        for (String name : List.of(UpgradeCheck.BACKEND_ONLY, UpgradeCheck.CHARGES_HAVE_RATES)) {
            SettingsFile.override(name, restored, given);
            SettingsFile.override("order-service." + name, restored, given);
        }
        SettingsFile.override(BackupSettings.PREFIX, restored, given);
    }

    private static void tar(String operation, Path parent) throws IOException, InterruptedException {
        Process tar = new ProcessBuilder("tar", operation, "-", "-C", parent.toString(), "production")
                .inheritIO()
                .start();
        if (tar.waitFor() != 0) {
            throw new LocalException(
                    "BACKUP_UNREADABLE", "the folder production was not restored. The cause is above.");
        }
    }

    private static Restore restorer(Path production) {
        return new Restore(server(production), CLOCK, Backups::print);
    }

    private static Destination source() {
        return destination()
                .orElseThrow(() -> new LocalException(
                        "NO_BACKUP", "SHOP_BACKUP_TO is none. Set the destination, or name the folder of a backup."));
    }

    private static @Nullable Instant target(String[] arguments) {
        return arguments.length > 1 ? time(arguments[1], CLOCK.instant()) : null;
    }

    static Instant time(String text, Instant now) {
        Instant time;
        try {
            time = OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeParseException e) {
            throw new LocalException(
                    "BAD_OPTION",
                    "--to must be a time with its zone, such as 2027-01-05T14:30:00Z or 2027-01-05T15:30+01:00, but was '%s'."
                            .formatted(text),
                    e);
        }
        if (time.isAfter(now)) {
            throw new LocalException(
                    "BAD_OPTION",
                    "--to is %s, which is in the future. For the latest moment, leave --to out.".formatted(time));
        }
        return time;
    }

    private static Optional<Destination> destination() {
        return new BackupSettings(settings()).destination();
    }

    private static SettingsFile settings() {
        return SettingsFile.read(PRODUCTION.resolve("settings.conf"));
    }

    private static Server server(Path production) {
        return new Server(
                CLUSTER,
                new SavedFolders(production, SECRETS),
                Path.of("/var/lib/warren-backup"),
                Path.of("/metrics"),
                WATCHDOG);
    }

    private static void print(@Nullable String line) {
        System.err.println(line);
    }
}
