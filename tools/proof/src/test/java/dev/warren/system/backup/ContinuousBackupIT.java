package dev.warren.system.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.local.Await;
import dev.warren.local.TestTool;
import dev.warren.local.internal.system.Folders;
import dev.warren.system.rig.NeedsNoSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Backs up and restores a real PostgreSQL with the real pgBackRest. A local folder is the destination. */
@NeedsNoSystem
@Tag("slow")
class ContinuousBackupIT {

    private static final Clock NOW = Clock.systemUTC();
    private static final Clock LATER = Clock.offset(NOW, Duration.ofMinutes(5));

    private final List<TestServer> servers = new ArrayList<>();
    private final List<String> printed = new ArrayList<>();
    private Path root;
    private Path repository;
    private Destination destination;
    private TestServer shop;
    private ContinuousBackup backup;

    @BeforeEach
    void start_a_shop() throws IOException {
        TestTool.PGBACKREST.orLeaveOut();
        // PostgreSQL's user must be able to enter it, and a socket's path must be short.
        // In memory, because pgBackRest syncs each of a thousand files.
        Path memory = Path.of("/dev/shm");
        Path parent = memory.toFile().getUsableSpace() > 4L << 30 ? memory : Path.of("/tmp");
        root = Cluster.giveToOwner(Files.createTempDirectory(parent, "warren-backup"));
        repository = Cluster.giveToOwner(Files.createDirectory(root.resolve("repository")));
        destination = destination("the right passphrase");
        shop = emptyServer();
        shop.create();
        Files.writeString(shop.server().folders().production().resolve("settings.conf"), "first");
        backup = new ContinuousBackup(shop.server(), NOW, printed::add);
        backup.enable(destination);
    }

    @AfterEach
    void stop_the_servers() {
        servers.forEach(TestServer::crash);
        if (root != null) {
            Folders.delete(root);
        }
    }

    @Test
    void a_lost_server_comes_back_from_the_destination_which_a_drill_only_reads() throws IOException {
        shop.place("a");
        Instant between = afterAWholeSecond();
        Files.writeString(shop.server().folders().production().resolve("settings.conf"), "changed");
        Files.writeString(shop.server().folders().secrets().resolve("password"), "new");
        backup.watch();
        shop.place("b");
        shop.awaitUnsentFiles(0);
        assertThat(shop.cluster().sql("show archive_timeout")).isEqualTo("30s");
        shop.crash();
        List<String> files = filesAtDestination();

        TestServer latest = restore(destination, null);
        TestServer earlier = restore(destination, between);

        assertThat(latest.orders()).containsExactly("a", "b");
        assertThat(latest.server().folders().production().resolve("settings.conf"))
                .hasContent("changed");
        assertThat(latest.server().folders().secrets().resolve("password")).hasContent("new");
        assertThat(drillOf(latest).moment()).isAfter(between);
        assertThat(earlier.orders()).containsExactly("a");
        assertThat(earlier.server().folders().production().resolve("settings.conf"))
                .hasContent("first");
        assertThatThrownBy(() -> restore(destination("a wrong passphrase"), null))
                .hasMessageStartingWith("WRONG_PASSPHRASE");
        assertThatThrownBy(() -> restore(destination, between.minus(Duration.ofHours(1))))
                .hasMessageContainingAll("NO_BACKUP", "before the oldest backup");
        latest.place("in the drill");
        latest.awaitUnsentFiles(0);
        assertThat(filesAtDestination()).isEqualTo(files);
        drillOf(latest).requireOldShopStopped(latest.server(), destination, LATER);
    }

