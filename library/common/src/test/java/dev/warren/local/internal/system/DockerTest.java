package dev.warren.local.internal.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class DockerTest {
    @Test
    void an_engine_that_answers_hinders_nobody() {
        assertThat(Docker.hindrance(0, "28.0.1\n")).isEmpty();
    }

    @Test
    void an_engine_that_is_stopped_is_another_matter_than_one_that_refuses() {
        assertThat(Docker.hindrance(1, "Cannot connect to the Docker daemon at unix:///var/run/docker.sock."))
                .contains("the Docker daemon does not respond");
        assertThat(Docker.hindrance(1, "permission denied while trying to connect to the Docker daemon socket"))
                .contains("this user has no permission to access the Docker daemon");
    }

    @Test
    void a_test_without_a_container_is_told_what_is_missing() {
        assertThat(Docker.whyNotForTests(Optional.of("Docker is not installed")))
                .contains("Docker is not installed")
                .doesNotContain("DOCKER_HOST");
        assertThat(Docker.whyNotForTests(Optional.empty()))
                .contains("DOCKER_HOST", "TESTCONTAINERS_DOCKER_SOCKET_OVERRIDE", "Docker Engine 29");
    }
}
