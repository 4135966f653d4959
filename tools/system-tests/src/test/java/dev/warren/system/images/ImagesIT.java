package dev.warren.system.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Jvm;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.Secrets;
import dev.warren.system.http.Edge;
import dev.warren.system.images.Dockerfile.Image;
import dev.warren.system.launcher.Home;
import dev.warren.system.production.DotEnvCheck;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.SharedRig;
import dev.warren.system.topology.SystemTopology;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.jar.JarFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Builds the images of {@code deploy/docker/Dockerfile} as folders, and runs their entry points. */
@ExtendWith(SharedRig.class)
@Tag("slow")
class ImagesIT {

    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

    @TempDir
    private static Path folder;

    private static Map<String, Image> services;
    private static Image system;
    private static Image trial;

    @BeforeAll
    static void build() throws IOException {
        var dockerfile = new Dockerfile(
                Files.readString(PROJECT.resolve("deploy/docker/Dockerfile")), BuildContext.of(PROJECT), folder);
        dockerfile.build("build", "");
        system = dockerfile.build("system", "");
        trial = dockerfile.build("trial", "");
        var built = new HashMap<String, Image>();
        for (var service : SystemTopology.PARTICIPANTS) {
            built.put(service.name(), dockerfile.build("service", service.name()));
        }
        services = built;
    }

    @Test
    void each_image_has_exactly_the_jars_of_its_class_path() throws IOException {
        assertHasItsClassPath(system);
        assertHasItsClassPath(trial);
        for (Image service : services.values()) {
            assertHasItsClassPath(service);
        }
    }

    private static void assertHasItsClassPath(Image image) throws IOException {
        Path app = image.workingFolder();
        try (var jar = new JarFile(app.resolve("app.jar").toFile());
                var libraries = Files.list(app.resolve("lib"))) {
            assertThat(libraries.map(it -> app.relativize(it).toString()))
                    .as("the jars in %s", image.root())
                    .containsExactlyInAnyOrder(jar.getManifest()
                            .getMainAttributes()
                            .getValue("Class-Path")
                            .split(" "));
        }
    }

    /** The backup's image has the folder {@code /app} of the image {@code system}. */
    @Test
    void the_production_images_have_no_fixture_fake_load_generator_or_lab_class() throws IOException {
        var testCode = TestCode.in(PROJECT);

        assertThat(testCode.foundIn(system.root())).isEmpty();
        for (Image service : services.values()) {
            assertThat(testCode.foundIn(service.root())).isEmpty();
        }
        assertThat(testCode.foundIn(trial.root()))
                .as("the same search in an image that has such code")
                .anyMatch(it -> it.endsWith("/StripeStandIn.class"))
                .anyMatch(it -> it.endsWith("/GreenMail.class"))
                .anyMatch(it -> it.endsWith(".txz"))
                .anyMatch(it -> it.contains("/fixtures/shop/"));
    }

    @Test
    void only_the_trial_can_place_sample_orders() throws Exception {
        var variables = Map.of("WARREN_TOOLS_SECRETS", folder + "/none");

        assertThat(output(trial, variables, "help")).containsPattern("(?m)^ +demo ");
        assertThat(output(system, variables, "help"))
                .containsPattern("(?m)^ +reconcile ")
                .doesNotContainPattern("(?m)^ +demo ");
    }

    /** A fifth of the most rows, in less than a fifth of the command's heap. */
    @Test
    void the_tools_read_a_long_price_list_in_a_small_heap() throws IOException {
        var csv = new StringBuilder("sku,currency,amount,name\n");
        for (int i = 0; i < 50_000; i++) {
            csv.append("ART-" + i + ",EUR," + (1 + i * 7 % 400) + "." + (10 + i % 90) + ",Tea " + i + "\n");
        }
        Path file = Files.writeString(folder.resolve("long.csv"), csv);
        String jar = system.workingFolder().resolve("app.jar").toString();

        var outcome = Command.of(
                        Jvm.JAVA,
                        "-Xmx50m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-jar",
                        jar,
                        "prices",
                        "import",
                        "--dry-run",
                        file.toString())
                .run();

        assertThat(outcome.exitCode()).as(outcome.tail()).isZero();
        assertThat(outcome.lines()).filteredOn(it -> it.startsWith("ART-")).hasSize(50_000);
    }

