package dev.warren.system.rig;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.local.DebianPackage;
import dev.warren.local.RabbitAdmin;
import dev.warren.local.RabbitCluster;
import dev.warren.local.RabbitInstallation;
import dev.warren.local.RabbitNode;
import dev.warren.local.Together;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.local.internal.system.Secrets;
import dev.warren.system.launcher.BrokerPart;
import dev.warren.system.launcher.Definitions;
import dev.warren.system.topology.DescribedService;
import dev.warren.system.topology.SystemTopology;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rig's broker, with the system's definitions and passwords of its own: one node, or three that are a cluster. What befalls a cluster
 * befalls the node that leads the queue of order-service at that moment; the others go on. Data survive every end of it. Thread-safe.
 */
public final class Broker implements RigBroker {
    private static final Logger log = LoggerFactory.getLogger(Broker.class);

    /** How old the totals of its queues may be, which they tell every second, with room for one that is slow to. */
    public static final Duration FIGURES_AGE = Duration.ofSeconds(2);

    /**
     * A quorum queue tells its totals every five seconds by the broker's own choice. Every other figure takes two more steps as long: the node
     * collects, the management API samples.
     */
    private static final String FREQUENT_FIGURES = """
            [{rabbit,
              [{quorum_tick_interval, 1000}, {stream_tick_interval, 1000}, {collect_statistics_interval, 1000}]},
             {rabbitmq_management,
              [{sample_retention_policies, [{global, [{60, 1}]}, {basic, [{60, 1}]}, {detailed, [{60, 1}]}]}]}].
            """;

    private final RabbitInstallation installation;
    private final Optional<RabbitCluster> cluster;

    /** The only one, or of a cluster the one that was hit last; the first at first. */
    private volatile RabbitNode node;

    private final List<DescribedService> services;
    private final Map<String, String> passwords = new ConcurrentHashMap<>();

    /** Ends what an earlier rig may have left in the folder, and empties it. */
    Broker(Path folder, boolean clustered, List<DescribedService> services) {
        this.services = services;
        installation = DebianPackage.requireBroker(log::info);
        RabbitCluster.find(folder).ifPresent(it -> it.running().forEach(RabbitNode::kill));
        RabbitNode.attach(folder).ifPresent(RabbitNode::kill);
        Folders.delete(folder);
        cluster = clustered ? Optional.of(RabbitCluster.in(folder, SystemTopology.VHOST)) : Optional.empty();
        node = cluster.map(it -> it.nodes().getFirst()).orElseGet(() -> RabbitNode.in(folder, SystemTopology.VHOST));
    }

    /** Blocks until it accepts connections. The first start takes the definitions; later ones find them on disk. */
    @Override
    public void start() {
        boolean isFirst = node.amqpPort() == 0;
        nodes().map(RabbitNode::folder)
                .forEach(home -> PrivateFile.write(home.resolve("advanced.config"), FREQUENT_FIGURES));
        cluster.ifPresentOrElse(it -> it.start(installation), () -> node.start(installation));
        if (isFirst) {
            importDefinitions();
        }
    }

    private Stream<RabbitNode> nodes() {
        return cluster.map(it -> it.nodes().stream()).orElseGet(() -> Stream.of(node));
    }

    /** With the users' names from the catalogue and the passwords of this rig; mends whatever is missing. */
    public void importDefinitions() {
        String definitions =
                Definitions.withPasswords(SystemTopology.definitions(node.vhost(), services), this::password);
        admin().importDefinitions(definitions);
    }

    /** The password of a service's user. */
    public String password(String service) {
        return passwords.computeIfAbsent(service, it -> Secrets.newPassword());
    }

    private RabbitNode nextVictim() {
        cluster.ifPresent(it -> {
            String leader = admin().get("queues/%s/order-service.events".formatted(vhost()))
                    .path("leader")
                    .asText();
            node = it.nodes().stream()
                    .filter(one -> one.name().equals(leader))
                    .findFirst()
                    .orElseThrow(() -> new LocalException(
                            "NO_LEADER",
                            "The leader of order-service.events must be a node of the test cluster but was " + leader));
        });
        return node;
    }

    /** Blocks until it has stopped gracefully. */
    public void stop() {
        nextVictim().stop();
    }

    /** Ends it as a crash would. */
    public void kill() {
        nextVictim().kill();
    }

    /** Freezes it. */
    public void pause() {
        nextVictim();
        Signal.STOP.send(pid());
    }

    public void resume() {
        Signal.CONT.send(pid());
    }

    /** Runs {@code rabbitmqctl}, for what the management API cannot do. */
    public void control(String... words) {
        node.control(installation, words);
    }

    public boolean isRunning() {
        return node.isRunning();
    }

    /** @throws LocalException {@code NOT_RUNNING} */
    public long pid() {
        return node.process()
                .orElseThrow(() -> new LocalException("NOT_RUNNING", "The test system's broker is not running"))
                .pid();
    }

    public RabbitAdmin admin() {
        return node.admin();
    }

    public String vhost() {
        return node.vhost();
    }

    /** Where it listens, past every proxy. */
    @Override
    public int port() {
        return node.amqpPort();
    }

    /**
     * What a service has to know of it.
     *
     * @param first where it finds the first node, if not where that listens
     */
    @Override
    public Map<String, String> environment(String service, int first) {
        String addresses = Stream.concat(Stream.of(first), nodes().skip(1).map(RabbitNode::amqpPort))
                .map(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(","));
        String managementUris = nodes().map(it -> it.admin().uri().toString()).collect(Collectors.joining(","));
        return BrokerPart.environment(addresses, managementUris, vhost(), service, password(service));
    }

    public Path log() {
        return node.log();
    }

    /** Connections of the administrator, who may do what no service may; past every proxy. */
    public ConnectionFactory administrator() {
        return admin().connections("127.0.0.1", port(), vhost());
    }

    /** Ends all of it as a crash would. */
    @Override
    public void close() {
        Together.run(nodes().map(it -> it::kill));
    }
}
