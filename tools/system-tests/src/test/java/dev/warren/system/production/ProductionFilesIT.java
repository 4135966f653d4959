package dev.warren.system.production;

import static dev.warren.system.production.OperatorFolder.DEPLOYMENT;
import static dev.warren.system.production.OperatorFolder.ISSUER;
import static dev.warren.system.production.OperatorFolder.REQUIRED;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.fixtures.TestTool;
import dev.warren.local.internal.system.Command;
import dev.warren.system.rig.NeedsNoSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Has the production deployment's files read by the programs that they are for. It needs no Docker engine. */
@NeedsNoSystem
@Tag("slow")
class ProductionFilesIT {

    private static final String PASSWORD = "a$b $$c ${HOME} #d \"e\" 'f' \\g: ü😀";

    @TempDir
    private Path root;

    @Test
    void only_caddy_publishes_ports_and_every_container_is_bounded() throws IOException {
        JsonNode containers = containers(REQUIRED);

        assertThat(containers.propertyStream().filter(it -> it.getValue().has("ports")))
                .map(Map.Entry::getKey)
                .containsExactly("caddy");
        long unattended = 0;
        for (JsonNode container : containers) {
            assertThat(container.path("mem_limit").asLong()).isPositive();
            assertThat(container.at("/logging/options/max-size").asText()).isNotEmpty();
            assertThat(container.get("image").asText()).matches("warren-.*:production|.*:v?\\d+.*");
            unattended += container.has("restart") ? container.get("mem_limit").asLong() : 0;
        }
        assertThat(unattended).isLessThanOrEqualTo(4L << 30);
        assertThat(containers.propertyStream().filter(it -> !it.getValue().has("restart")))
                .map(Map.Entry::getKey)
                .containsExactlyInAnyOrder("backup-job", "configure", "databases", "setup", "tools", "upgrade-check");
    }

    @Test
    void every_mounted_file_exists_and_only_one_off_containers_and_the_backup_mount_the_passwords() throws IOException {
        for (JsonNode container : containers(REQUIRED)) {
            for (JsonNode mount : container.path("volumes")) {
                Path source = Path.of(mount.get("source").asText());
                if (source.startsWith(DEPLOYMENT.getParent())) {
                    assertThat(source).isRegularFile();
                }
                boolean isBackup = container.get("image").asText().startsWith("warren-backup:");
                assertThat(source.equals(Path.of("passwords")) && container.has("restart") && !isBackup)
                        .as("%s mounts the passwords", container.get("image"))
                        .isFalse();
            }
        }
    }

