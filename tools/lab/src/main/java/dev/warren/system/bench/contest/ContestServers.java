package dev.warren.system.bench.contest;

import com.rabbitmq.client.Connection;
import dev.warren.system.launcher.Home;
import dev.warren.system.rig.Broker;
import dev.warren.system.rig.Database;
import dev.warren.system.rig.IsolatedServers;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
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

    /** Starts a contestant, whose database has this table. {@link #close} stops it. */
    ContestantProcess start(ContestEntry entry, String table, String columns) throws IOException, SQLException {
        var command = new ProcessBuilder(ContestantProcess.command(
                home.project(), entry.module(), "dev.warren.contest." + entry.mainClass(), "-Xmx512m"));
        return new ContestantProcess(
                servers, entry.name(), table, columns, command, folder.resolve(entry.name() + ".log"));
    }

    void beforeClose(Runnable endClient) {
        servers.beforeClose(endClient);
    }

    @Override
    public void close() {
        servers.close();
    }
}
