package dev.warren.local;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.servers.AtExit;
import dev.warren.local.internal.servers.BrokerWatchdog;
import dev.warren.local.internal.servers.RabbitInstallation;
import dev.warren.local.internal.servers.RabbitNode;
import dev.warren.local.internal.servers.TestNodes;
import dev.warren.local.internal.system.Docker;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.management.ManagementApi;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.rabbitmq.RabbitMQContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * The RabbitMQ broker that all tests in this JVM share. The first available of these is used: the broker set in
 * {@code WARREN_TEST_AMQP_URI} and {@code WARREN_TEST_AMQP_ADMIN_URI}; a local broker on port 5672 whose management API
 * on port 15672 accepts the user {@code guest}; a new node of the locally installed RabbitMQ; a Docker container.
 * Instances are immutable.
 *
 * <p>Docker Engine 29 can reject the Testcontainers of Micronaut 4 and Spring Boot 3. If Docker is not found, add
 * {@code org.testcontainers:testcontainers:2.0.5} with the {@code test} scope.
 *
 * @param host the broker's host
 * @param port the AMQP port
 * @param admin a client for the management API
 * @param endsWithUs whether this JVM started the broker, and therefore stops it on exit
 * @since 0.1.0
 */
public record TestBroker(String host, int port, RabbitAdmin admin, boolean endsWithUs) {
    private static final Logger LOG = LoggerFactory.getLogger(TestBroker.class);

    private static @Nullable TestBroker ofThisJvm;
    private static Duration restartTimeout = Await.LIMIT;

    /** Describes a broker that the caller has started. */
    public TestBroker(String host, int port, ManagementApi admin, boolean endsWithUs) {
        this(host, port, new RabbitAdmin(admin), endsWithUs);
    }

    /**
     * Returns the shared broker. The first call may start one, which blocks for about ten seconds. A local node
     * that has become unusable is reported on standard error and restarted, and this method waits for it. Thread-safe.
     *
     * @throws LocalException if no broker can be found or started; the message explains how to provide one
     */
    public static synchronized TestBroker get() {
        if (ofThisJvm == null) {
            ofThisJvm = pick();
        }
        awaitRestart(ofThisJvm);
        return ofThisJvm;
    }

    /** After one wait has timed out, later calls fail at once until the broker works again. */
    private static synchronized void awaitRestart(TestBroker broker) {
        if (!TestNodes.isWatched()) {
            return;
        }
        Supplier<Optional<String>> fault = () -> BrokerWatchdog.fault(broker.admin(), broker.port());
        boolean works = Await.until(restartTimeout, () -> fault.get().isEmpty());
        restartTimeout = works ? Await.LIMIT : Duration.ZERO;
        if (!works) {
            throw new LocalException(
                    "SHARED_BROKER_BROKEN",
                    "the test broker on port %s is unusable, and a restart has not helped: %s"
                            .formatted(broker.port(), fault.get().orElse("it recovered too late")));
        }
    }

    /**
     * Creates an empty virtual host on the shared broker. It is deleted when it is closed or the JVM exits.
     * Thread-safe.
     */
    public static TestVhost freshVhost() {
        TestBroker broker = get();
        TestVhost vhost = new TestVhost("test-" + UUID.randomUUID(), broker);
        broker.admin().createVhost(vhost.name());
        if (!broker.endsWithUs()) {
            AtExit.run(vhost::close);
        }
        return vhost;
    }

    private static TestBroker pick() {
        return named().or(TestBroker::onUsualPorts)
                .or(TestBroker::installed)
                // Last: without a registry it tries for minutes to fetch images of its own.
                .or(TestBroker::inDocker)
                .orElseThrow(() -> RabbitInstallation.notInstalled(
                        "The tests need a RabbitMQ broker, but Docker is unavailable, and"
                                + " WARREN_TEST_AMQP_URI and WARREN_TEST_AMQP_ADMIN_URI do not name a running one. "
                                + Docker.whyNotForTests(Docker.hindrance())));
    }

    private static Optional<TestBroker> named() {
        String amqp = System.getenv("WARREN_TEST_AMQP_URI");
        if (amqp == null) {
            return Optional.empty();
        }
        String management = System.getenv("WARREN_TEST_AMQP_ADMIN_URI");
        if (management == null) {
            throw new LocalException(
                    "TEST_BROKER_ADMIN",
                    "WARREN_TEST_AMQP_URI is set but WARREN_TEST_AMQP_ADMIN_URI is not: set it to the management API, "
                            + "http://user:password@host:15672");
        }
        URI uri = URI.create(amqp);
        return picked(
                "WARREN_TEST_AMQP_URI",
                new TestBroker(
                        uri.getHost(),
                        uri.getPort() < 0 ? 5672 : uri.getPort(),
                        RabbitAdmin.of(URI.create(management)),
                        false));
    }

    private static Optional<TestBroker> onUsualPorts() {
        RabbitAdmin guest = new RabbitAdmin(URI.create("http://127.0.0.1:15672"), "guest", "guest");
        return Ports.answers(5672) && guest.admitsUs()
                ? picked("the broker on 5672", new TestBroker("127.0.0.1", 5672, guest, false))
                : Optional.empty();
    }

    private static Optional<TestBroker> inDocker() {
        if (!Docker.maybeThere()) {
            return Optional.empty();
        }
        RabbitMQContainer container = new RabbitMQContainer(DockerImageName.parse(TestNodes.IMAGE));
        try {
            if (!DockerClientFactory.instance().isDockerAvailable()) {
                return Optional.empty();
            }
            container.start();
        } catch (RuntimeException e) {
            LOG.warn("Docker is running but could not start {}", TestNodes.IMAGE, e);
            return Optional.empty();
        }
        RabbitAdmin admin = new RabbitAdmin(
                URI.create(container.getHttpUrl()), container.getAdminUsername(), container.getAdminPassword());
        if (!admin.admitsUs()) {
            LOG.warn("A container of {} started but is unreachable from this JVM", TestNodes.IMAGE);
            container.stop();
            return Optional.empty();
        }
        return picked(
                "a container of " + TestNodes.IMAGE,
                new TestBroker(container.getHost(), container.getAmqpPort(), admin, true));
    }

    private static Optional<TestBroker> installed() {
        return RabbitInstallation.find().flatMap(installation -> {
            RabbitNode node = TestNodes.watched(installation, "");
            return picked(
                    "a local node started from " + installation.scripts(),
                    new TestBroker("127.0.0.1", node.amqpPort(), node.admin(), true));
        });
    }

    private static Optional<TestBroker> picked(String what, TestBroker broker) {
        awaitRestart(broker);
        LOG.info(
                "Tests use {}: {}:{}, RabbitMQ {}",
                what,
                broker.host(),
                broker.port(),
                broker.admin().version());
        return Optional.of(broker);
    }
}
