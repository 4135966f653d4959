package dev.warren.system.rig;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.fixtures.DebianPackage;
import dev.warren.fixtures.RabbitCluster;
import dev.warren.fixtures.Together;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.servers.RabbitInstallation;
import dev.warren.local.internal.servers.RabbitNode;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.local.internal.system.Secrets;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.shop.Variables;
import dev.warren.system.topology.Definitions;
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
 * A private broker with the shop's definitions and new passwords: one node, or a cluster of three. In a cluster, a
 * fault hits the current leader of order-service's queue. The data survives every stop and kill. Thread-safe.
 */
public final class Broker implements RigBroker {
    private static final Logger log = LoggerFactory.getLogger(Broker.class);

    /** The longest age of its queue statistics, which are updated every second, with a margin for a slow queue. */
    public static final Duration FIGURES_AGE = Duration.ofSeconds(2);

    /**
     * By default, a quorum queue reports its totals every five seconds. The node's collection and the management API's
     * sampling each add as much delay again.
     */
    private static final String FREQUENT_FIGURES = """
            [{rabbit,
              [{quorum_tick_interval, 1000}, {stream_tick_interval, 1000}, {collect_statistics_interval, 1000}]},
             {rabbitmq_management,
              [{sample_retention_policies, [{global, [{60, 1}]}, {basic, [{60, 1}]}, {detailed, [{60, 1}]}]}]}].
            """;

    private final RabbitInstallation installation;
    private final Optional<RabbitCluster> cluster;

    /** The only node, or the node of a cluster that the last fault has hit. */
    private volatile RabbitNode node;

    private final List<DescribedService> services;
    private final Map<String, String> passwords = new ConcurrentHashMap<>();
    private final boolean hasFrequentFigures;

    /** Returns a single node that is configured like the launcher's, so that a measurement shows what users get. */
    static Broker withDefaults(Path folder, List<DescribedService> services) {
        return new Broker(folder, false, services, false);
    }

    /** Returns a broker whose statistics are at most {@link #FIGURES_AGE} old, so that tests need not wait for them. */
    static Broker forTests(Path folder, boolean clustered, List<DescribedService> services) {
        return new Broker(folder, clustered, services, true);
    }

    private Broker(Path folder, boolean clustered, List<DescribedService> services, boolean hasFrequentFigures) {
        this.services = services;
        this.hasFrequentFigures = hasFrequentFigures;
        installation = DebianPackage.requireBroker(log::info);
        cluster = clustered ? Optional.of(RabbitCluster.in(folder, SystemTopology.VHOST)) : Optional.empty();
        node = cluster.map(it -> it.nodes().getFirst()).orElseGet(() -> RabbitNode.in(folder, SystemTopology.VHOST));
    }

    /** Blocks until it accepts connections. The first start takes the definitions; later ones find them on disk. */
    @Override
    public void start() {
        boolean isFirst = node.amqpPort() == 0;
        if (hasFrequentFigures) {
            nodes().forEach(it -> PrivateFile.write(it.folder().resolve("advanced.config"), FREQUENT_FIGURES));
        }
        cluster.ifPresentOrElse(it -> it.start(installation), () -> node.start(installation));
        if (isFirst && !services.isEmpty()) {
            importDefinitions();
        }
    }

    private Stream<RabbitNode> nodes() {
        return cluster.map(it -> it.nodes().stream()).orElseGet(() -> Stream.of(node));
    }

    /** Imports the shop's definitions with this broker's passwords, which restores anything that is missing. */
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

    public ManagementApi admin() {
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
     * Returns a service's connection settings.
     *
     * @param first where it finds the first node, if not where that listens
     */
    @Override
    public Map<String, String> environment(String service, int first) {
        String addresses = Stream.concat(Stream.of(first), nodes().skip(1).map(RabbitNode::amqpPort))
                .map(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(","));
        String managementUris = nodes().map(it -> it.admin().uri().toString()).collect(Collectors.joining(","));
        return Variables.ofBroker(addresses, managementUris, vhost(), service, password(service));
    }

    public Path log() {
        return node.log();
    }

    /** Connections of the administrator, who may do what no service may; past every proxy. */
    public ConnectionFactory administrator() {
        return admin().connections("127.0.0.1", port(), vhost());
    }

    /** Returns the administrator's AMQP URI for a virtual host. */
    public String administratorUri(String vhost) {
        return "amqp://%s:%s@127.0.0.1:%s/%s"
                .formatted(
                        ManagementApi.encoded(admin().user()),
                        ManagementApi.encoded(admin().password()),
                        port(),
                        ManagementApi.encoded(vhost));
    }

    /** Ends all of it as a crash would. */
    @Override
    public void close() {
        Together.run(nodes().map(it -> it::kill));
    }
}
