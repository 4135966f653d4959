package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.warren.local.internal.system.Ports;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Needs Docker with the broker's image. */
@Tag("slow")
class ContainerBrokerIT {
    private static final String QUEUE = "queues/warren/orders";

    private final BrokerPorts ports = new BrokerPorts(Ports.anyFree(), Ports.anyFree());

    @TempDir
    Path project;

    private ContainerBroker container;

    @AfterEach
    void leave_nothing() {
        if (container != null) {
            container.deleteData();
        }
    }

    @Test
    void what_it_held_opens_with_a_new_password_when_the_old_one_was_lost() {
        var broker = new ContainerBroker(new Home(project));
        assumeThat(broker.hindrance(progress -> {}))
                .as("why Docker cannot start RabbitMQ here; install and start Docker")
                .isEmpty();
        container = broker;
        assumeThat(container.start("old", ports))
                .as("containers are reached from here")
                .isTrue();
        container
                .admin("old", ports)
                .put(QUEUE, Map.of("durable", true, "arguments", Map.of("x-queue-type", "quorum")));
        assertThat(container.ports()).isEqualTo(ports);

        container.stop();
        assertThat(container.isRunning()).isFalse();
        assertThat(container.start("new", ports)).isTrue();

        assertThat(container.admin("new", ports).get(QUEUE).path("type").asText())
                .isEqualTo("quorum");
        assertThat(container.admin("old", ports).admitsUs()).isFalse();
    }
}
