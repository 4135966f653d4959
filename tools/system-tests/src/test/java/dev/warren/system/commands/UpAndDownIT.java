package dev.warren.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.fixtures.EarlyStart;
import dev.warren.local.internal.servers.RabbitInstallation;
import dev.warren.local.internal.servers.RabbitNode;
import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.local.internal.servers.TestFolders;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Jvm;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.launcher.DatabasePart;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.LaunchSettings;
import dev.warren.system.launcher.PreviousStart;
import dev.warren.system.launcher.Running;
import dev.warren.system.launcher.StateFile;
import dev.warren.system.rig.NeedsNoSystem;
import dev.warren.system.shop.Service;
import dev.warren.system.topology.Listeners;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The real broker, database and mail sink with stand-ins for the services, in a project folder of their own. */
@NeedsNoSystem
@Order(Order.DEFAULT)
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UpAndDownIT {
    private static final List<Integer> PORTS = List.of(5672, 15672, 8080, 8081, 8082, 8083, 8084, 1025, 8025);

    @TempDir
    Path project;

    /** A service that is no part of the project. */
    @TempDir
    Path own;

    @BeforeEach
    void a_built_project_on_a_machine_with_free_ports() throws IOException {
        assumeThat(PORTS).as("the usual ports are free").allMatch(Ports::isFree);
        assumeThat(RabbitInstallation.find()).isPresent();
        Files.createSymbolicLink(
                project.resolve("tools"), Path.of("..").toAbsolutePath().normalize());
        PrivateFile.createFolders(project.resolve(".warren"));
        Files.createSymbolicLink(
                project.resolve(".warren/programs"), Files.createDirectories(TestFolders.postgresPrograms()));
        link("pom.xml");
        for (Service service : Service.ALL) {
            Path target = project.resolve(service.label()).resolve("target");
            Files.createDirectories(target.resolve("lib"));
            link(service.label() + "/pom.xml");
            writeStub(target.resolve(service.label() + ".jar"));
        }
        writeStub(Files.createDirectories(own).resolve("stock.jar"));
        Files.writeString(own.resolve("service.yml"), """
                name: stock
                noun: item
                consumes: order.placed.v2
                database: true
                run: "'%s/bin/java' -jar stock.jar"
                """.formatted(System.getProperty("java.home")));
    }

    private void link(String file) throws IOException {
        Files.createSymbolicLink(
                project.resolve(file), Path.of("../..", file).toAbsolutePath().normalize());
    }

    @AfterEach
    void leave_nothing() throws Exception {
        if (Files.exists(project.resolve(".warren"))) {
            warren(Map.of(), "down");
        }
        Files.deleteIfExists(project.resolve("tools"));
    }

    /** It comes first, so that a complete start writes the CDS archive of all later commands. */
    @Test
    @Order(1)
    void comes_up_heals_and_goes_down_as_often_as_asked() throws Exception {
        earlyStart("start");
        long startedEarly = RabbitNode.attach(project.resolve(".warren/broker"))
                .orElseThrow()
                .process()
                .orElseThrow()
                .pid();
        assertThat(new DatabasePart(new Home(project), Map.of()).isOursRunning())
                .isTrue();
        assertThat(warren(Map.of(), "up"))
                .satisfies(UpAndDownIT::succeeded)
                .satisfies(says("Warren is up."))
                .satisfies(says("a local node, on port 5672, because Docker or its RabbitMQ image is not available"))
                .satisfies(says("sign in as warren-admin with the password in .warren/secrets/broker-admin"))
                .satisfies(says("The live page: http://127.0.0.1:8080/\nNext: ./warren demo"));
        earlyStart("undo");
        assertThat(Running.in(new Home(project)).pids()).containsEntry("broker", startedEarly);
        JsonNode status = status();
        ManagementApi broker = admin(status.path("broker").path("management"));
        String rights = "permissions/warren/order-service";
        JsonNode granted = broker.get(rights);
        // As an earlier release left it.
        broker.grant("order-service", "warren", "^$", "^$", "^$");
        String journal = "policies/warren/events.journal";
        JsonNode raised = broker.get(journal);
        raised.withObject("definition").put("max-age", "90D");
        broker.put(journal, raised);
        assertThat(warren(Map.of(), "up"))
                .satisfies(UpAndDownIT::succeeded)
                .satisfies(says("Warren is already running."));
        assertThat(broker.get(rights)).isEqualTo(granted);
        assertThat(broker.get(journal)).isEqualTo(raised);
        assertThat(status.path("running").asBoolean()).isTrue();
        assertThat(status.path("broker").path("amqp").path("uri").asText()).isEqualTo("amqp://127.0.0.1:5672/warren");
        assertThat(status.path("broker").path("management").path("password").asText())
                .hasSize(32)
                .isEqualTo(Files.readString(project.resolve(".warren/secrets/broker-admin")));

        long killed = pid(status, "payment-service");
        ProcessHandle victim = ProcessHandle.of(killed).orElseThrow();
        victim.destroyForcibly();
        victim.onExit().get(2, TimeUnit.MINUTES);
        assertThat(warren(Map.of(), "up"))
                .satisfies(UpAndDownIT::succeeded)
                .satisfies(says("Starting the missing components: payment-service"));
        JsonNode healed = status();
        assertThat(pid(healed, "payment-service")).isNotEqualTo(killed);
        assertThat(pid(healed, "order-service")).isEqualTo(pid(status, "order-service"));

        aCopyOfTheCheckoutStopsNothing();
        scales(healed);
        reportsTheDeadLettersOfAListener();
        takesSomebodyElseAlong(broker);
        appliesSettingsAndNewCode();
        aBrokenServiceStopsNoOther();
        takesAServiceBackFromAnIdeForADebugger();
        assertThat(warren(Map.of(), "up", "--fresh"))
                .satisfies(says("STILL_RUNNING"))
                .extracting(Run::exitCode)
                .isEqualTo(1);

        assertThat(warren(Map.of(), "down")).satisfies(UpAndDownIT::succeeded).satisfies(says("Warren is down."));
        assertThat(PORTS).allMatch(Ports::isFree);
        assertThat(warren(Map.of(), "status").exitCode()).isEqualTo(3);
        aPlainUpStartsTheSameShop();
        assertThat(warren(Map.of(), "down", "--forget")).satisfies(says("NOT_CONFIRMED"));
        assertThat(project.resolve(".warren/postgres")).exists();
        assertThat(warren(Map.of(), "down", "--forget", "--yes"))
                .satisfies(UpAndDownIT::succeeded)
                .satisfies(says("Warren is not running."));
        assertThat(PreviousStart.load(new Home(project))).isEqualTo(PreviousStart.NONE);
        assertThat(warren(Map.of(), "restart")).satisfies(says("NOT_RUNNING"));
        assertThat(project.resolve(".warren/postgres")).doesNotExist();
    }

    private void aCopyOfTheCheckoutStopsNothing() throws Exception {
        Path copy = project.resolve("copy");
        for (String file : List.of("origin", "state.json", "broker/node.json", "postgres/postgres.json")) {
            PrivateFile.write(
                    copy.resolve(".warren").resolve(file),
                    Files.readString(project.resolve(".warren").resolve(file)));
        }

        assertThat(warren(copy, Map.of(), "down"))
                .satisfies(says("is a copy of"))
                .satisfies(says("Warren is not running."));
    }

    private void aBrokenServiceStopsNoOther() throws Exception {
        long untouched = pid(status(), "order-service");
        assertThat(warren(Map.of("STUB_FAILS", "stock"), "restart", "stock"))
                .satisfies(
                        says("SERVICE_NOT_READY: stock exited during startup:\n  told to fail\nThe whole log is in"));

        for (String command : List.of("restart user-service", "up")) {
            var environment = Map.of("STUB_FAILS", "stock", "USERS_CREDIT_LIMITS", command, "STOCK_LIMIT", "1");
            Run run = warren(environment, command.split(" "));

            assertThat(run).satisfies(says("Not ready: stock.")).satisfies(says("Not stored: STOCK_LIMIT."));
            assertThat(run.exitCode()).isEqualTo(1);
            assertThat(Ports.isFree(8081)).as("user-service has stopped").isFalse();
            assertThat(LaunchSettings.read(new Home(project)).orElseThrow().values())
                    .containsEntry("USERS_CREDIT_LIMITS", command)
                    .doesNotContainKey("STOCK_LIMIT");
        }

        RunningProcess.of(pid(
                        new ObjectMapper()
                                .readTree(warren(Map.of(), "status", "--json").output()),
                        "user-service"))
                .orElseThrow()
                .stop(Duration.ZERO);
        assertThat(warren(Map.of("STUB_FAILS", "stock"), "up")).satisfies(says("Not ready: stock."));
        assertThat(Ports.isFree(8081)).as("user-service has stopped").isFalse();
        assertThat(RunningProcess.of(untouched).filter(RunningProcess::isAlive)).isPresent();

        assertThat(warren(Map.of("INFO_TEAM", "a"), "up")).satisfies(UpAndDownIT::succeeded);
        assertThat(warren(Map.of("INFO_TEAM", "b", "STUB_FAILS", "user-service"), "up"))
                .satisfies(says("Not stored: INFO_TEAM."));
        assertThat(warren(Map.of("INFO_TEAM", "a"), "up")).satisfies(says("Restarting stock to apply INFO_TEAM."));
    }

    private void takesAServiceBackFromAnIdeForADebugger() throws Exception {
        Path options = project.resolve(".warren/ide/user-service.args");
        succeeded(warren(Map.of(), "restart", "user-service", "--ide"));
        assertThat(options).exists();

        Run debugged = warren(Map.of(), "restart", "user-service", "--debug");

        succeeded(debugged);
        String notice = debugged.output().lines().toList().getLast();
        assertThat(notice).startsWith("A debugger can attach to user-service at 127.0.0.1:");
        assertThat(options).doesNotExist();
        byte[] handshake = "JDWP-Handshake".getBytes(StandardCharsets.US_ASCII);
        try (var debugger = new Socket("127.0.0.1", Integer.parseInt(notice.substring(notice.lastIndexOf(':') + 1)))) {
            debugger.getOutputStream().write(handshake);
            assertThat(debugger.getInputStream().readNBytes(handshake.length)).isEqualTo(handshake);
        }
    }

    private void aPlainUpStartsTheSameShop() throws Exception {
        var home = new Home(project);
        assertThat(warren(Map.of(), "down"))
                .satisfies(says("./warren up --with " + own + " --scale payment-service=2"))
                .satisfies(says("USERS_CREDIT_LIMITS"));
        // As a secured start would have left it, which saves a start.
        var record = (ObjectNode)
                new ObjectMapper().readTree(PreviousStart.file(home).toFile());
        PrivateFile.writeJson(
                PreviousStart.file(home), record.put("secured", true).put("approvals", "stock"));

        assertThat(warren(Map.of(), "up")).satisfies(UpAndDownIT::succeeded);
        assertThat(StateFile.of(home).read().secured()).isTrue();
        assertThat(LaunchSettings.read(home).orElseThrow().values())
                .containsEntry("ORDERS_APPROVALS", "stock")
                .doesNotContainKey("USERS_CREDIT_LIMITS");
        long stock = pid(status(), "stock");

        assertThat(warren(Map.of(), "up", "--no-secure")).satisfies(says("already running with --secure"));
        assertThat(warren(Map.of("ORDER_APPROVALS", "stock"), "up"))
                .satisfies(says("SETTINGS: "))
                .satisfies(says("ORDERS_APPROVALS"));
        assertThat(warren(Map.of(), "up", "--without", "stock"))
                .satisfies(UpAndDownIT::succeeded)
                .satisfies(says("Restarting order-service to apply ORDERS_APPROVALS."));
        assertThat(RunningProcess.of(stock).filter(RunningProcess::isAlive)).isEmpty();
        aUsedVirtualHostIsDeletedOnlyWithConsent(admin(status().at("/broker/management")));

        assertThat(warren(Map.of(), "down"))
                .satisfies(UpAndDownIT::succeeded)
                .satisfies(run -> assertThat(run.output()).endsWith("  ./warren up --secure\n"));
    }

    /** A second checkout names the broker of the first. Its start ends at a taken port, after the question. */
    private void aUsedVirtualHostIsDeletedOnlyWithConsent(ManagementApi broker) throws Exception {
        Path second = Files.createDirectories(own.resolve("second"));
        Path data = Files.createDirectories(second.resolve(".warren/logs"));
        var named = Map.of(
                "WARREN_AMQP_URI",
                "amqp://127.0.0.1:5672",
                "WARREN_AMQP_ADMIN_URI",
                "http://%s:%s@127.0.0.1:15672".formatted(broker.user(), ManagementApi.encoded(broker.password())));

        for (String command : List.of("up", "up --fresh")) {
            assertThat(warren(second, named, command.split(" ")))
                    .satisfies(says("Delete the virtual host warren of the broker at http://127.0.0.1:15672 (queues:"))
                    .satisfies(says("NOT_CONFIRMED"));
        }
        assertThat(data).exists();
        // A checkout whose own broker has its queues leaves a broker that it only finds on the usual port alone.
        var found = Map.of("WARREN_AMQP_ADMIN_URI", named.get("WARREN_AMQP_ADMIN_URI"));
        PrivateFile.write(EarlyStart.nodeWasLast(second.resolve(".warren/broker")), "");
        assertThat(warren(second, found, "up", "--yes", "--port", "8080")).satisfies(says("PORT_IN_USE"));
        assertThat(broker.queues("warren")).isNotEmpty();

        assertThat(warren(second, named, "up", "--yes", "--port", "8080")).satisfies(says("PORT_IN_USE"));
        assertThat(broker.get("vhosts").findValuesAsText("name")).doesNotContain("warren");
    }

    private void reportsTheDeadLettersOfAListener() throws Exception {
        var running = Running.in(new Home(project));
        var listeners = new Listeners(running.admin(), running.administrator());
        listeners.add("erp", Set.of("order.fulfilled.v1"), false);
        try (var connection = listeners.broker().newConnection();
                var channel = connection.createChannel()) {
            channel.basicPublish("erp.listener", "erp.listener.dead", null, new byte[1]);
        }
        await().until(() -> Listeners.deadLetters(running.admin(), "warren"), Map.of("erp", 1L)::equals);

        assertThat(warren(Map.of(), "status"))
                .satisfies(UpAndDownIT::succeeded)
                .satisfies(says("./warren listener redrive erp"));
        listeners.remove("erp");
    }

    /** Whatever that is written in, beside those that run. */
    private void takesSomebodyElseAlong(ManagementApi broker) throws Exception {
        assertThat(warren(Map.of(), "up", "--with", own.toString()))
                .satisfies(UpAndDownIT::succeeded)
                .satisfies(says("Starting the missing components: stock"))
                .satisfies(says("  from " + own));
        assertThat(pid(status(), "stock")).isPositive();
        assertThat(Running.in(new Home(project)).live().edges())
                .as("whom the checker asks")
                .containsKey("order-service@8080")
                .doesNotContainKey("stock@8084");
        assertThat(broker.bindings("warren"))
                .anyMatch(binding -> binding.destination().equals("stock.events")
                        && binding.routingKey().equals("order.placed.v2"));
        assertThat(broker.get("permissions/warren/stock").path("read").asText()).contains("stock\\.events");
    }

    private void appliesSettingsAndNewCode() throws Exception {
        JsonNode before = status();
        Path seen = project.resolve("user-service.setting");
        assertThat(warren(Map.of("USERS_CREDIT_LIMITS", "false", "NOTIFICATIONS_SMTP_PORT", "25"), "up"))
                .satisfies(UpAndDownIT::succeeded)
                .satisfies(says("Restarting user-service to apply USERS_CREDIT_LIMITS."))
                .satisfies(says("NOTIFICATIONS_SMTP_PORT has no effect"));
        assertThat(seen).hasContent("false");
        assertThat(warren(Map.of("WARREN_JDBC_URL_USERS", "jdbc:postgresql://127.0.0.1:1/users"), "up"))
                .satisfies(
                        says("STILL_RUNNING: Warren is already running without this value of WARREN_JDBC_URL_USERS"));

        Files.delete(seen);
        writeStub(project.resolve("user-service/target/user-service.jar"));
        Files.writeString(own.resolve("stock.log"), "not code");
        assertThat(warren(Map.of(), "up"))
                .satisfies(says("Warren is already running."))
                .satisfies(says("The code of user-service has changed"))
                .satisfies(run -> assertThat(run.output()).containsOnlyOnce("has changed"));
        assertThat(seen).doesNotExist();

        Files.writeString(own.resolve("stock.py"), "");
        assertThat(warren(Map.of(), "restart", "user-service"))
                .satisfies(UpAndDownIT::succeeded)
                .satisfies(says("The code of stock has changed"))
                .satisfies(run -> assertThat(run.output()).containsOnlyOnce("has changed"));
        assertThat(seen).as("the setting of the earlier up").hasContent("false");
        JsonNode after = status();
        for (String other : List.of("order-service", "notification-service", "stock")) {
            assertThat(pid(after, other)).isEqualTo(pid(before, other));
        }
        assertThat(warren(Map.of(), "restart", "users")).satisfies(says("NO_SUCH_SERVICE"));
    }

    /** More instances and fewer again, while the first ones go on. */
    private void scales(JsonNode before) throws Exception {
        assertThat(warren(Map.of(), "up", "--scale", "user-service=3", "--scale", "payment-service=2"))
                .satisfies(UpAndDownIT::succeeded)
                .satisfies(says("user-service-3"))
                .satisfies(says("payment-service-2"));
        JsonNode scaled = status();
        assertThat(scaled.path("services"))
                .hasSize(Service.ALL.size() + 3)
                .allSatisfy(it -> assertThat(it.path("registered").asText()).isEqualTo("UP"));
        assertThat(warren(Map.of(), "up"))
                .satisfies(UpAndDownIT::succeeded)
                .satisfies(says("Warren is already running."));

        assertThat(warren(Map.of(), "up", "--scale", "user-service=1"))
                .satisfies(UpAndDownIT::succeeded)
                .satisfies(says("stopped"));
        assertThat(RunningProcess.of(pid(scaled, "user-service-3")).filter(RunningProcess::isAlive))
                .isEmpty();
        JsonNode fewer = status();
        assertThat(fewer.path("services")).hasSize(Service.ALL.size() + 1);
        for (Service service : Service.ALL) {
            assertThat(pid(fewer, service.label())).isEqualTo(pid(before, service.label()));
        }
    }

    @Test
    void a_chosen_port_that_is_taken_is_named_and_nothing_is_started() throws Exception {
        try (ServerSocket taken = new ServerSocket(8082, 1, InetAddress.getLoopbackAddress())) {
            Run up = warren(Map.of(), "up", "--port", "8080");

            assertThat(up.exitCode()).isEqualTo(1);
            assertThat(up.output()).contains("PORT_IN_USE: port " + taken.getLocalPort() + " for payment-service");
            assertThat(Ports.isFree(5672)).isTrue();
        }
    }

    @Test
    void a_service_that_fails_takes_down_with_it_what_was_started_beside_a_stranger_on_the_brokers_port()
            throws Exception {
        try (ServerSocket stranger = new ServerSocket(5672, 1, InetAddress.getLoopbackAddress())) {
            Run up = warren(Map.of("STUB_FAILS", "payment-service"), "up");

            assertThat(up.exitCode()).isEqualTo(1);
            assertThat(up.output())
                    .contains("port " + stranger.getLocalPort() + " is in use by process "
                            + ProcessHandle.current().pid())
                    .contains("SERVICE_NOT_READY: payment-service exited during startup")
                    .contains("told to fail");
        }
        assertThat(PORTS).allMatch(Ports::isFree);
        assertThat(project.resolve(".warren/state.json")).doesNotExist();
    }

    /** What the script runs during and after a build. */
    private void earlyStart(String action) {
        List<String> command = Jvm.brief(
                "-cp",
                "../launcher/target/launcher.jar",
                EarlyStart.class.getName(),
                action,
                project.resolve(".warren").toString());
        command.addAll(0, List.of("env", "-u", "WARREN_AMQP_URI"));
        var outcome = new Command(command, Map.of("DOCKER_HOST", "unix://" + project.resolve("docker.sock"))).run();
        assertThat(outcome.succeeded()).as(outcome.tail()).isTrue();
    }

    private record Run(int exitCode, String output) {}

    private static void succeeded(Run run) {
        assertThat(run.exitCode()).as(run.output()).isZero();
    }

    private static Consumer<Run> says(String text) {
        return run -> assertThat(run.output()).contains(text);
    }

    private JsonNode status() throws Exception {
        Run status = warren(Map.of(), "status", "--json");
        succeeded(status);
        return new ObjectMapper().readTree(status.output());
    }

    private static ManagementApi admin(JsonNode management) {
        return new ManagementApi(
                URI.create(management.path("url").asText()),
                management.path("user").asText(),
                management.path("password").asText());
    }

    private static long pid(JsonNode status, String name) {
        for (JsonNode service : status.path("services")) {
            if (service.path("name").asText().equals(name)) {
                return service.path("pid").asLong();
            }
        }
        throw new AssertionError(name + " is not in " + status);
    }

    private Run warren(Map<String, String> environment, String... arguments) throws Exception {
        return warren(project, environment, arguments);
    }

    private Run warren(Path checkout, Map<String, String> environment, String... arguments) throws Exception {
        ProcessBuilder builder = Script.warren(checkout, arguments);
        builder.environment().put("KNOWN", project.resolve("known").toString());
        // An engine that does not answer: the broker is the installed one.
        builder.environment().put("DOCKER_HOST", "unix://" + project.resolve("docker.sock"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes());
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        return new Run(process.exitValue(), output);
    }

    private static void writeStub(Path jar) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, StubService.class.getName());
        String name = StubService.class.getName().replace('.', '/') + ".class";
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream out = new JarOutputStream(file, manifest);
                InputStream code = StubService.class.getClassLoader().getResourceAsStream(name)) {
            out.putNextEntry(new JarEntry(name));
            code.transferTo(out);
        }
    }
}
