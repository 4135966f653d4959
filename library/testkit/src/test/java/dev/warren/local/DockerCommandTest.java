package dev.warren.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DockerCommandTest {

    @TempDir
    Path folder;

    @Test
    void podmans_banner_is_not_part_of_an_answer_but_an_error_is_reported() throws IOException {
        assertThat(podman().run("inspect", "broker").lines()).containsExactly("true");
        assertThat(podman().run("pull", "-q", "rabbitmq").tail()).contains("did not resolve");
    }

    @Test
    void an_image_is_qualified_only_after_its_short_name_has_failed() throws IOException {
        assertThat(podman().obtainImage("rabbitmq", line -> {})).isTrue();

        assertThat(folder.resolve("docker.calls"))
                .hasContent("image inspect rabbitmq\npull -q rabbitmq\npull -q docker.io/library/rabbitmq");
    }

    private DockerCommand podman() throws IOException {
        return new DockerCommand(FakePrograms.write(folder, "docker", """
                echo "$*" >>"$0.calls"
                echo 'Emulate Docker CLI using podman. Create /etc/containers/nodocker to quiet msg.' >&2
                case $* in
                  inspect*) echo true ;;
                  *docker.io/*) ;;
                  *) echo 'Error: short-name did not resolve to an alias' >&2; exit 125 ;;
                esac""").toString());
    }
}
