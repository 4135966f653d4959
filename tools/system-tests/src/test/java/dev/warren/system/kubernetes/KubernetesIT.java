package dev.warren.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.edge.configuration.Misspellings;
import dev.warren.fixtures.BuiltJar;
import dev.warren.internal.support.Participant;
import dev.warren.local.TestDatabase;
import dev.warren.local.internal.system.Command;
import dev.warren.system.kubernetes.Operators.PostgresCluster;
import dev.warren.system.kubernetes.Operators.RabbitmqCluster;
import dev.warren.system.launcher.BriefService;
import dev.warren.system.rig.NeedsNoSystem;
import dev.warren.system.topology.SystemTopology;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The manifests are what Kubernetes takes, and fit the services; whether they work is known only in a cluster. */
@NeedsNoSystem
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class KubernetesIT {

    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

    /** For requests and messages under way. */
    private static final Duration LONGEST_STOP = Duration.ofSeconds(15 + 18);

    private final String yaml = Kubectl.kustomize("production");
    private final Manifests production = Manifests.read(yaml);
    private final Manifests secrets = Manifests.read(String.join(
            "\n",
            Command.of(PROJECT.resolve("deploy/kubernetes/secrets").toString())
                    .run()
                    .lines()));

    KubernetesIT() throws IOException {}

    static List<String> services() {
        return SystemTopology.PARTICIPANTS.stream().map(Participant::name).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "production"})
    void every_service_is_there(String overlay) throws IOException {
        var manifests = Manifests.read(Kubectl.kustomize(overlay));

        assertThat(names(manifests.all(Deployment.class))).containsAll(services());
        assertThat(names(manifests.all(Service.class))).containsAll(services());
    }

    @Test
    void the_mail_server_does_not_wait_for_a_name_server() throws IOException {
        var mailpit = Manifests.read(Kubectl.kustomize("local")).named("mailpit", Deployment.class);

        assertThat(mailpit.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .getEnv())
                .map(it -> it.getName() + "=" + it.getValue())
                .contains("MP_SMTP_DISABLE_RDNS=true");
    }

    /** The image's start script reads the stage. */
    @ParameterizedTest
    @CsvSource({"local, trial", "production, live"})
    void no_overlay_chooses_a_provider_and_only_the_trial_has_a_mail_server(String overlay, String stage)
            throws IOException {
        Map<String, String> settings = Manifests.read(Kubectl.kustomize(overlay)).all(ConfigMap.class).stream()
                .filter(it -> it.getMetadata().getName().startsWith("settings-"))
                .findFirst()
                .orElseThrow()
                .getData();

        assertThat(settings).containsEntry("SHOP_STAGE", stage).doesNotContainKey("PAYMENTS_PROVIDER");
        assertThat(settings.containsKey("NOTIFICATIONS_SMTP_HOST")).isEqualTo(stage.equals("trial"));
        assertThat(settings.get("NOTIFICATIONS_SMTP_TLS")).isEqualTo(stage.equals("trial") ? "none" : null);
        assertThat(Misspellings.in(settings)).isEmpty();
    }

    private static List<String> names(List<? extends HasMetadata> objects) {
        return objects.stream().map(it -> it.getMetadata().getName()).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "readinessProbe:, readynessProbe:",
        "maxSkew: 1, maxSkew: one",
        "'- \"5\"', '- 5'",
        "apps/v1, apps/v2",
        "failoverQuorum:, failOverQuorum:",
        "storageClassName:, storageClass:"
    })
    void a_mistake_is_refused(String right, String wrong) {
        assertThat(yaml).contains(right);
        assertThatThrownBy(() -> Manifests.read(yaml.replace(right, wrong))).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.35", "1.36"})
    void older_versions_of_kubernetes_know_every_field(String version) throws Exception {
        try (var older = new OlderVersion(version)) {
            older.check(yaml);
            older.check(Kubectl.kustomize("local"));
        }
    }

    @Test
    void the_job_after_a_restore_is_valid() throws IOException {
        String job = Files.readString(PROJECT.resolve("deploy/kubernetes/after-restore.yaml"));

        assertThat(Manifests.read(job).all(Job.class)).hasSize(1);
    }

    @Test
    void a_field_that_came_later_is_refused() throws Exception {
        String newer = yaml.replace("enableServiceLinks:", "evictionResponders: []\n      enableServiceLinks:");

        assertThat(Manifests.read(newer).objects()).hasSameSizeAs(production.objects());
        try (var older = new OlderVersion("1.36")) {
            assertThatThrownBy(() -> older.check(newer)).hasStackTraceContaining("evictionResponders");
        }
    }

    @ParameterizedTest
    @MethodSource("services")
    void a_service_is_asked_where_it_listens_for_what_it_answers(String service) throws IOException {
        Container container = pod(service).getContainers().getFirst();
        int port = Integer.parseInt(environment(container).get("MICRONAUT_SERVER_PORT"));
        String answered = Files.readString(PROJECT.resolve("order-service/src/main/resources/openapi.yaml"));

        assertThat(container.getPorts())
                .extracting(ContainerPort::getContainerPort)
                .containsExactly(port);
        assertThat(production
                        .named("services", NetworkPolicy.class)
                        .getSpec()
                        .getIngress()
                        .getFirst()
                        .getPorts())
                .extracting(allowed -> allowed.getPort().getIntVal())
                .containsExactly(port);
        for (Probe probe :
                List.of(container.getStartupProbe(), container.getLivenessProbe(), container.getReadinessProbe())) {
            assertThat(answered).contains("\n  " + probe.getHttpGet().getPath() + ":\n");
        }
    }

    @ParameterizedTest
    @MethodSource("services")
    void a_service_is_told_nothing_that_it_does_not_know(String service) throws IOException {
        PodSpec pod = pod(service);
        var known = Settings.variables();
        String replacements = Files.readString(PROJECT.resolve("deploy/kubernetes/production/kustomization.yaml"));

        assertThat(Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream())
                        .flatMap(container -> environment(container).keySet().stream()))
                .filteredOn(variable -> !variable.equals("SHOP_STAGE"))
                .allMatch(variable -> known.matcher(variable).matches() || replacements.contains("data." + variable));
    }

    @ParameterizedTest
    @MethodSource("services")
    void a_service_is_given_the_time_that_it_takes_to_stop_and_its_tables_hours(String service) {
        var deployment = production.named(service, Deployment.class).getSpec();
        PodSpec pod = pod(service);
        var pause = pod.getContainers()
                .getFirst()
                .getLifecycle()
                .getPreStop()
                .getExec()
                .getCommand();

        assertThat(Duration.ofSeconds(pod.getTerminationGracePeriodSeconds())
                        .minusSeconds(Integer.parseInt(pause.getLast())))
                .isGreaterThan(LONGEST_STOP);
        assertThat(Duration.ofSeconds(deployment.getProgressDeadlineSeconds())).isGreaterThan(Duration.ofHours(1));
        assertThat(pod.getActiveDeadlineSeconds()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "production"})
    void the_broker_has_the_image_of_compose_instead_of_the_default_of_its_operator(String overlay) throws IOException {
        var broker = Manifests.read(Kubectl.kustomize(overlay))
                .all(RabbitmqCluster.class)
                .getFirst();

        assertThat(PROJECT.resolve("compose.yaml"))
                .content()
                .contains(":-" + broker.spec().image() + "}");
    }

    @Test
    void the_broker_may_open_many_files() {
        var broker = production.all(RabbitmqCluster.class).getFirst();

        assertThat(broker.spec().rabbitmq().envConfig()).isEqualTo("RABBITMQ_MAX_OPEN_FILES=65536");
    }

    @Test
    void queues_are_made_when_every_node_can_have_its_copy() {
        int nodes = production.all(RabbitmqCluster.class).getFirst().spec().replicas();

        assertThat(setup().getContainers())
                .anyMatch(container -> container.getArgs().contains("--nodes=" + nodes));
    }

    @Test
    void the_setup_reads_passwords_that_somebody_makes() {
        String broker =
                production.all(RabbitmqCluster.class).getFirst().metadata().getName();
        String database =
                production.all(PostgresCluster.class).getFirst().metadata().getName();

        assertThat(setup().getContainers().stream()
                        .flatMap(container -> container.getEnv().stream())
                        .filter(variable -> variable.getValueFrom() != null)
                        .map(variable ->
                                variable.getValueFrom().getSecretKeyRef().getName()))
                .as("made by the operators")
                .containsOnly(broker + "-default-user", database + "-superuser");
        assertThat(setup().getVolumes().stream()
                        .filter(volume -> volume.getProjected() != null)
                        .flatMap(volume -> volume.getProjected().getSources().stream())
                        .map(source -> source.getSecret().getName()))
                .isNotEmpty()
                .isSubsetOf(names(secrets.all(Secret.class)));
    }

    @Test
    void the_step_before_a_service_makes_its_tables_and_ends(@TempDir Path programs) throws SQLException {
        var database = TestDatabase.fresh();
        var environment = new HashMap<>(
                environment(pod("user-service").getInitContainers().getFirst()));
        database.settings().forEach((setting, value) -> environment.put(Settings.variable(setting), value));
        var program = new BuiltJar(PROJECT, programs, "user-service");

        var migrated =
                new Command(BriefService.java(program, "-jar", program.copied().toString()), environment).run();

        assertThat(migrated.succeeded()).as(migrated.tail()).isTrue();
        try (var connection = DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
                var statement = connection.createStatement()) {
            assertThat(statement.execute("select from accounts, outbox")).isTrue();
        }
    }

    private PodSpec setup() {
        return production.named("setup", Job.class).getSpec().getTemplate().getSpec();
    }

    private PodSpec pod(String service) {
        return production
                .named(service, Deployment.class)
                .getSpec()
                .getTemplate()
                .getSpec();
    }

    /** As Kubernetes puts it together. */
    private Map<String, String> environment(Container container) {
        var environment = new HashMap<String, String>();
        for (EnvFromSource source : container.getEnvFrom()) {
            environment.putAll(
                    source.getSecretRef() == null
                            ? production
                                    .named(source.getConfigMapRef().getName(), ConfigMap.class)
                                    .getData()
                            : secrets.named(source.getSecretRef().getName(), Secret.class)
                                    .getStringData());
        }
        container.getEnv().forEach(variable -> environment.put(variable.getName(), variable.getValue()));
        return environment;
    }
}
