package dev.warren.system.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.fixtures.TestTool;
import dev.warren.local.Await;
import dev.warren.local.internal.system.Folders;
import dev.warren.system.backup.Series.Backup;
import dev.warren.system.backup.SftpServer.Fault;
import dev.warren.system.rig.NeedsNoSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Backs up and restores production's version of PostgreSQL with the real pgBackRest, over SFTP. */
@NeedsNoSystem
@Tag("slow")
class ContinuousBackupIT {

    private static final Clock NOW = Clock.systemUTC();
    private static final Clock LATER = Clock.offset(NOW, Duration.ofMinutes(5));

    /** In seconds. Each hang costs this time, and a loaded machine must make some progress within it. */
    private static final int SHORT_LIMIT = 3;

    private final List<TestServer> servers = new ArrayList<>();
    private final List<String> printed = new ArrayList<>();
    private Path root;
    private Path repository;
    private SftpServer sftp;
    private Destination destination;
    private TestServer shop;
    private ContinuousBackup backup;

    @BeforeEach
    void start_the_destination() throws IOException {
        Path programs = TestTool.PGBACKREST.orLeaveOut().getParent();
        // PostgreSQL's user must be able to enter it, and a socket's path must be short.
        // In memory, because pgBackRest syncs each of a thousand files.
        Path memory = Path.of("/dev/shm");
        Path parent = memory.toFile().getUsableSpace() > 4L << 30 ? memory : Path.of("/tmp");
        root = Cluster.giveToOwner(Files.createTempDirectory(parent, "warren-backup"));
        repository = Cluster.giveToOwner(Files.createDirectory(root.resolve("repository")));
        sftp = SftpServer.start(programs, root.resolve("sftp"));
        destination = destination("the right passphrase");
    }

    private void startShop(boolean hasChecksums) throws IOException {
        shop = emptyServer();
        shop.create(hasChecksums);
        Files.writeString(shop.server().folders().production().resolve("settings.conf"), "first");
        backup = new ContinuousBackup(shop.server(), NOW, printed::add);
        backup.enable(destination);
    }

    @AfterEach
    void stop_the_servers() {
        servers.forEach(TestServer::crash);
        if (sftp != null) {
            sftp.close();
        }
        if (root != null) {
            Folders.delete(root);
        }
    }

    @Test
    void a_lost_server_comes_back_from_the_destination_which_a_drill_only_reads() throws IOException {
        startShop(true);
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

        TestServer latest = emptyServer();
        Consumer<String> hangsAtEachStep = line -> {
            if (line.startsWith("Restoring") || line.startsWith("Replaying")) {
                sftp.begin(Fault.HANGS_ONCE);
            }
        };
        new Restore(latest.withLimit(SHORT_LIMIT), NOW, hangsAtEachStep).from(destination, null);
        assertThat(sftp.has(Fault.HANGS_ONCE)).isFalse();
        latest.start();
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
        startShop(true);
        PgBackRest ofShop = PgBackRest.of(destination, shop.server());
        String abandoned = "shop-30000101T000000Z";
        ofShop.run(abandoned, shop.cluster(), "stanza-create");
        Fence.raise(shop.cluster());
        backup.enable(destination);
        assertThat(shop.asService("select").succeeded())
                .as("a start without a successor lets the services in")
                .isTrue();
        shop.awaitUnsentFiles(0);
        TestServer copy = restore(destination, null);
        shop.place("after the restore");
        shop.awaitUnsentFiles(0);

        assertThatThrownBy(() -> drillOf(copy).requireOldShopStopped(copy.server(), destination, LATER))
                .hasMessageContainingAll("OLD_SHOP_RUNNING", "restore again");
        ofShop.delete(abandoned, shop.cluster());

        new ContinuousBackup(copy.server(), LATER, printed::add).enable(destination);
        locks_out_the_services_of_the_replaced_shop_until_the_operator_chooses_it();
        shop.crash();
        PgBackRest reader = PgBackRest.of(destination, copy.server());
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
        stranger.create(true);
        var refused = new ContinuousBackup(stranger.server(), NOW, printed::add);
        assertThatThrownBy(() -> refused.enable(destination)).hasMessageStartingWith("DESTINATION_IN_USE");
        refused.maintain();
        assertThat(stranger.metric("backup_log")).as("raises the alert").isEqualTo(Instant.EPOCH);
        assertThat(stranger.cluster().sql("show archive_command")).isEqualTo(ArchiveCommand.DISCARD);
    }

