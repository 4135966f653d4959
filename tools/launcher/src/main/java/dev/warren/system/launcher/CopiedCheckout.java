package dev.warren.system.launcher;

import dev.warren.fixtures.DataOrigin;
import dev.warren.fixtures.RabbitCluster;
import dev.warren.local.internal.servers.LocalPostgres;
import dev.warren.local.internal.servers.RabbitNode;
import dev.warren.local.internal.servers.RabbitNodeState;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A checkout that was copied with its {@code .warren}. Those files name the processes of the original, which the copy's
 * commands would otherwise use and stop.
 */
public record CopiedCheckout(Home home) {

    /** Makes a copy a stopped system with the same data, and returns a notice. Does nothing in any other checkout. */
    public Optional<String> separate() {
        var origin = new DataOrigin(home.local());
        Optional<Path> original = origin.original();
        if (original.isEmpty()) {
            return Optional.empty();
        }
        forgetServices();
        forgetBroker();
        forgetDatabase();
        // This comes last, so that the next command repeats an interrupted separation.
        origin.recordHere();
        return Optional.of("%s is a copy of %s. It keeps the copied data, and gets its own servers and services."
                .formatted(home.local(), original.get()));
    }

    private void forgetServices() {
        // This saves the options that an earlier release kept only in the state file.
        PreviousStart.load(home);
        StateFile.of(home).delete();
        LaunchSettings.delete(home);
        List.of(home.ide(), new StripePart(home).processFile(), new CacheWriter(home).file())
                .forEach(Folders::delete);
    }

    private void forgetBroker() {
        RabbitCluster.find(home.broker())
                .map(cluster -> cluster.nodes().stream().map(RabbitNode::folder).toList())
                .orElseGet(() -> List.of(home.broker()))
                .forEach(folder -> RabbitNodeState.read(folder)
                        .ifPresent(node -> stoppedCopy(node).write(folder)));
        // The password is the evidence that this checkout has used a broker that it finds. Every start stores it again.
        Folders.delete(home.secrets().resolve(BrokerPart.ADMIN_SECRET));
    }

    /**
     * The name stays, because the data is stored under it, and each start has a port mapper of its own. The ports change,
     * because the nodes of a cluster start on their last ones. Port 0 marks a node that has yet to join.
     */
    private static RabbitNodeState stoppedCopy(RabbitNodeState node) {
        boolean hasRun = node.amqpPort() != 0;
        return new RabbitNodeState(
                node.name(),
                node.vhost(),
                node.user(),
                node.password(),
                hasRun ? Ports.anyFree() : 0,
                hasRun ? Ports.anyFree() : 0,
                0,
                0,
                null);
    }

    private void forgetDatabase() {
        if (Files.exists(home.postgres())) {
            LocalPostgres stopped =
                    LocalPostgres.in(home.postgres(), home.programs()).withSamePasswordIn(home.postgres());
            // PostgreSQL refuses to start while the process in this file is alive.
            Folders.delete(stopped.dataFolder().resolve("postmaster.pid"));
        }
    }
}
