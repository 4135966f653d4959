package dev.warren.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlyStartTest {

    @TempDir
    Path local;

    private final FakeMachine machine = new FakeMachine();

    @BeforeEach
    void the_last_broker_was_a_local_node() {
        PrivateFile.write(EarlyStart.nodeWasLast(local.resolve("broker")), "");
    }

    @Test
    void a_server_that_the_environment_replaces_is_not_started() {
        var externalBroker = new EarlyStart(local, Map.of("WARREN_AMQP_URI", "amqp://127.0.0.1:1"), machine);
        var externalDatabase =
                new EarlyStart(local, Map.of("WARREN_JDBC_URL_USERS", "jdbc:postgresql://127.0.0.1:1/u"), machine);

        assertThat(externalBroker.prepareBroker()).isEmpty();
        assertThat(externalBroker.needsLocalDatabase()).isTrue();
        assertThat(externalDatabase.prepareBroker()).isPresent();
        assertThat(externalDatabase.needsLocalDatabase()).isFalse();
    }

    @Test
    void a_cluster_is_left_to_up() {
        RabbitCluster.in(local.resolve("broker"), EarlyStart.VHOST);

        assertThat(new EarlyStart(local, Map.of(), machine).prepareBroker()).isEmpty();
    }

    @Test
    void nothing_starts_where_a_system_was_started() {
        PrivateFile.write(local.resolve("state.json"), "{}");

        new EarlyStart(local, Map.of(), machine).start();

        assertThat(local.toFile().list()).containsExactlyInAnyOrder("broker", "state.json");
    }

    @ParameterizedTest
    @CsvSource({
        // installed, Docker, registry, ran before, what is fetched, local node
        "false, false, false, false, install,      true",
        "false, false, false, true,  install,      true",
        "true,  false, false, false, '',           true",
        "false, true,  true,  false, pull,         false",
        "true,  true,  true,  false, pull,         false",
        "false, true,  false, false, pull install, true",
        "false, true,  false, true,  '',           false"
    })
    void what_up_would_fetch_is_fetched_during_the_build(
            boolean installed, boolean docker, boolean registry, boolean ranBefore, String fetched, boolean node) {
        Folders.delete(local.resolve("broker"));
        if (ranBefore) {
            PrivateFile.write(local.resolve("secrets/broker-admin"), "");
        }
        machine.installed = installed;
        machine.docker = docker;
        machine.registry = registry;

        assertThat(new EarlyStart(local, Map.of(), machine).prepareBroker().isPresent())
                .isEqualTo(node);
        assertThat(String.join(" ", machine.fetched)).isEqualTo(fetched);
    }

    @Test
    void nothing_is_installed_if_the_last_node_is_gone_and_docker_takes_over() {
        machine.installed = false;
        machine.docker = true;
        machine.registry = true;

        assertThat(new EarlyStart(local, Map.of(), machine).prepareBroker()).isEmpty();
        assertThat(machine.fetched).doesNotContain("install");
    }

    @Test
    void the_data_of_the_cached_broker_goes_to_neither_docker_nor_a_later_installation() {
        PrivateFile.write(local.resolve("broker/cached-series"), "3.10");
        PrivateFile.createFolders(local.resolve("broker/data"));
        machine.docker = true;

        assertThat(new EarlyStart(local, Map.of(), machine).prepareBroker()).isPresent();
        assertThat(machine.fetched).containsExactly("install");
    }

    private static final class FakeMachine extends BrokerPrograms {
        private static final RabbitInstallation RABBIT = new RabbitInstallation(Path.of("rabbitmq"));

        final List<String> fetched = new ArrayList<>();
        boolean installed = true;
        boolean docker;
        boolean registry;

        @Override
        Optional<RabbitInstallation> find() {
            return installed ? Optional.of(RABBIT) : Optional.empty();
        }

        @Override
        RabbitInstallation install(BrokerData data) {
            fetched.add("install");
            return RABBIT;
        }

        @Override
        boolean hasDocker() {
            return docker;
        }

        @Override
        boolean pullImage() {
            fetched.add("pull");
            return registry;
        }
    }
}
