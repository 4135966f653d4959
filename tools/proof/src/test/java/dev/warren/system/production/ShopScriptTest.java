package dev.warren.system.production;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.Command;
import dev.warren.local.Command.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code deploy/production/shop} in a copy, with a fake {@code docker} that records its calls and fails one. */
class ShopScriptTest {

    private static final String DOCKER = """
            #!/bin/sh
            echo "$*" >>"$(dirname "$0")/calls"
            case "$*" in
              *"$FAILING"*) exit 1 ;;
              "volume inspect"*) test -e "$(dirname "$0")/volumes" ;;
              *"select id from orders"*) echo order-1 ;;
              *) echo data ;;
            esac
            """;

    private static final String START = "compose up -d --wait --remove-orphans\n";

    @TempDir
    private Path folder;

    private Path checkout;

    @BeforeEach
    void start_a_shop() throws IOException {
        checkout = folder.resolve("my shop");
        Files.createDirectories(checkout.resolve("examples"));
        assertThat(Command.of("cp", "-R", "../../deploy", checkout.toString())
                        .run()
                        .succeeded())
                .isTrue();
        Files.writeString(folder.resolve("docker"), DOCKER).toFile().setExecutable(true);
        assertThat(shop("nothing", "up").tail()).contains("SETTINGS_INVALID", "SHOP_DOMAIN");
        assertThat(shop("nothing", "up").tail()).endsWith("The shop is running.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--no-deps configure", "SERVICE=user-service"})
    void refused_settings_or_a_failed_build_leave_the_running_shop_alone(String step) throws IOException {
        Path generated = Files.writeString(checkout.resolve("production/generated/compose.yaml"), "in effect");

        assertThat(shop(step, "up").succeeded()).isFalse();

        assertThat(generated).hasContent("in effect");
        assertThat(calls()).doesNotContain(START);
    }

    @Test
    void a_refused_import_of_the_definitions_replaces_no_service() throws IOException {
        assertThat(shop("--no-deps setup", "up").tail()).contains("no service was replaced");

        assertThat(calls()).doesNotContain("--remove-orphans");
    }

    @Test
    void each_start_pulls_the_images_of_registries_and_survives_their_outage() throws IOException {
        Path added = Files.createDirectories(checkout.resolve("production/services/added"));
        Files.writeString(added.resolve("Dockerfile"), "FROM warren-library:production AS build\nFROM node:22-slim\n");

        assertThat(shop("pull -q", "up").tail()).endsWith("The shop is running.");

        assertThat(calls())
                .containsSubsequence(
                        "pull -q eclipse-temurin:25-jre", "pull -q node:22-slim", "build", "compose pull", START)
                .doesNotContain("pull -q warren-");
    }

    @Test
    void only_a_backup_whose_copy_succeeds_is_reported_to_prometheus() throws IOException {
        Path metric = checkout.resolve("production/generated/metrics/backup.prom");

        assertThat(shop("nothing", "backup", "--to", folder + "/a", "--copy", "false")
                        .succeeded())
                .isFalse();
        backup();
        assertThat(metric).doesNotExist();
        assertThat(shop("nothing", "backup", "--to", folder + "/b", "--copy", "true")
                        .succeeded())
                .isTrue();
        assertThat(metric).content().matches("warren_backup_timestamp_seconds \\d+\n");
    }

    @Test
    void a_restore_brings_back_linked_settings_and_dismisses_the_gaps_before_the_start() throws IOException {
        Path elsewhere = Files.writeString(folder.resolve("settings"), "SHOP_DOMAIN=backed.up");
        Files.delete(checkout.resolve("production/settings.conf"));
        Files.createSymbolicLink(checkout.resolve("production/settings.conf"), elsewhere);
        String backup = backup();
        Files.delete(elsewhere);

        assertThat(shop("nothing", "restore", backup).tail()).endsWith("The shop is running.");

        assertThat(checkout.resolve("production/settings.conf")).hasContent("SHOP_DOMAIN=backed.up");
        assertThat(calls()).containsSubsequence("ignored_until", START, "ResendWaitingOrders");
    }

    @Test
    void a_restore_refuses_to_overwrite_data() throws IOException {
        String backup = backup();
        Files.createFile(folder.resolve("volumes"));

        assertThat(shop("nothing", "restore", backup).tail()).contains("DATA_EXISTS");
        assertThat(calls()).doesNotContain("compose run");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--target system", "PGDATA", "select datname", "to_regclass", "ignored_until"})
    void a_shop_whose_data_is_half_restored_is_neither_started_nor_backed_up(String step) throws IOException {
        assertThat(shop(step, "restore", backup()).succeeded()).isFalse();

        assertThat(shop("nothing", "up").tail()).contains("RESTORE_INCOMPLETE");
        assertThat(shop("nothing", "backup").tail()).contains("RESTORE_INCOMPLETE");
    }

    @Test
    void an_old_backup_stops_before_any_charge_and_the_next_start_completes_the_restore() throws IOException {
        String backup = backup();
        Files.writeString(Path.of(backup, "warren.time"), "2020-01-01T03:00:00Z\n");

        assertThat(shop("nothing", "restore", backup).tail()).contains("BACKUP_OLD", "order-1");
        assertThat(calls()).doesNotContain(START);
        assertThat(shop("nothing", "compose", "ps").tail()).contains("a restore is unfinished");
        assertThat(shop("nothing", "up").tail()).contains("The restore is complete");
        assertThat(shop("nothing", "up").tail()).doesNotContain("restore");
    }

    @Test
    void the_database_cannot_be_moved_to_where_a_restore_would_miss_it() throws IOException {
        Files.writeString(
                checkout.resolve("production/compose.override.yaml"),
                "services: {postgres: {volumes: ['/mnt/db:/var/lib/postgresql/data']}}");

        assertThat(shop("nothing", "up").tail()).contains("must not move /var/lib/postgresql");
        assertThat(calls()).doesNotContain(START);
    }

    private String backup() throws IOException {
        Outcome made = shop("nothing", "backup");
        assertThat(made.succeeded()).as(made.tail()).isTrue();
        return made.lines().getLast();
    }

    /** Returns the calls of the last command. */
    private String calls() throws IOException {
        return Files.readString(folder.resolve("calls"));
    }

    private Outcome shop(String failing, String... arguments) throws IOException {
        Files.writeString(folder.resolve("calls"), "");
        var words = new ArrayList<>(
                List.of(checkout.resolve("deploy/production/shop").toString()));
        words.addAll(List.of(arguments));
        return new Command(words, Map.of("PATH", folder + ":" + System.getenv("PATH"), "FAILING", failing)).run();
    }
}
