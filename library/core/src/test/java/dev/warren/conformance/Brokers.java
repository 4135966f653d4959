package dev.warren.conformance;

import dev.warren.conformance.Combination.Broker;
import dev.warren.conformance.Combination.Version;
import dev.warren.local.TestBroker;
import dev.warren.local.internal.servers.RabbitInstallation;
import dev.warren.local.internal.servers.RabbitNode;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.local.management.ManagementApi;
import java.io.File;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The shared broker of each version, and a private node of each version for the message limit. Thread-safe. */
final class Brokers implements AutoCloseable {

    static final int SMALL_MESSAGE_LIMIT = 65_536;
    private static final String OLDEST = "WARREN_TEST_OLDEST_";

    private final Map<Version, RabbitNode> nodes = new ConcurrentHashMap<>();
    private final Path folder;

    Brokers(Path folder) {
        this.folder = folder;
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    /** Without the oldest broker, all combinations run on the main broker, whatever its version. */
    static boolean hasBothVersions() {
        return System.getenv(OLDEST + "AMQP_URI") != null;
    }

    /** Returns nothing if the combination needs a private node and RabbitMQ is not installed. */
    Optional<TestBroker> of(Combination combination) {
        boolean oldest = combination.version() == Version.RABBITMQ_3_10 && hasBothVersions();
        if (combination.broker() == Broker.SMALL_MESSAGES) {
            return (oldest ? oldestInstallation() : RabbitInstallation.find())
                    .map(installation -> nodes.computeIfAbsent(
                            oldest ? Version.RABBITMQ_3_10 : Version.RABBITMQ_4_2, it -> start(it, installation)))
                    .map(node -> new TestBroker("127.0.0.1", node.amqpPort(), node.admin(), true));
        }
        if (!oldest) {
            return Optional.of(TestBroker.get());
        }
        URI amqp = URI.create(System.getenv(OLDEST + "AMQP_URI"));
        var admin = ManagementApi.of(URI.create(System.getenv(OLDEST + "AMQP_ADMIN_URI")));
        return Optional.of(new TestBroker(amqp.getHost(), amqp.getPort(), admin, false));
    }

    private static Optional<RabbitInstallation> oldestInstallation() {
        return Stream.of(System.getenv().getOrDefault(OLDEST + "PATH", "").split(File.pathSeparator))
                .map(Path::of)
                .filter(scripts -> Files.isExecutable(scripts.resolve("rabbitmq-server")))
                .findFirst()
                .map(RabbitInstallation::new);
    }

    private RabbitNode start(Version version, RabbitInstallation installation) {
        Path home = folder.resolve(version.name());
        PrivateFile.createFolders(home.resolve("conf.d"));
        PrivateFile.write(home.resolve("conf.d/limit.conf"), "max_message_size = " + SMALL_MESSAGE_LIMIT + "\n");
        return RabbitNode.in(home, "warren").start(installation);
    }

    @Override
    public synchronized void close() {
        nodes.values().forEach(RabbitNode::kill);
        nodes.clear();
    }
}
