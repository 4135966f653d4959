package dev.warren.system.bench;

import dev.warren.local.BuiltJar;
import dev.warren.local.DatabaseRole;
import dev.warren.local.DebianPackage;
import dev.warren.local.LocalPostgres;
import dev.warren.local.RabbitAdmin;
import dev.warren.local.RabbitNode;
import dev.warren.local.Together;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.Jvm;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.Secrets;
import dev.warren.system.launcher.BrokerPart;
import dev.warren.system.launcher.DatabasePart;
import dev.warren.system.launcher.Definitions;
import dev.warren.system.launcher.ServicePart;
import dev.warren.system.topology.DescribedService;
import dev.warren.system.topology.SystemTopology;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.postgresql.Driver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sets a system up with the launcher's own JVM flags, broker definitions and server settings. */
public final class LocalDeployment implements Deployment {
    private static final Logger log = LoggerFactory.getLogger(LocalDeployment.class);

    private final String password = Secrets.newPassword();
    private final Map<String, String> databases = SystemTopology.PARTICIPANTS.stream()
            .collect(Collectors.toMap(it -> it.name(), DescribedService::databaseOf));
    private final Path project;
    private final Path folder;
    private final RabbitNode broker;
    private final LocalPostgres postgres;

    /**
     * Stops the servers that an earlier run left in the folder, and empties it.
     *
     * @param programs where PostgreSQL's programs are unpacked
     */
    public LocalDeployment(Path project, Path folder, Path programs) {
        this.project = project;
        this.folder = folder;
        // DriverManager finds the drivers of only one class loader. The call makes this loader's driver register
        // itself.
        Driver.isRegistered();
        RabbitNode.attach(folder.resolve("broker")).ifPresent(RabbitNode::kill);
        LocalPostgres.in(folder.resolve("postgres"), programs).stop();
        Folders.delete(folder);
        broker = RabbitNode.in(folder.resolve("broker"), SystemTopology.VHOST);
        postgres = LocalPostgres.in(folder.resolve("postgres"), programs);
    }

    @Override
    public void start() {
        Together.run(Stream.of(this::startBroker, this::startDatabase));
    }

    private void startBroker() {
        broker.start(DebianPackage.requireBroker(log::info));
        String definitions = SystemTopology.definitions(broker.vhost());
        broker.admin().importDefinitions(Definitions.withPasswords(definitions, user -> password));
    }

    private void startDatabase() {
        postgres.start(Ports.anyFree());
        databases.values().forEach(name -> postgres.createDatabase(name, owner(name), role(name)));
    }

    private DatabaseRole role(String name) {
        return new DatabaseRole(name, password);
    }

    private DatabaseRole owner(String database) {
        return role(database + "_owner");
    }

    private String databaseOf(String service) {
        return Optional.ofNullable(databases.get(service))
                .orElseThrow(() -> new IllegalArgumentException("The build has no service named " + service));
    }

    @Override
    public void restartDatabase() {
        postgres.stop();
        postgres.start(postgres.port());
    }

    @Override
    public Connection connect(String service) throws SQLException {
        return postgres.connectAsSuperuser(databaseOf(service));
    }

    @Override
    public ProcessBuilder service(String name, String databaseUrl) {
        var jar = new BuiltJar(project, folder.resolve("running"), name);
        // Only a first instance writes a startup archive, and a measurement must not change the build.
        var process = new ProcessBuilder(Jvm.command(ServicePart.arguments(jar, jar.copied(), false, List.of())));
        String database = databaseOf(name);
        Map<String, String> environment = process.environment();
        environment.putAll(DatabasePart.environment(
                databaseUrl.formatted(database), role(database), Optional.of(owner(database))));
        environment.putAll(BrokerPart.environment(
                "127.0.0.1:" + broker.amqpPort(), broker.admin().uri().toString(), broker.vhost(), name, password));
        environment.put("RABBITMQ_REQUESTED_HEARTBEAT", "5");
        environment.put("EDGE_LOG_FORMAT", "text");
        environment.put("WARREN_SETTINGS_FILE", folder.resolve("settings.jsonl").toString());
        return process;
    }

    @Override
    public Servers servers() {
        RabbitAdmin admin = broker.admin();
        return new Servers(
                broker.process().orElseThrow().pid(),
                broker.amqpPort(),
                admin.uri(),
                admin.user(),
                admin.password(),
                postgres.process().orElseThrow().pid(),
                postgres.port());
    }

    @Override
    public void stop() {
        broker.kill();
        postgres.stopImmediately();
    }
}
