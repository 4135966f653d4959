package dev.warren.system.bench;

import dev.warren.fixtures.BuiltJar;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.launcher.ServiceEnvironment;
import dev.warren.system.rig.Broker;
import dev.warren.system.rig.Database;
import dev.warren.system.rig.IsolatedServers;
import dev.warren.system.rig.Program;
import dev.warren.system.topology.SystemTopology;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.postgresql.Driver;

/**
 * Sets a system up with the launcher's own JVM flags, broker definitions and server settings. Other builds load this
 * class by its name and call its constructor, so both must stay.
 */
public final class LocalDeployment implements Deployment {
    private final Path project;
    private final Path folder;
    private final IsolatedServers servers;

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
        servers = IsolatedServers.in(folder, programs, SystemTopology.SERVICES);
    }

    @Override
    public void start() {
        servers.start();
    }

    @Override
    public void restartDatabase() {
        servers.database().restart();
    }

    @Override
    public Connection connect(String service) throws SQLException {
        return servers.database().connect(service);
    }

    @Override
    public ProcessBuilder service(String name, String databaseUrl) {
        Broker broker = servers.broker();
        Database database = servers.database();
        // A measurement must not change the build, so it writes no startup archive.
        var program = Program.of(name, new BuiltJar(project, folder.resolve("running"), name), false);
        var process = new ProcessBuilder(program.launcher().command());
        Map<String, String> environment = process.environment();
        environment.putAll(database.environment(name, databaseUrl.formatted(database.nameFor(name))));
        environment.putAll(broker.environment(name, broker.port()));
        environment.putAll(ServiceEnvironment.localDefaults(folder.resolve("settings.jsonl")));
        return process;
    }

    @Override
    public Servers servers() {
        Broker broker = servers.broker();
        ManagementApi admin = broker.admin();
        return new Servers(
                broker.pid(),
                broker.port(),
                admin.uri(),
                admin.user(),
                admin.password(),
                servers.database().pid(),
                servers.database().port());
    }

    @Override
    public void stop() {
        servers.close();
    }
}
