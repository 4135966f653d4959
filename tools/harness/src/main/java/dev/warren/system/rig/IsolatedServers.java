package dev.warren.system.rig;

import dev.warren.fixtures.RabbitCluster;
import dev.warren.fixtures.Together;
import dev.warren.local.internal.servers.LocalPostgres;
import dev.warren.local.internal.servers.RabbitNode;
import dev.warren.local.internal.system.Folders;
import dev.warren.system.topology.DescribedService;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The private broker and PostgreSQL of a test or a measurement, on free ports and in one folder. They end with this JVM
 * at the latest. Thread-safe.
 */
public final class IsolatedServers implements AutoCloseable {
    private final RigBroker broker;
    private final Database database;
    private final List<Runnable> clients = new CopyOnWriteArrayList<>();
    private boolean closed;

    /** @param newBroker is called once the folder is empty */
    IsolatedServers(Path folder, Path programs, List<DescribedService> services, Function<Path, RigBroker> newBroker) {
        clear(folder, programs);
        broker = newBroker.apply(brokerFolder(folder));
        database = new Database(databaseFolder(folder), programs, services);
        // The hook stays registered, because close() may be called by another hook, which cannot remove it.
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "servers-at-exit"));
    }

    /**
     * Clears the folder, and returns servers that are configured like the launcher's. They do not run yet.
     *
     * @param programs where PostgreSQL's programs are unpacked
     * @param services each gets its user, its queues and its database; without any, both servers start empty
     */
    public static IsolatedServers in(Path folder, Path programs, List<DescribedService> services) {
        return new IsolatedServers(folder, programs, services, it -> Broker.withDefaults(it, services));
    }

    /** Ends the servers that a killed run has left in the folder, and deletes the folder. */
    public static void clear(Path folder, Path programs) {
        RabbitCluster.find(brokerFolder(folder)).ifPresent(it -> it.running().forEach(RabbitNode::kill));
        RabbitNode.attach(brokerFolder(folder)).ifPresent(RabbitNode::kill);
        LocalPostgres.in(databaseFolder(folder), programs).stop();
        Folders.delete(folder);
    }

    private static Path brokerFolder(Path folder) {
        return folder.resolve("broker");
    }

    private static Path databaseFolder(Path folder) {
        return folder.resolve("postgres");
    }

    /** Starts both at the same time, and blocks until they accept connections. */
    public void start() {
        Together.run(Stream.of(broker::start, database::start));
    }

    /** Registers an action that ends clients of the servers. It runs before they stop, also when the JVM exits. */
    public void beforeClose(Runnable endClients) {
        clients.add(endClients);
    }

    /** Returns the broker, which may be a shared one. */
    RigBroker anyBroker() {
        return broker;
    }

    public Broker broker() {
        if (broker instanceof Broker own) {
            return own;
        }
        throw new IllegalStateException("This test needs a private broker, but the rig uses a shared one");
    }

    public Database database() {
        return database;
    }

    /** Ends the clients and then the servers. Their data and logs stay in the folder. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        try (broker;
                database) {
            clients.forEach(Runnable::run);
        } finally {
            // The hook would keep them from being collected.
            clients.clear();
        }
    }
}