    @Test
    void only_one_copy_of_a_shop_goes_live_and_its_backups_replace_the_older_ones_in_time() throws IOException {
        PgBackRest ofShop = PgBackRest.of(destination, shop.server().configurations());
        String abandoned = "shop-30000101T000000Z";
        ofShop.run(abandoned, shop.cluster(), "stanza-create");
        backup.enable(destination);
        shop.awaitUnsentFiles(0);
        TestServer copy = restore(destination, null);
        shop.place("after the restore");
        shop.awaitUnsentFiles(0);

        assertThatThrownBy(() -> drillOf(copy).requireOldShopStopped(copy.server(), destination, LATER))
                .hasMessageContainingAll("OLD_SHOP_RUNNING", "restore again");
        ofShop.delete(abandoned, shop.cluster());

        new ContinuousBackup(copy.server(), LATER, printed::add).enable(destination);
        assertThatThrownBy(() -> backup.enable(destination)).hasMessageStartingWith("REPLACED_BY_COPY");
        shop.crash();
        PgBackRest reader = PgBackRest.of(destination, copy.server().configurations());
        assertThat(reader.series()).hasSize(2);

        var nextWeek = new ContinuousBackup(copy.server(), Clock.offset(NOW, Duration.ofDays(8)), printed::add);
        Path full = repository.resolve("backup/" + reader.series().getFirst().name());
        Files.setPosixFilePermissions(full, PosixFilePermissions.fromString("r-x------"));
        assertThatThrownBy(nextWeek::maintain).hasMessageStartingWith("BACKUP_FAILED");
        assertThat(reader.series()).as("the expired series makes room").hasSize(1);
        Files.setPosixFilePermissions(full, PosixFilePermissions.fromString("rwx------"));
        nextWeek.maintain();

        assertThat(printed).anyMatch(it -> it.contains("the last one is a day old"));
        assertThat(reader.series())
                .singleElement()
                .satisfies(it -> assertThat(it.backups()).hasSize(2));

        copy.place("live");
        copy.awaitUnsentFiles(0);
        damageNewestBackup(reader.series().getFirst());
        assertThat(restore(destination, null).orders()).containsExactly("live");
        assertThat(printed).anyMatch(it -> it.contains("That backup could not be restored"));

        TestServer stranger = emptyServer();
        stranger.create();
        var refused = new ContinuousBackup(stranger.server(), NOW, printed::add);
        assertThatThrownBy(() -> refused.enable(destination)).hasMessageStartingWith("DESTINATION_IN_USE");
        refused.maintain();
        assertThat(stranger.logMetric()).as("raises the alert").isEqualTo(Instant.EPOCH);
        assertThat(stranger.cluster().sql("show archive_command")).isEqualTo(ArchiveCommand.DISCARD);
    }

    @Test
    void an_outage_of_the_destination_drops_log_instead_of_filling_the_disk_and_a_full_backup_follows()
            throws IOException {
        afterAWholeSecond();
        shop.place("a");
        shop.place("a2");
        shop.awaitUnsentFiles(0);
        backup.watch();
        Instant reported = shop.logMetric();
        Files.setPosixFilePermissions(repository, PosixFilePermissions.fromString("---------"));
        Stream.of("b", "c", "d", "e", "f", "g").forEach(shop::place);
        shop.awaitUnsentFiles(4);

        assertThatThrownBy(backup::watch).hasMessageStartingWith("DESTINATION_UNREACHABLE");
        backup.enable(destination);
        assertThat(printed.getLast()).contains("The shop starts, but is not backed up");

        Files.setPosixFilePermissions(repository, PosixFilePermissions.fromString("rwx------"));
        // A notice of a new file ends the pause after a failed upload.
        shop.cluster().sql("select pg_current_xact_id()", "select pg_switch_wal()");
        shop.awaitUnsentFiles(0);
        assertThatThrownBy(backup::watch).hasMessageContaining("lacks a part of the data");
        assertThat(shop.logMetric()).isEqualTo(reported);
        assertThatThrownBy(() -> restore(destination, null))
                .hasMessageContainingAll("LOG_INCOMPLETE", "run it with --to ")
                .satisfies(refusal -> {
                    String time = String.valueOf(refusal.getMessage()).replaceFirst("(?s).*--to (\\S+Z).*", "$1");
                    assertThat(restore(destination, Instant.parse(time)).orders())
                            .containsExactly("a");
                });

        backup.maintain();
        backup.watch();

        assertThat(shop.logMetric()).isAfter(reported);
        shop.awaitUnsentFiles(0);
        assertThat(restore(destination, null).orders()).hasSize(8);
    }

    private void damageNewestBackup(Series series) throws IOException {
        String label = series.backups().getFirst().label();
        Path bundle = repository.resolve("backup/%s/%s/bundle/1".formatted(series.name(), label));
        Files.write(bundle, new byte[(int) Files.size(bundle)]);
    }

    private Destination destination(String passphrase) {
        Map<String, String> options = Map.of(
                "repo1-path",
                repository.toString(),
                "repo1-cipher-pass",
                passphrase,
                "repo1-retention-full",
                "7",
                "archive-push-queue-max",
                "64MiB");
        return new Destination(repository.toString(), options, Map.of());
    }

    private TestServer emptyServer() throws IOException {
        servers.add(TestServer.emptyIn(root.resolve("server-" + servers.size())));
        return servers.getLast();
    }

    private TestServer restore(Destination from, @Nullable Instant target) throws IOException {
        TestServer server = emptyServer();
        new Restore(server.server(), NOW, printed::add).from(from, target);
        server.start();
        return server;
    }

    private static Drill drillOf(TestServer server) {
        return Drill.in(server.cluster().data()).orElseThrow();
    }

    /** A backup's time has whole seconds, and a restore can begin only at the second after it. */
    private static Instant afterAWholeSecond() {
        Instant then = NOW.instant().plusSeconds(1);
        Await.until(Await.LIMIT, () -> NOW.instant().isAfter(then));
        return then;
    }

    private List<String> filesAtDestination() throws IOException {
        try (Stream<Path> files = Files.walk(repository)) {
            return files.map(it -> it + " " + it.toFile().lastModified())
                    .sorted()
                    .toList();
        }
    }
}
