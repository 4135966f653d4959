package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.system.launcher.BrokerSearch.BrokerChoice;
import dev.warren.system.launcher.BrokerSearch.TakenBroker;
import dev.warren.system.launcher.State.Broker;
import dev.warren.system.launcher.State.BrokerKind;
import dev.warren.system.launcher.State.Peer;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which broker is taken, and how that is told. */
class BrokerSearchTest {

    /** To ask Docker may take long: only where something depends on it. */
    @ParameterizedTest
    @CsvSource({
        "true,  ,          false, not asked,          FOUND,     it accepts the administrator credentials",
        "true,  NODE,      false, not asked,          NODE,      it holds the data of the previous run",
        "true,  CONTAINER, false, '',                 CONTAINER, it holds the data of the previous run",
        "false, ,          false, '',                 CONTAINER, Docker is available",
        "false, ,          false, there is no Docker, NODE,      there is no Docker",
        "true,  ,          true,  not asked,          NODE,      --tls requires a local node"
    })
    void the_best_that_there_is_is_taken(
            boolean admitted, BrokerKind last, boolean tls, String docker, BrokerKind kind, String why) {
        Supplier<Optional<String>> hindrance = () -> {
            assertThat(docker).isNotEqualTo("not asked");
            return Optional.of(docker).filter(it -> !it.isEmpty());
        };
        assertThat(BrokerChoice.of(admitted, last, tls, hindrance)).isEqualTo(new BrokerChoice(kind, why));
    }

    @Test
    void no_other_broker_replaces_the_one_in_Docker_that_has_the_queues() {
        assertThatThrownBy(
                        () -> BrokerChoice.of(false, BrokerKind.CONTAINER, false, () -> Optional.of("it is stopped")))
                .hasMessageContainingAll("BROKER_UNREACHABLE", "it is stopped", "--fresh");
    }

    @Test
    void one_line_says_what_it_is_where_and_why() {
        var why = List.of("there is no Docker", "port 5672 is in use by process 7 (nginx)");
        assertThat(new TakenBroker(broker(BrokerKind.NODE), why).describe("3.10.8"))
                .isEqualTo(
                        "RabbitMQ 3.10.8, a local node, on port 5673, because there is no Docker and port 5672 is in use by process 7 (nginx)");
        assertThat(new TakenBroker(broker(BrokerKind.NAMED), List.of()).describe("4.3.1"))
                .isEqualTo("RabbitMQ 4.3.1, configured by WARREN_AMQP_URI, on port 5673");
        var cluster = broker(BrokerKind.NODE)
                .with(List.of(
                        new Peer("broker-2", 1, "http://127.0.0.1:2", null),
                        new Peer("broker-3", 3, "http://127.0.0.1:4", null)));
        assertThat(new TakenBroker(cluster, List.of()).describe("4.2.0"))
                .isEqualTo("RabbitMQ 4.2.0, a cluster of 3 local nodes, on port 5673");
    }

    private static Broker broker(BrokerKind kind) {
        return new Broker(kind, "127.0.0.1", 5673, "warren", "http://127.0.0.1:15672", "admin", null, List.of());
    }
}
