package dev.warren.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code tools/check-machine} on machines that consist of fake programs. */
class CheckMachineTest {

    @TempDir
    Path machine;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mac                         | Docker is not installed | brew install rabbitmq
            mac stopped                 | Docker is not running   | open -a Docker
            mac stopped colima          | Docker is not running   | colima start
            mac docker --tls            | cannot use Docker       | brew install rabbitmq
            dnf                         | Docker is not installed | sudo dnf install rabbitmq-server
            denied                      | not permitted           | usermod -aG docker
            apt-get old-package         | older than 3.10         | sudo apt-get install docker.io
            apt-get stopped docker-data | the broker in Docker    | sudo systemctl start docker
            docker 8082                 | PORT_IN_USE             | --port 9080
            docker 1025 --port=9080     | PORT_IN_USE             | --smtp-port
            windows docker              | WSL 2                   | wsl --install
            """)
    void a_machine_that_cannot_work_gets_the_cause_and_one_command(String features, String cause, String command)
            throws IOException {
        Command.Outcome outcome = check(features);

        assertThat(outcome.tail()).contains(cause, command);
        assertThat(outcome.succeeded()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "docker",
        "rabbitmq-server",
        "apt-get",
        "conda",
        "5672",
        "--help",
        "docker 8080 --port=9080",
        "8080 running",
        "apt-get old-package root",
        "apt-get stopped docker-data --fresh",
        "named"
    })
    void a_machine_that_may_work_is_accepted_silently(String features) throws IOException {
        assertThat(check(features)).isEqualTo(new Command.Outcome(0, List.of()));
    }

    private Command.Outcome check(String features) throws IOException {
        for (String real : List.of("grep", "mktemp", "rm", "sleep")) {
            program(real, "PATH='%s' exec %s \"$@\"".formatted(System.getenv("PATH"), real));
        }
        program("uname", "echo Linux");
        program("id", "echo 1000");
        program("bash", "exit 1");
        // Hides the RabbitMQ that is installed where this test runs.
        String script = Files.readString(Path.of("../../tools/check-machine")).replace("\"$folder/", "\"$HOME$folder/");
        var command = new ArrayList<>(List.of(
                "env",
                "-i",
                "PATH=" + machine,
                "HOME=" + machine,
                "/bin/sh",
                "-c",
                script,
                "check",
                machine.toString()));
        for (String feature : features.split(" ")) {
            switch (feature) {
                case "mac" -> program("uname", "echo Darwin");
                case "windows" -> program("uname", "echo MINGW64_NT-10.0");
                case "root" -> program("id", "echo 0");
                case "stopped" -> program("docker", "echo 'Cannot connect to the Docker daemon' >&2; exit 1");
                case "denied" -> program("docker", "echo 'permission denied while trying to connect' >&2; exit 1");
                case "old-package" -> program("apt-cache", "echo '  Candidate: 3.9.27-0ubuntu0.2'");
                case "named" -> command.add(2, "WARREN_AMQP_URI=amqp://127.0.0.1:1");
                case "running" -> PrivateFile.write(machine.resolve("state.json"), "{}");
                case "docker-data" -> {
                    PrivateFile.write(machine.resolve("secrets/broker-admin"), "");
                    Files.createDirectory(machine.resolve("secrets/container"));
                }
                case String option when option.startsWith("--") -> command.add(option);
                case String port when port.matches("\\d+") -> program("bash", "[ \"${2##*/}\" = " + port + " ]");
                default -> program(feature, "");
            }
        }
        return new Command(command, Map.of()).run();
    }

    private void program(String name, String script) throws IOException {
        FakePrograms.write(machine, name, script);
    }
}