    private void locks_out_the_services_of_the_replaced_shop_until_the_operator_chooses_it() throws IOException {
        var session = new FutureTask<>(() -> shop.asService("select pg_sleep(600)"));
        Thread.ofVirtual().start(session);
        String connected = "select count(*) from pg_stat_activity where usename = 'service'";
        assertThat(Await.until(Await.LIMIT, () -> shop.cluster().sql(connected).equals("1")))
                .isTrue();

        assertThatThrownBy(backup::watch).hasMessageStartingWith("REPLACED_BY_COPY");

        assertThat(session).succeedsWithin(Await.LIMIT).matches(it -> !it.succeeded());
        assertThatThrownBy(backup::maintain).hasMessageStartingWith("REPLACED_BY_COPY");
        assertThatThrownBy(() -> backup.enable(destination)).hasMessageStartingWith("REPLACED_BY_COPY");
        assertThat(shop.asService("select").tail()).contains("too many connections for database");
        assertThat(shop.orders()).as("the operator can read the data").containsExactly("after the restore");

        backup.disable();
        assertThat(printed.getLast()).contains("earlier destination no longer expire");
        assertThat(shop.asService("select").succeeded()).isTrue();
    }

    @Test
    void an_older_shop_gets_the_watchdog_and_checksums_and_keeps_its_sound_backup_when_a_page_is_damaged()
            throws IOException {
        // Retention by count, because pgBackRest's clock cannot be advanced. Any new backup could displace the last.
        destination = destination(
                "the right passphrase", Map.of("repo1-retention-full-type", "count", "repo1-retention-full", "1"));
        startShop(false);
        String current = shop.cluster().sql("show archive_command");
        String released = "pgbackrest --config=%s/%s/pgbackrest.conf --stanza=%s --pg1-path=%s archive-push %%p"
                .formatted(
                        shop.server().configurations(),
                        destination.id(),
                        series().name(),
                        shop.cluster().data());
        shop.cluster().sqlIn("orders", "create table prices as select 'book' as article");
        shop.cluster().sql("alter system set archive_command = '%s'".formatted(released));
        var checksums = new DataChecksums(shop.server());
        assertThatThrownBy(checksums::enable).hasMessageContainingAll("CHECKSUMS_FAILED", "must be shut down");
        assertThat(checksums.areEnabled()).isFalse();
        Backup sound = series().backups().getFirst();

        shop.stop();
        checksums.enable();
        checksums.enable();
        shop.start();
        assertThat(shop.cluster().sql("show data_checksums", "show archive_command"))
                .isEqualTo("on\n" + released);
        backup.enable(destination);
        assertThat(shop.cluster().sql("show archive_command")).isEqualTo(current);

        String file = shop.cluster().sqlIn("orders", "select pg_relation_filepath('prices')");
        Path page = shop.cluster().data().resolve(file);
        Files.writeString(page, Files.readString(page, ISO_8859_1).replace("book", "boot"), ISO_8859_1);
        var nextWeek = new ContinuousBackup(shop.server(), Clock.offset(NOW, Duration.ofDays(8)), printed::add);
        nextWeek.maintain();
        shop.place("after the damage");

        assertThat(printed.getLast()).contains("DATABASE_DAMAGED", file);
        assertThat(shop.metric("backup_damage")).isAfter(sound.completed());
        assertThat(shop.metric("backup")).isEqualTo(sound.completed());
        printed.clear();
        backup.maintain();
        assertThat(printed).as("the next attempt waits for an hour").isEmpty();
        assertThat(series().backups()).hasSize(2).endsWith(sound);
        shop.awaitUnsentFiles(0);
        TestServer repaired = restore(destination, null);
        assertThat(repaired.cluster().sqlIn("orders", "table prices")).isEqualTo("book");
        assertThat(repaired.orders()).containsExactly("after the damage");

        deleteLog(Segment.named(sound.firstSegment()).next());
        assertThat(restore(destination, null).orders()).containsExactly("after the damage");
        assertThat(printed).anyMatch(it -> it.contains("no sound one leads to this moment"));

        shop.cluster().sqlIn("orders", "truncate prices");
        nextWeek.maintain();
        assertThat(shop.metric("backup_damage")).isEqualTo(Instant.EPOCH);
        assertThat(series().backups()).singleElement().matches(it -> it.isVerified() && !it.equals(sound));

        keeps_its_destination_if_the_first_backup_to_another_fails();
    }

