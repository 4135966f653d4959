package dev.warren.system.production;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Command.Outcome;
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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code deploy/production/shop} in a copy, with a fake {@code docker} that records its calls and fails one. */
class ShopScriptTest {

    private static final String DOCKER = """
            #!/bin/sh
            echo "$*" >>"$(dirname "$0")/calls"
            case "$*" in
              *"$FAILING"*) exit 1 ;;
              "volume ls"*) [ ! -e "$(dirname "$0")/flags" ] || echo warren-production_broker ;;
              *-feature_flags*) cat "$(dirname "$0")/flags" ;;
              *"config --images"*) grep -os 'rabbitmq:[^ }]*-management' production/compose.override.yaml ||
                echo "rabbitmq:$WARREN_BROKER_SERIES-management" ;;
              *"--wait rabbitmq") echo "started RabbitMQ $WARREN_BROKER_SERIES" >>"$(dirname "$0")/calls" ;;
              "volume inspect"*) test -e "$(dirname "$0")/volumes" ;;
              *"backup-job restore"*) cat "$(dirname "$0")/saved.tar.gz" ;;
              *"backup-job adopt"*) cat ;;
              *upgrade-check) cat >"$(dirname "$0")/checked" ;;
              *"psql -XAt"*) grep -q service_schema_history && echo 16 ;;
              *"--status running postgres") test -e "$(dirname "$0")/stopped" || echo container ;;
              *) echo data ;;
            esac
            """;

    private static final String FLAGS_OF_4_2 = "[khepri_db,'rabbitmq_4.1.0','rabbitmq_4.2.0'].";
    private static final String START = "compose up -d --wait --remove-orphans\n";
    private static final String SAME_CONTAINERS = "compose up -d --wait --no-recreate\n";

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
    void a_refused_upgrade_replaces_no_container() throws IOException {
        Path generated = Files.writeString(checkout.resolve("production/generated/compose.yaml"), "in effect");
        Files.createFile(folder.resolve("volumes"));

        assertThat(shop("upgrade-check", "up").succeeded()).isFalse();

        assertThat(generated).hasContent("in effect");
        assertThat(calls().lines().filter(it -> it.startsWith("compose up")))
                .containsExactly("compose up -d --no-recreate postgres");
        assertThat(calls()).doesNotContain("setup", "SERVICE=");
        assertThat(shop("nothing", "up").tail()).endsWith("The shop is running.");
        assertThat(folder.resolve("checked")).hasSameTextualContentAs(checkout.resolve("production/settings.conf"));
    }

    @Test
    void a_restore_that_needs_an_upgrade_step_leaves_the_server_as_it_was() throws IOException {
        Path settings = Files.writeString(checkout.resolve("production/settings.conf"), "SHOP_DOMAIN=backed.up");
        String backup = backup();
        Files.writeString(settings, "SHOP_DOMAIN=present");

        assertThat(shop("upgrade-check", "restore", backup, "--live").succeeded())
                .isFalse();

        assertThat(calls()).containsSubsequence("upgrade-check", "volume rm -f warren-production_database\n");
        assertThat(settings).hasContent("SHOP_DOMAIN=present");
        assertThat(shop("nothing", "restore", backup).tail()).contains("The drill is complete");
        assertThat(folder.resolve("checked")).hasContent("SHOP_DOMAIN=backed.up");
    }

    @Test
    void a_refused_import_of_the_definitions_replaces_no_service() throws IOException {
        assertThat(shop("--no-deps setup", "up").tail()).contains("no service was replaced");

        assertThat(calls()).doesNotContain("--remove-orphans");
    }

    @Test
    void each_start_pulls_the_images_of_registries_and_survives_their_outage() throws IOException {
        Path added = Files.createDirectories(checkout.resolve("production/services/added"));
        Files.writeString(added.resolve("Dockerfile"), "FROM warren-library:production AS build\nFROM node:26-slim\n");

        assertThat(shop("pull -q", "up").tail()).endsWith("The shop is running.");

        assertThat(calls())
                .containsSubsequence(
                        "pull -q eclipse-temurin:25-jre", "pull -q node:26-slim", "build", "compose pull", START)
                .doesNotContain("pull -q warren-");
    }

    @Test
    void a_refused_destination_replaces_no_service() throws IOException {
        assertThat(shop("backup-job start", "up").succeeded()).isFalse();

        assertThat(calls()).doesNotContain("--remove-orphans");
    }

