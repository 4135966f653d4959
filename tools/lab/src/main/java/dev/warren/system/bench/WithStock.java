package dev.warren.system.bench;

import dev.warren.local.internal.servers.LocalPostgres;
import dev.warren.local.internal.system.DatabaseRole;
import dev.warren.local.internal.system.Secrets;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.launcher.ProcessLauncher;
import dev.warren.system.shop.Variables;
import dev.warren.system.topology.Definitions;
import dev.warren.system.topology.DescribedService;
import dev.warren.system.topology.SystemTopology;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Adds a build's own template {@code stock} to its deployment, as {@code ./warren up --with} does. */
final class WithStock implements Deployment {
    static final String NAME = "stock";

    private final String password = Secrets.newPassword();
    private final Deployment shop;
    private final Build build;
    private final Path folder;
    private final DescribedService stock;

    /** @param folder the folder of the deployment */
    WithStock(Deployment shop, Build build, Path folder) {
        this.shop = shop;
        this.build = build;
        this.folder = folder;
        this.stock = DescribedService.in(build.stock());
    }

    DescribedService stock() {
        return stock;
    }

    /** Gives every broker user a new password, because the import replaces the users. */
    @Override
    public void start() {
        shop.start();
        Servers servers = shop.servers();
        String definitions = build.definitionsWithStock(folder.resolve("definitions.json"));
        new ManagementApi(servers.management(), servers.user(), servers.password())
                .importDefinitions(Definitions.withPasswords(definitions, user -> password));
        postgres().createDatabase(stock.database(), owner(), application());
    }

    /** Attaches to the server that the deployment has started, so it needs no programs. */
    private LocalPostgres postgres() {
        return LocalPostgres.in(folder.resolve("postgres"), folder.resolve("programs"));
    }

    private DatabaseRole application() {
        return new DatabaseRole(stock.database(), password);
    }

    private DatabaseRole owner() {
        return new DatabaseRole(stock.database() + "_owner", password);
    }

    @Override
    public void restartDatabase() {
        shop.restartDatabase();
    }

    @Override
    public Connection connect(String service) throws SQLException {
        return service.equals(NAME) ? postgres().connectAsSuperuser(stock.database()) : shop.connect(service);
    }

    @Override
    public ProcessBuilder service(String name, String databaseUrl) {
        ProcessBuilder process = name.equals(NAME) ? stockProcess(databaseUrl) : shop.service(name, databaseUrl);
        Servers servers = shop.servers();
        process.environment()
                .putAll(Variables.ofBroker(
                        "127.0.0.1:" + servers.brokerPort(),
                        servers.management().toString(),
                        SystemTopology.VHOST,
                        name,
                        password));
        return process;
    }

    private ProcessBuilder stockProcess(String databaseUrl) {
        var process = new ProcessBuilder(ProcessLauncher.shell(Objects.requireNonNull(stock.run()))
                        .command())
                .directory(stock.folder().toFile());
        Map<String, String> environment = process.environment();
        environment.putAll(
                Variables.ofDatabase(databaseUrl.formatted(stock.database()), application(), Optional.of(owner())));
        environment.put("RABBITMQ_REQUESTED_HEARTBEAT", "5");
        return process;
    }

    @Override
    public Servers servers() {
        return shop.servers();
    }

    @Override
    public void stop() {
        shop.stop();
    }
}
