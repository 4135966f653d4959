package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForgottenVolumeTest {

    @Test
    void data_that_is_deleted_while_docker_is_stopped_loses_its_volume_once_before_the_next_start(@TempDir Path project)
            throws IOException {
        Files.createDirectories(new Home(project).secrets().resolve("container"));
        Path docker = Files.writeString(project.resolve("docker"), """
                #!/bin/sh
                [ -f "$0.calls" ] && echo "$*" >>"$0.calls"
                """);
        assertThat(docker.toFile().setExecutable(true)).isTrue();
        var java =
                Jvm.brief("-cp", System.getProperty("java.class.path"), Scenario.class.getName(), project.toString());

        Command.Outcome outcome = new Command(java, Map.of("PATH", project.toString())).run();

        assertThat(outcome.succeeded()).as(outcome.tail()).isTrue();
        assertThat(project.resolve("docker.calls")).content().containsOnlyOnce("volume rm");
    }

    static final class Scenario {
        public static void main(String[] project) throws IOException {
            var broker = new ContainerBroker(new Home(Path.of(project[0])));
            broker.deleteData();
            // This starts the fake Docker.
            Files.createFile(Path.of(project[0], "docker.calls"));
            broker.hindrance(System.out::println);
            broker.hindrance(System.out::println);
        }
    }
}