    @Test
    void a_restore_brings_back_linked_settings_and_starts_no_service_until_it_goes_live() throws IOException {
        Path elsewhere = Files.writeString(folder.resolve("settings"), "SHOP_DOMAIN=backed.up");
        Files.delete(checkout.resolve("production/settings.conf"));
        Files.createSymbolicLink(checkout.resolve("production/settings.conf"), elsewhere);
        String backup = backup();
        Files.delete(elsewhere);

        assertThat(shop("nothing", "restore", backup).tail()).contains("The drill is complete");

        assertThat(checkout.resolve("production/settings.conf")).hasContent("SHOP_DOMAIN=backed.up");
        assertThat(calls()).contains("compose.yaml drill", "tools reconcile").doesNotContain(START, "after-restore");
        assertThat(shop("nothing", "up").tail()).contains("NOT_LIVE");
        assertThat(shop("nothing", "go-live").tail()).contains("The shop is running");
        assertThat(calls())
                .containsSubsequence("backup-job approve", "after-restore", "backup-job go-live", START, "reconcile");
        assertThat(shop("nothing", "go-live").tail()).contains("ALREADY_LIVE");
    }

    @Test
    void one_command_restores_the_continuous_backup_and_goes_live() throws IOException {
        Files.copy(Path.of(backup(), "settings.tar.gz"), folder.resolve("saved.tar.gz"));

        assertThat(shop("nothing", "restore", "--to", "2027-01-05T10:00Z", "--live")
                        .tail())
                .contains("The shop is running");

        assertThat(calls()).containsSubsequence("backup-job restore 2027-01-05T10:00Z", "after-restore", START);
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup-job approve", "after-restore", "backup-job go-live"})
    void a_drill_that_fails_to_go_live_stays_a_drill(String step) throws IOException {
        shop("nothing", "restore", backup());
        Path generated = Files.writeString(checkout.resolve("production/generated/compose.yaml"), "no service");

        assertThat(shop(step, "go-live").succeeded()).isFalse();

        assertThat(calls()).doesNotContain(START);
        assertThat(generated).hasContent("no service");
        assertThat(shop("nothing", "up").tail()).contains("NOT_LIVE");
    }

    @Test
    void a_restore_refuses_to_overwrite_data() throws IOException {
        String backup = backup();
        Files.createFile(folder.resolve("volumes"));

        assertThat(shop("nothing", "restore", backup).tail()).contains("DATA_EXISTS");
        assertThat(calls()).doesNotContain("compose run", "volume rm");
    }

    @Test
    void the_operator_is_told_to_delete_the_data_only_if_there_is_a_backup_to_restore() throws IOException {
        Files.createFile(folder.resolve("volumes"));

        Outcome without = shop("backup-job find 2020-01-01T00:00Z", "restore", "--to", "2020-01-01T00:00Z");

        assertThat(without.succeeded()).isFalse();
        assertThat(without.tail()).doesNotContain("DATA_EXISTS");
        assertThat(shop("nothing", "restore").tail()).contains("DATA_EXISTS");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PGDATA", "backup-job adopt", "compose.yaml drill"})
    void a_failed_restore_deletes_its_half_of_the_data(String step) throws IOException {
        assertThat(shop(step, "restore", backup()).succeeded()).isFalse();

        assertThat(calls()).containsSubsequence(step, "volume rm -f warren-production_database\n");
    }

    @Test
    void a_shop_whose_restore_was_killed_is_neither_started_nor_backed_up() throws IOException {
        Files.createFile(checkout.resolve("production/generated/restore-is-unpacking"));

        assertThat(shop("nothing", "up").tail()).contains("RESTORE_INCOMPLETE");
        assertThat(shop("nothing", "backup").tail()).contains("RESTORE_INCOMPLETE");
    }

    @Test
    void the_database_cannot_be_moved_to_where_a_restore_would_miss_it() throws IOException {
        Files.writeString(
                checkout.resolve("production/compose.override.yaml"),
                "services: {postgres: {volumes: ['/mnt/db:/var/lib/postgresql/data']}}");

        assertThat(shop("nothing", "up").tail()).contains("must not move /var/lib/postgresql");
        assertThat(calls()).doesNotContain(START);
    }

    @Test
    void the_status_shows_the_format_of_the_code_and_of_older_data_and_starts_nothing() throws IOException {
        assertThat(shop("nothing", "status").tail()).containsPattern("Code: +format \\d+\nStored data: none\n");

        Files.createFile(folder.resolve("volumes"));
        assertThat(shop("nothing", "status").lines()).contains("Stored data: format 16");
        assertThat(shop("psql", "status").tail()).contains("Stored data: unknown, because");
        assertThat(shop("compose ps", "status").succeeded()).isFalse();

        Files.createFile(folder.resolve("stopped"));
        assertThat(shop("nothing", "status").tail()).contains("PostgreSQL is stopped", "--no-recreate postgres");
        assertThat(calls()).doesNotContain("compose up", "compose run", "build");
    }

    @Test
    void a_broker_without_data_starts_on_the_newest_series() throws IOException {
        assertThat(calls()).contains("started RabbitMQ 4.4");
        brokerWith("");

        assertThat(shop("nothing", "up").tail()).doesNotContain("upgrade-broker");
        assertThat(calls()).contains("started RabbitMQ 4.4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.2", "4.3", "4.10"})
    void an_existing_broker_keeps_its_series(String series) throws IOException {
        brokerWith("['rabbitmq_4.1.0',\n 'rabbitmq_%s.0',\n stream_queue].".formatted(series));

        assertThat(shop("nothing", "up").tail().contains("shop upgrade-broker")).isEqualTo(!series.equals("4.10"));
        assertThat(calls()).contains("started RabbitMQ " + series + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"volume ls", "-feature_flags"})
    void a_broker_whose_series_cannot_be_read_is_not_taken_for_a_new_one(String step) throws IOException {
        brokerWith(FLAGS_OF_4_2);

        assertThat(shop(step, "up").succeeded()).isFalse();
        assertThat(calls()).doesNotContain("started RabbitMQ");
    }

    @Test
    void the_brokers_upgrade_enables_the_feature_flags_before_and_after() throws IOException {
        brokerWith(FLAGS_OF_4_2);

        assertThat(shop("nothing", "upgrade-broker").tail()).endsWith("The broker runs RabbitMQ 4.4.");
        assertThat(calls())
                .containsSubsequence(
                        "pull -q rabbitmq:4.4-management",
                        "enable_feature_flag all",
                        "started RabbitMQ 4.4",
                        "enable_feature_flag all");
    }

    @ParameterizedTest
    @CsvSource({"pull -q, 4.2", "enable_feature_flag, 4.2", "--wait rabbitmq, 4.4"})
    void a_failed_upgrade_leaves_the_broker_on_the_last_series_that_was_started(String step, String series)
            throws IOException {
        brokerWith(FLAGS_OF_4_2);

        assertThat(shop(step, "upgrade-broker").succeeded()).isFalse();

        shop("nothing", "up");
        assertThat(calls()).contains("started RabbitMQ " + series);
    }

    @Test
    void the_broker_is_neither_downgraded_nor_upgraded_against_an_override() throws IOException {
        brokerWith("['rabbitmq_4.10.0'].");
        assertThat(shop("nothing", "upgrade-broker").tail()).startsWith("BROKER_DOWNGRADE");

        brokerWith(FLAGS_OF_4_2);
        Files.writeString(
                checkout.resolve("production/compose.override.yaml"),
                "services: {rabbitmq: {image: rabbitmq:4.3-management}}");
        assertThat(shop("nothing", "upgrade-broker").tail()).startsWith("SETTINGS_INVALID");
        assertThat(calls()).doesNotContain("enable_feature_flag", "started RabbitMQ");
    }

    /** As an earlier release has left it, which recorded no series. */
    private void brokerWith(String featureFlags) throws IOException {
        Files.writeString(folder.resolve("flags"), featureFlags);
        Files.delete(checkout.resolve("production/generated/broker-series"));
    }

    @Test
    void checksums_are_enabled_while_the_shop_is_stopped_which_starts_again_even_after_a_failure() throws IOException {
        assertThat(shop("backup-job enable-checksums", "enable-checksums").tail())
                .contains("CHECKSUMS_FAILED");
        assertThat(calls()).endsWith(SAME_CONTAINERS);

        assertThat(shop("compose stop", "enable-checksums").succeeded()).isFalse();
        assertThat(calls()).doesNotContain("backup-job");
        assertThat(shop("nothing", "up").tail()).contains("CHECKSUMS_INCOMPLETE");

        assertThat(shop("nothing", "enable-checksums").tail()).endsWith("its database has checksums.");
        assertThat(calls()).containsSubsequence("compose stop\n", "backup-job enable-checksums", SAME_CONTAINERS);
        assertThat(checkout.resolve("deploy/production/database.Dockerfile"))
                .as("a new shop needs no command")
                .content()
                .contains("ENV POSTGRES_INITDB_ARGS=--data-checksums");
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
