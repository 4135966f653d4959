package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.fixtures.BuiltJar;
import dev.warren.fixtures.MailSink;
import dev.warren.local.internal.servers.RabbitNode;
import dev.warren.local.internal.servers.TestNodes;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.http.Edge;
import dev.warren.system.shop.Service;
import dev.warren.system.shop.Variables;
import dev.warren.system.topology.Definitions;
import dev.warren.system.topology.SystemTopology;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;

/**
 * Runs the shop on one folder {@code .warren} after another, with its database, secrets and settings. The broker and the
 * services' JVMs keep running in between, because most of a cold start is spent loading classes.
 */
public final class WarmShop implements AutoCloseable {
    private static final Path FOLDER = Path.of("target/warm-shop").toAbsolutePath();

    private final RabbitNode broker = TestNodes.dedicated();
    private final MailSink mails = MailSink.start();
    private final Map<Service, Process> jvms = new LinkedHashMap<>();

    public WarmShop() throws IOException {
        Folders.delete(FOLDER);
        Files.createDirectories(FOLDER);
        for (Service service : Service.ALL) {
            jvms.put(service, launch(service));
        }
    }

    private static Process launch(Service service) throws IOException {
        BuiltJar program = new Home(Path.of("../..").toAbsolutePath().normalize()).program(service);
        try (var jar = new JarFile(program.built().toFile())) {
            List<String> command = BriefService.java(
                    program,
                    "-cp",
                    jar.getName() + File.pathSeparator + mainClassBeside(program),
                    RestartingService.class.getName(),
                    jar.getManifest().getMainAttributes().getValue("Main-Class"),
                    variablesFile(service).toString());
            return ProcessLauncher.of(command).start(log(service));
        }
    }

    /**
     * Returns a folder with only that class, because the other test classes include beans and migrations. The JVM accepts
     * the service's CDS archive only if the whole class path lies in the folder of the jar.
     */
    private static Path mainClassBeside(BuiltJar program) throws IOException {
        Path classes = program.target().resolve("warm-shop");
        String main = RestartingService.class.getName().replace('.', '/') + ".class";
        Folders.delete(classes);
        Files.createDirectories(classes.resolve(main).getParent());
        try (var code = WarmShop.class.getClassLoader().getResourceAsStream(main)) {
            Files.copy(code, classes.resolve(main));
        }
        return classes;
    }

    /**
     * Starts the folder's database, which the caller stops, and the services on a new virtual host.
     *
     * @return the gateway, once every service is ready and knows the others
     */
    public Edge start(Home home, String vhost, Map<String, String> environment) throws IOException {
        var database = new DatabasePart(home, Map.of());
        Undo undo = Undo.armed(() -> {});
        database.ensure(Service.ALL, null, undo);
        undo.keepAll();
        broker().createVhost(vhost);
        broker().importDefinitions(Definitions.withPasswords(
                SystemTopology.definitions(vhost, SystemTopology.SERVICES), home::secret));

        var ports = new HashMap<Service, Integer>();
        for (Service service : Service.ALL) {
            ports.put(service, Ports.anyFree());
            var variables = new HashMap<>(environment);
            variables.putAll(database.environmentOf(service));
            variables.putAll(Variables.ofBroker(
                    "127.0.0.1:" + broker.amqpPort(),
                    "http://127.0.0.1:" + broker.managementPort(),
                    vhost,
                    service.label(),
                    home.secret(service.label())));
            variables.putAll(ServiceEnvironment.httpPort(ports.get(service)));
            variables.putAll(ServiceEnvironment.smtpPort(mails.smtpPort()));
            variables.put("WARREN_SETTINGS_FILE", home.settings().toString());
            new ObjectMapper().writeValue(variablesFile(service).toFile(), variables);
            signal(service);
        }
        List<String> all = Service.ALL.stream().map(it -> it.at(ports.get(it))).toList();
        for (Service service : Service.ALL) {
            Edge edge = edge(ports.get(service));
            await("the start in " + log(service))
                    .failFast(this::assertAlive)
                    .until(() -> edge.isReady() && edge.known().keySet().containsAll(all));
        }
        return edge(ports.get(Service.ORDER));
    }

    /** Stops the services that were started, and keeps their JVMs. */
    public void stop() throws IOException {
        for (Service service : started()) {
            signal(service);
        }
        await().failFast(this::assertAlive).until(this::started, List::isEmpty);
    }

    public ManagementApi broker() {
        return broker.admin();
    }

    @Override
    public void close() {
        jvms.values().forEach(jvm -> jvm.destroyForcibly().onExit().join());
        mails.close();
        broker.kill();
    }

    private List<Service> started() {
        return Service.ALL.stream()
                .filter(it -> Files.exists(variablesFile(it)))
                .toList();
    }

    private void signal(Service service) throws IOException {
        var input = jvms.get(service).getOutputStream();
        input.write('\n');
        input.flush();
    }

    private void assertAlive() {
        jvms.forEach((service, jvm) -> assertThat(jvm.isAlive())
                .withFailMessage(() -> service.label() + " has exited:" + StartLog.cause(log(service), 0))
                .isTrue());
    }

    private static Edge edge(int port) {
        return new Edge(URI.create("http://127.0.0.1:" + port));
    }

    private static Path variablesFile(Service service) {
        return FOLDER.resolve(service.label() + ".json");
    }

    private static Path log(Service service) {
        return FOLDER.resolve(service.label() + ".log");
    }
}
