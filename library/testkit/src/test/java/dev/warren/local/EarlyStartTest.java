package dev.warren.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EarlyStartTest {

    @TempDir
    Path local;

    @BeforeEach
    void the_last_broker_was_a_local_node() {
        PrivateFile.write(EarlyStart.nodeWasLast(local.resolve("broker")), "");
    }

    @Test
    void a_server_that_the_environment_replaces_is_not_started() {
        var externalBroker = new EarlyStart(local, Map.of("WARREN_AMQP_URI", "amqp://127.0.0.1:1"));
        var externalDatabase =
                new EarlyStart(local, Map.of("WARREN_JDBC_URL_USERS", "jdbc:postgresql://127.0.0.1:1/u"));

        assertThat(externalBroker.needsLocalNode()).isFalse();
        assertThat(externalBroker.needsLocalDatabase()).isTrue();
        assertThat(externalDatabase.needsLocalNode()).isTrue();
        assertThat(externalDatabase.needsLocalDatabase()).isFalse();
    }

    @Test
    void a_cluster_is_left_to_up() {
        RabbitCluster.in(local.resolve("broker"), EarlyStart.VHOST);

        assertThat(new EarlyStart(local, Map.of()).needsLocalNode()).isFalse();
    }

    @Test
    void nothing_starts_where_a_system_was_started() {
        PrivateFile.write(local.resolve("state.json"), "{}");

        new EarlyStart(local, Map.of()).start();

        assertThat(local.toFile().list()).containsExactlyInAnyOrder("broker", "state.json");
    }
}