    @Test
    void a_service_starts_with_its_secrets_in_files_and_passes_its_health_check(Rig rig) throws Exception {
        Image image = services.get("user-service");
        var environment = new HashMap<>(rig.service("user-service").environment());
        Path secrets = Files.createDirectory(folder.resolve("user-secrets"));
        Files.writeString(secrets.resolve("RABBITMQ_PASSWORD"), environment.remove("RABBITMQ_PASSWORD"));
        String port = Integer.toString(Ports.anyFree());
        environment.putAll(Map.of("SECRETS", secrets.toString(), "MICRONAUT_SERVER_PORT", port));
        Path log = folder.resolve("user-service.log");
        Process service = image.run(environment).redirectOutput(log.toFile()).start();
        try {
            var edge = new Edge(URI.create("http://127.0.0.1:" + port));
            await().atMost(Duration.ofMinutes(3)).until(() -> !service.isAlive() || edge.isReady());

            var healthCheck = new Image(image.root(), image.workingFolder(), environment, List.of("healthy"));
            assertThat(output(healthCheck, Map.of())).as(Files.readString(log)).contains("returned 200");
            assertThat(log).content().contains("{\"");
        } finally {
            service.destroy();
            service.waitFor();
        }
        rig.awaitReady();
    }

    @Test
    void the_setup_has_the_brokers_definitions() {
        assertThat(new Home(system.workingFolder()).definitions())
                .hasSameTextualContentAs(new Home(PROJECT).definitions());
    }

    @Test
    void the_check_of_the_env_file_knows_the_settings_of_the_services(@TempDir Path checkout) throws IOException {
        Files.createDirectories(checkout.resolve(DotEnvCheck.LISTS));
        Files.writeString(checkout.resolve(".env"), "PAYMENT_PROVIDER=stripe\nUSER_CREDIT_LIMITS=false\n");
        String jar = system.workingFolder().resolve("app.jar").toString();

        var check = Command.of(Jvm.JAVA, "-cp", jar, DotEnvCheck.class.getName(), checkout.toString())
                .run();

        assertThat(check.succeeded()).isFalse();
        assertThat(check.tail()).contains("from PAYMENTS_PROVIDER", "from USERS_CREDIT_LIMITS");
    }

    @Test
    void the_tools_manage_listeners_on_an_external_broker_if_one_is_named(Rig rig) throws Exception {
        var admin = rig.broker().admin();
        String login = "://%s:%s@127.0.0.1:".formatted(admin.user(), admin.password());
        var variables = Map.of(
                "WARREN_TOOLS_SECRETS", folder + "/none",
                "WARREN_AMQP_URI",
                        "amqp" + login + rig.broker().port() + "/"
                                + rig.broker().vhost(),
                "WARREN_AMQP_ADMIN_URI", "http" + login + admin.uri().getPort());

        assertThat(output(system, variables, "listener", "list")).containsAnyOf("no listeners", "bound to");
    }

    @Test
    void the_tools_sign_a_token_with_the_secret_of_the_volume() throws Exception {
        Path secret = Files.createDirectories(folder.resolve("secrets/setup")).resolve("EDGE_SECURITY_SECRET");
        Files.writeString(secret, Secrets.newPassword() + Secrets.newPassword());

        String token = output(system, Map.of("WARREN_TOOLS_SECRETS", folder + "/secrets"), "token", "--operator");

        assertThat(token).containsPattern("(?m)^eyJ[\\w-]+\\.[\\w-]+\\.[\\w-]+$");
    }

    /** Only a Compose network resolves the containers' names, so a proxy receives the requests. */
    @Test
    void the_tools_know_each_service_by_name_and_send_the_token_of_a_file() throws Exception {
        var requests = new CopyOnWriteArrayList<String>();
        HttpServer proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        proxy.createContext("/", exchange -> {
            requests.add(exchange.getRequestURI().getAuthority() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("{\"items\": []}".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        proxy.start();
        try {
            Path token = Files.writeString(folder.resolve("token"), "\uFEFFa.b.c\r\n");
            String proxied = "-Dhttp.proxyHost=127.0.0.1 -Dhttp.proxyPort="
                    + proxy.getAddress().getPort();

            output(
                    system,
                    Map.of(
                            "WARREN_TOOLS_SECRETS",
                            folder + "/none",
                            "WARREN_TOKEN_FILE",
                            token.toString(),
                            "JDK_JAVA_OPTIONS",
                            proxied),
                    "dead-letters",
                    "list");
        } finally {
            proxy.stop(0);
        }

        assertThat(requests)
                .containsExactlyElementsOf(SystemTopology.PARTICIPANTS.stream()
                        .map(service -> service.name() + ":8080 Bearer a.b.c")
                        .toList());
    }

    private static String output(Image image, Map<String, String> variables, String... arguments) throws Exception {
        Process process = image.run(variables, arguments).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
