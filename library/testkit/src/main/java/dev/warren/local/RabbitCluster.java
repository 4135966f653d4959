package dev.warren.local;

import dev.warren.local.RabbitAdmin.QueueView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Three nodes of our own that are one broker: what quorum queues and streams hold is on each of them, and goes on while two are there. The
 * first lives in the cluster's folder, as one that is alone does, the others in folders beneath it. Thread-safe, as its nodes are.
 */
public final class RabbitCluster {
    private static final int SIZE = 3;
    private static final Path COOKIE = Path.of(".erlang.cookie");

    private final RabbitNode first;
    private final List<RabbitNode> nodes;

    private RabbitCluster(List<RabbitNode> nodes) {
        this.first = nodes.getFirst();
        this.nodes = nodes;
    }

    /**
     * The cluster of that folder, which is made when missing; starts nothing. A node that was there alone, and is stopped, becomes its first.
     *
     * @param vhost the vhost that the cluster has from its first start
     */
    public static RabbitCluster in(Path folder, String vhost) {
        Path home = folder.toAbsolutePath().normalize();
        RabbitNodeState first = RabbitNodeState.read(home).orElseGet(() -> {
            RabbitNodeState fresh = RabbitNodeState.fresh(vhost);
            fresh.write(home);
            return fresh;
        });
        var folders =
                Stream.concat(Stream.of(home), IntStream.rangeClosed(2, SIZE).mapToObj(number -> {
                    Path peer = peer(home, number);
                    if (RabbitNodeState.read(peer).isEmpty()) {
                        first.peer(number).write(peer);
                    }
                    return peer;
                }));
        return new RabbitCluster(folders.map(it -> RabbitNode.in(it, vhost)).toList());
    }

    /** The cluster of that folder, if one was made there. */
    public static Optional<RabbitCluster> find(Path folder) {
        return RabbitNodeState.read(peer(folder, 2)).map(peer -> in(folder, peer.vhost()));
    }

    private static Path peer(Path home, int number) {
        return home.resolve("node-" + number);
    }

    /** The first one, then its peers. */
    public List<RabbitNode> nodes() {
        return nodes;
    }

    public List<RabbitNode> running() {
        return nodes.stream().filter(RabbitNode::isRunning).toList();
    }

    /** Starts what does not run, the first node on two free ports or on those of its last run; see the other. */
    public void start(RabbitInstallation installation) {
        start(installation, portOr(first.amqpPort()), portOr(first.managementPort()));
    }

    /**
     * Starts what does not run, and blocks until all nodes are one cluster, some fifteen seconds. The ports are the first node's; its peers take
     * free ones, and keep them.
     *
     * @return the nodes that it started
     * @throws LocalException {@code BROKER_NOT_STARTED} or {@code CLUSTER_NOT_FORMED}; then what this call has started is ended
     */
    public List<RabbitNode> start(RabbitInstallation installation, int amqpPort, int managementPort) {
        List<RabbitNode> missing =
                nodes.stream().filter(node -> !node.isRunning()).toList();
        int portMapper =
                running().stream().findFirst().map(RabbitNode::portMapperPort).orElseGet(Ports::anyFree);
        // Nodes that were a cluster before wait for each other, and a new one looks once for somebody to join.
        var joining =
                missing.stream().filter(it -> it != first && it.amqpPort() == 0).toList();
        var known = missing.stream().filter(it -> !joining.contains(it)).toList();
        try {
            for (var alike : List.of(known, joining)) {
                Together.run(alike.stream().map(node -> () -> {
                    prepare(node);
                    int amqp = node == first ? amqpPort : portOr(node.amqpPort());
                    int management = node == first ? managementPort : portOr(node.managementPort());
                    try {
                        node.start(installation, amqp, management, portMapper);
                    } catch (LocalException e) {
                        // Of nodes that start at the same moment one may read another's half-read feature flags and end
                        // (3.10).
                        node.start(installation, amqp, management, portMapper);
                    }
                }));
            }
            awaitWhole();
            joining.forEach(node -> copyQueuesTo(node, installation));
            return missing;
        } catch (LocalException e) {
            Together.run(missing.stream().map(node -> node::kill));
            throw e;
        }
    }

    private static int portOr(int last) {
        return last == 0 ? Ports.anyFree() : last;
    }

    /** Erlang lets nodes talk to each other that know the same secret. The first makes it when it starts, before any peer does. */
    private void prepare(RabbitNode node) {
        PrivateFile.write(node.folder().resolve("conf.d/cluster.conf"), configuration(node));
        Path cookie = node.folder().resolve(COOKIE);
        if (node != first && !Files.isSymbolicLink(cookie)) {
            try {
                Files.createSymbolicLink(cookie, Path.of("..").resolve(COOKIE));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Only a node without data looks for others, and the first is the one who has them. */
    private String configuration(RabbitNode node) {
        String joins = node == first ? "" : """
                cluster_formation.classic_config.nodes.1 = %s
                cluster_formation.classic_config.nodes.2 = %s
                """.formatted(first.name(), node.name());
        return joins + """
                # A node that sees no other sends its clients away, and comes back by itself.
                cluster_partition_handling = pause_minority
                # Until then streams wait for a node that is silent, and with the journal every confirm: a minute by default.
                net_ticktime = 15
                """;
    }

    private void awaitWhole() {
        if (!StartupWait.of(first::process).until(() -> known().size() == SIZE)) {
            throw new LocalException(
                    "CLUSTER_NOT_FORMED",
                    ("%s must be in a cluster of %s running nodes but sees only %s."
                                    + " Restart the other nodes. Its log is %s")
                            .formatted(first.name(), SIZE, known(), first.log()));
        }
    }

    /** Queues that were there before the node was have no copy on it. */
    private void copyQueuesTo(RabbitNode node, RabbitInstallation installation) {
        List<QueueView> queues = first.admin().queues(first.vhost());
        if (queues.stream().anyMatch(queue -> queue.type().equals("quorum"))) {
            first.run(installation, "rabbitmq-queues", "grow", node.name(), "all");
        }
        queues.stream()
                .filter(queue -> queue.type().equals("stream"))
                .forEach(stream -> first.run(
                        installation,
                        "rabbitmq-streams",
                        "add_replica",
                        "--vhost",
                        first.vhost(),
                        stream.name(),
                        node.name()));
    }

    private List<String> known() {
        return StreamSupport.stream(first.admin().get("nodes").spliterator(), false)
                .filter(node -> node.path("running").asBoolean())
                .map(node -> node.path("name").asText())
                .toList();
    }

    /**
     * Stops nodes gracefully, all at the same time, and blocks until nothing is left of them.
     *
     * @return whether all ended by themselves
     */
    public static boolean stop(Collection<RabbitNode> nodes) {
        var graceful = new AtomicBoolean(true);
        Together.run(nodes.stream().map(node -> () -> {
            if (!node.stop()) {
                graceful.set(false);
            }
        }));
        // Of two that end at the same moment each takes the other for one that still needs it.
        nodes.stream().findFirst().ifPresent(any -> PortMapper.stop(any.portMapperPort(), nodes));
        return graceful.get();
    }
}
