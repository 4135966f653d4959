package dev.warren.system.bench;

import com.rabbitmq.client.Connection;
import dev.warren.system.launcher.Home;
import dev.warren.system.rig.Broker;
import dev.warren.system.rig.Database;
import dev.warren.system.rig.IsolatedServers;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/** The isolated servers of a contest, and the contestants' processes that use them. */
final class ContestServers implements AutoCloseable {

    private final Home home;
    private final Path folder;
    private final IsolatedServers servers;

    /** Deletes what the previous contest left, and blocks until both servers are ready. */
    ContestServers(Home home) throws SQLException {
        this.home = home;
        folder = home.local().resolve("contest");
        servers = IsolatedServers.in(folder, home.programs(), List.of());
        try {
            servers.start();
            database().execute("postgres", "alter system set track_commit_timestamp = on");
            database().restart();
        } catch (SQLException | RuntimeException e) {
            close();
            throw e;
        }
    }

    Database database() {
        return servers.database();
    }

    Broker broker() {
        return servers.broker();
    }

    Connection connectToBroker(String vhost) throws IOException {
        try {
            return broker().admin()
                    .connections("127.0.0.1", broker().port(), vhost)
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
        servers.beforeClose(contestant::close);
        return contestant;
    }

    CpuTime cpu(ContestantProcess contestant) {
        var pids = new LinkedHashMap<String, Long>();
        pids.put("JVM", contestant.pid());
        pids.put("database", database().pid());
        pids.put("broker", broker().pid());
        return CpuTime.of(pids);
    }

    @Override
    public void close() {
        servers.close();
    }
}
