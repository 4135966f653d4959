package dev.warren.system.bench;

import com.rabbitmq.client.Connection;
import dev.warren.local.DatabaseRole;
import dev.warren.local.DebianPackage;
import dev.warren.local.LocalPostgres;
import dev.warren.local.RabbitAdmin;
import dev.warren.local.RabbitNode;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.Secrets;
import dev.warren.system.launcher.Home;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;

/** The private PostgreSQL server and RabbitMQ node of a contest, and the contestants' processes that use them. */
final class ContestServers implements AutoCloseable {

    private final Home home;
    private final Path folder;
    private final LocalPostgres postgres;
    private final RabbitNode broker;
    private final List<ContestantProcess> contestants = new CopyOnWriteArrayList<>();

    /** Deletes what the previous contest left, and blocks until both servers are ready. */
    ContestServers(Home home) throws IOException, SQLException {
        this.home = home;
        folder = home.local().resolve("contest");
        LocalPostgres.in(folder.resolve("postgres"), home.programs()).stop();
        RabbitNode.attach(folder.resolve("broker")).ifPresent(RabbitNode::kill);
        Folders.delete(folder);
        postgres = LocalPostgres.in(folder.resolve("postgres"), home.programs());
        broker = RabbitNode.in(folder.resolve("broker"), "/");
        // Both servers would outlive this JVM if it is interrupted.
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "contest-at-exit"));
        try {
            startDatabase();
            broker.start(DebianPackage.requireBroker(line -> {}));
        } catch (SQLException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** The server records the time of each commit. */
    private void startDatabase() throws SQLException {
        int port = Ports.anyFree();
        postgres.start(port);
        try (var connection = postgres.connectAsSuperuser("postgres");
                var statement = connection.createStatement()) {
            statement.execute("alter system set track_commit_timestamp = on");
        }
        postgres.stop();
        postgres.start(port);
    }

    LocalPostgres postgres() {
        return postgres;
    }

    RabbitAdmin brokerAdmin() {
        return broker.admin();
    }

    /** Creates a contestant's database with one table, and returns the database's owner. */
    DatabaseRole createDatabase(String name, String table, String columns) throws SQLException {
        var owner = new DatabaseRole(name, Secrets.newPassword());
        postgres.createDatabase(name, owner, new DatabaseRole(name + "-reader", Secrets.newPassword()));
        try (var connection = postgres.connectAsSuperuser(name);
                var statement = connection.createStatement()) {
            statement.execute("create table %s (%s)".formatted(table, columns));
            statement.execute("grant all on %s to public".formatted(table));
        }
        return owner;
    }

    /** @param port of the server, or of a proxy in front of it */
    static String jdbcUrl(DatabaseRole owner, int port) {
        return "jdbc:postgresql://127.0.0.1:%s/%s?user=%s&password=%s"
                .formatted(port, owner.name(), owner.name(), owner.password());
    }

    String brokerUri(String vhost) {
        var admin = broker.admin();
        return "amqp://%s:%s@127.0.0.1:%s/%s"
                .formatted(
                        RabbitAdmin.encoded(admin.user()),
                        RabbitAdmin.encoded(admin.password()),
                        broker.amqpPort(),
                        vhost);
    }

    Connection connectToBroker(String vhost) throws IOException {
        try {
            return broker.admin()
                    .connections("127.0.0.1", broker.amqpPort(), vhost)
                    .newConnection();
        } catch (TimeoutException e) {
            throw new IOException(e);
        }
    }

    private String jar(String module) {
        return home.project()
                .resolve("tools/contest/%s/target/contestant.jar".formatted(module))
                .toString();
    }

    /** Starts a contestant from a module in {@code tools/contest}. {@link #close} stops it before the servers. */
    ContestantProcess start(String name, String module, String mainClass, Map<String, String> environment)
            throws IOException {
        var arguments = List.of("-cp", jar(module), "dev.warren.contest." + mainClass);
        var contestant = new ContestantProcess(name, arguments, environment, folder.resolve(name + ".log"));
        contestants.add(contestant);
        return contestant;
    }

    CpuTime cpu(ContestantProcess contestant) {
        var pids = new LinkedHashMap<String, Long>();
        pids.put("JVM", contestant.pid());
        pids.put("database", postgres.process().orElseThrow().pid());
        pids.put("broker", broker.process().orElseThrow().pid());
        return CpuTime.of(pids);
    }

    @Override
    public void close() {
        contestants.forEach(ContestantProcess::close);
        broker.stop();
        postgres.stop();
    }
}