    @Test
    void compose_reads_a_value_unchanged() throws IOException {
        JsonNode containers = containers(REQUIRED + "OTEL_EXPORTER_OTLP_HEADERS=" + PASSWORD);

        assertThat(variable(containers, "order-service", "OTEL_EXPORTER_OTLP_HEADERS"))
                .isEqualTo(PASSWORD);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void prometheus_and_alertmanager_accept_their_configurations(boolean hasIssuer) throws IOException {
        JsonNode containers = containers(REQUIRED + (hasIssuer ? ISSUER : "") + """
                SHOP_ALERT_WEBHOOK_URL=https://alerts.example.com/a
                NOTIFICATIONS_SMTP_USERNAME=shop
                NOTIFICATIONS_SMTP_PASSWORD=""" + PASSWORD);
        Path prometheus =
                Files.writeString(root.resolve("prometheus.yml"), variable(containers, "prometheus", "CONFIGURATION"));
        Path alertmanager = Files.writeString(
                root.resolve("alertmanager.yml"), variable(containers, "alertmanager", "CONFIGURATION"));

        run(TestTool.PROMTOOL, "check", "config", prometheus.toString());
        run(TestTool.AMTOOL, "check-config", alertmanager.toString());
    }

    @Test
    void an_added_service_is_scraped_through_its_exporter() throws IOException {
        JsonNode containers = containers(REQUIRED);

        assertThat(variable(containers, "prometheus", "CONFIGURATION"))
                .contains("added_metrics:8080", "/stock/metrics", "stock:8080");
        assertThat(containers.at("/added_metrics/command/0").asText()).isEqualTo("stock");
        assertThat(variable(containers, "added_metrics", "STOCK_DATASOURCES_DEFAULT_PASSWORD"))
                .isEqualTo(variable(containers, "stock", "DATASOURCES_DEFAULT_PASSWORD"));
    }

    @Test
    void the_servers_alerts_fire_when_they_should() {
        run(TestTool.PROMTOOL, "test", "rules", DEPLOYMENT + "/alerts-test.yml");
    }

    @Test
    void compose_accepts_the_trials_file_with_every_profile() {
        assertThat(run(TestTool.COMPOSE, "-f", "../../compose.yaml", "--profile", "*", "config", "--services"))
                .contains("tools", "balancer", "grafana");
    }

    @Test
    void the_official_images_follow_a_series_and_the_broker_may_open_many_files() throws IOException {
        JsonNode containers = containers(REQUIRED);

        for (String name : List.of("caddy", "rabbitmq")) {
            assertThat(containers.get(name).get("image").asText())
                    .matches("\\w+:(\\d+(-[a-z]+)?|\\d+\\.\\d+-management)");
        }
        assertThat(DEPLOYMENT.resolve("database.Dockerfile")).content().containsPattern("FROM postgres:\\d+-[a-z]+ ");
        assertThat(containers.at("/rabbitmq/ulimits/nofile").asInt()).isGreaterThanOrEqualTo(50_000);
    }

    @Test
    void the_trial_passes_each_setting_of_the_env_file_only_to_the_services_that_read_it() throws IOException {
        Path dotEnv = Files.writeString(root.resolve(".env"), """
                PAYMENTS_PROVIDER=stripe
                PAYMENTS_STRIPE_KEY=of-stripe
                ORDERS_CANCELLATION_WINDOW=17m
                MESSAGING_PREFETCH=4711
                GITHUB_TOKEN=of-another-program
                """);
        String[] config = {
            "-f", "../../compose.yaml", "--env-file", dotEnv.toString(), "--profile=scale", "config", "--format=json"
        };
        JsonNode containers =
                new ObjectMapper().readTree(run(TestTool.COMPOSE, config)).get("services");

        assertThat(having("PAYMENTS_STRIPE_KEY", containers)).containsExactly("payment-service", "payment-service-2");
        assertThat(having("ORDERS_CANCELLATION_WINDOW", containers))
                .containsExactly("order-service", "order-service-2");
        assertThat(having("MESSAGING_PREFETCH", containers)).hasSize(8);
        assertThat(having("GITHUB_TOKEN", containers)).isEmpty();
        assertThat(having("ORDERS_APPROVALS", containers)).isEmpty();
        assertThat(variable(containers, "order-service", "PAYMENTS_PROVIDER")).isEqualTo("stripe");
        assertThat(variable(containers, "payment-service", "SHOP_STAGE")).isEqualTo("trial");
    }

    private static List<String> having(String variable, JsonNode containers) {
        return containers
                .propertyStream()
                .filter(it -> it.getValue().path("environment").hasNonNull(variable))
                .map(Map.Entry::getKey)
                .toList();
    }

    private JsonNode containers(String settings) throws IOException {
        var folder = OperatorFolder.in(root);
        Files.writeString(folder.settings(), settings);
        Path generated = Files.writeString(root.resolve("generated.yaml"), folder.generate());
        String[] config = {
            "-f", DEPLOYMENT + "/compose.yaml", "-f", generated.toString(), "--profile=jobs", "config", "--format=json"
        };
        return new ObjectMapper().readTree(run(TestTool.COMPOSE, config)).get("services");
    }

    /** Compose prints a file that it could read again, so it doubles each dollar sign. */
    private static String variable(JsonNode containers, String container, String name) {
        return containers.get(container).get("environment").get(name).asText().replace("$$", "$");
    }

    private static String run(TestTool tool, String... arguments) {
        var words = new ArrayList<>(List.of(tool.orLeaveOut().toString()));
        words.addAll(List.of(arguments));
        var outcome = new Command(words, Map.of("WARREN_CADDYFILE_CHECKSUM", "1")).run();
        assertThat(outcome.exitCode()).as(outcome.tail()).isZero();
        return String.join("\n", outcome.lines());
    }
}
