package com.example.receipts;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.local.RabbitAdmin;
import dev.warren.local.TestBroker;
import dev.warren.local.TestVhost;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.rabbitmq.RabbitMQContainer;

/** Chooses the test's broker, in the order that the README gives. */
final class Brokers {
    private Brokers() {}

    /** Returns an empty virtual host. Closing it deletes it. */
    static TestVhost freshVhost() throws IOException {
        var vhost = new TestVhost("test-" + UUID.randomUUID(), choose());
        vhost.admin().createVhost(vhost.name());
        return vhost;
    }

    private static TestBroker choose() throws IOException {
        if (System.getenv("WARREN_TEST_AMQP_URI") != null) {
            return TestBroker.get();
        }
        if (DockerClientFactory.instance().isDockerAvailable()) {
            return inContainer();
        }
        return ofWarrenUp().orElseGet(TestBroker::get);
    }

    /** Testcontainers removes the container when this JVM exits. */
    private static TestBroker inContainer() {
        var container = new RabbitMQContainer("rabbitmq:4.4-management");
        container.start();
        var admin = new RabbitAdmin(
                URI.create(container.getHttpUrl()), container.getAdminUsername(), container.getAdminPassword());
        return new TestBroker(container.getHost(), container.getAmqpPort(), admin, true);
    }

    /** Reads the ports from the checkout, because those of a second one differ. */
    private static Optional<TestBroker> ofWarrenUp() throws IOException {
        Path local = Path.of(Files.readString(Path.of("src/test/resources/checkout.txt")).strip(), ".warren");
        if (!Files.exists(local.resolve("state.json"))) {
            return Optional.empty();
        }
        var state = new ObjectMapper().readTree(local.resolve("state.json").toFile());
        var broker = state.path("broker");
        if (!broker.isObject() || state.path("tls").asBoolean()) {
            return Optional.empty();
        }
        var admin = new RabbitAdmin(
                URI.create(broker.path("managementUrl").asText()),
                broker.path("managementUser").asText(),
                Files.readString(local.resolve("secrets/broker-admin")));
        return admin.admitsUs()
                ? Optional.of(new TestBroker(broker.path("host").asText(), broker.path("port").asInt(), admin, false))
                : Optional.empty();
    }
}