    private void keeps_its_destination_if_the_first_backup_to_another_fails() throws IOException {
        Path elsewhere = Cluster.giveToOwner(Files.createDirectory(root.resolve("elsewhere")));
        var other = destination("another", Map.of("repo1-path", elsewhere.toString(), "repo1-retention-full", "7"));
        Path unreadable = Files.createDirectory(
                shop.cluster().data().resolve("unreadable"), PosixFilePermissions.asFileAttribute(Set.of()));

        assertThatThrownBy(() -> backup.enable(other)).hasMessageContaining("pgbackrest backup failed");

        PgBackRest inEffect = ArchiveCommand.of(shop.server()).orElseThrow().pgBackRest();
        assertThat(inEffect.series().getFirst().backups()).isEqualTo(series().backups());

        var hasBackup = destination("the right passphrase");
        var nextWeek = new ContinuousBackup(shop.server(), Clock.offset(NOW, Duration.ofDays(8)), printed::add);
        assertThatThrownBy(() -> nextWeek.enable(hasBackup)).hasMessageContaining("pgbackrest backup failed");

        Files.delete(unreadable);
        assertThat(ArchiveCommand.of(shop.server()).orElseThrow().pgBackRest())
                .as("a destination with a backup must get the log")
                .isEqualTo(PgBackRest.of(hasBackup, shop.server()));
    }

    @Test
    void a_destination_that_hangs_does_not_fill_the_disk_and_gets_a_full_backup_when_it_answers_again()
            throws IOException {
        startShop(true);
        afterAWholeSecond();
        shop.place("a");
        shop.place("a2");
        shop.awaitUnsentFiles(0);
        backup.watch();
        Instant reported = shop.metric("backup_log");
        Server watchful = shop.withLimit(SHORT_LIMIT);
        ArchiveCommand.of(watchful).orElseThrow().apply(shop.cluster());
        sftp.begin(Fault.HANGS);
        shop.place("b");

        new ContinuousBackup(watchful, NOW, printed::add).enable(destination);
        assertThat(printed.getLast()).contains("The shop starts, but is not backed up", "no progress");
        Stream.of("c", "d", "e", "f", "g").forEach(shop::place);
        shop.awaitUnsentFiles(4);

        sftp.end(Fault.HANGS);
        // A notice of a new file ends the pause after a failed upload.
        shop.cluster().sql("select pg_current_xact_id()", "select pg_switch_wal()");
        shop.awaitUnsentFiles(0);
        assertThatThrownBy(backup::watch).hasMessageContaining("lacks a part of the data");
        assertThat(shop.metric("backup_log")).isEqualTo(reported);
        assertThatThrownBy(() -> restore(destination, null))
                .hasMessageContainingAll("LOG_INCOMPLETE", "run it with --to ")
                .satisfies(refusal -> {
                    String time = String.valueOf(refusal.getMessage()).replaceFirst("(?s).*--to (\\S+Z).*", "$1");
                    assertThat(restore(destination, Instant.parse(time)).orders())
                            .containsExactly("a");
                });

        backup.maintain();
        backup.watch();

        assertThat(shop.metric("backup_log")).isAfter(reported);
        shop.awaitUnsentFiles(0);
        assertThat(restore(destination, null).orders()).hasSize(8);

        Series series = series();
        String newest = "--set=" + series.backups().getFirst().label();
        PgBackRest.of(destination, shop.server()).run(series.name(), "annotate", newest, "--annotation=verified=");
        assertThat(series().backups().getFirst().isVerified()).isFalse();
        backup.maintain();
        assertThat(series().backups())
                .as("an interrupted verification is repeated, without a new backup")
                .isEqualTo(series.backups());

        // A verification writes no file, so only its traffic shows its progress.
        sftp.begin(Fault.SLOW);
        PgBackRest.of(destination, watchful).run(series.name(), "verify", newest);
    }

    private Series series() throws IOException {
        return PgBackRest.of(destination, shop.server()).series().getFirst();
    }

    private void deleteLog(Segment segment) throws IOException {
        try (Stream<Path> files = Files.list(repository.resolve(series().archive() + "/" + segment.folder()))) {
            files.filter(it -> it.getFileName().toString().startsWith(segment.name()))
                    .forEach(Folders::delete);
        }
    }

    private void damageNewestBackup(Series series) throws IOException {
        String label = series.backups().getFirst().label();
        Path bundle = repository.resolve("backup/%s/%s/bundle/1".formatted(series.name(), label));
        Files.write(bundle, new byte[(int) Files.size(bundle)]);
    }

    private Destination destination(String passphrase) throws IOException {
        return destination(passphrase, Map.of("repo1-retention-full", "7"));
    }

    private Destination destination(String passphrase, Map<String, String> retention) throws IOException {
        var options = new HashMap<>(retention);
        options.putIfAbsent("repo1-path", repository.toString());
        options.put("repo1-cipher-pass", passphrase);
        options.put("archive-push-queue-max", "64MiB");
        return sftp.destination(options);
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
