package dev.warren.system.shop;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Command;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The containers of {@code compose.yaml}, through {@code docker compose} or the older {@code docker-compose}. */
public final class ComposeProject extends Containers {

    private static final List<List<String>> PROGRAMS = List.of(List.of("docker", "compose"), List.of("docker-compose"));

    private final List<String> program;

    private ComposeProject(List<String> program) {
        this.program = program;
    }

    /** @throws LocalException {@code NO_COMPOSE} when the machine has neither command */
    public static ComposeProject in(Path folder) {
        List<String> found = PROGRAMS.stream()
                .filter(ComposeProject::isThere)
                .findFirst()
                .orElseThrow(() -> new LocalException(
                        "NO_COMPOSE",
                        "neither docker compose nor docker-compose is available. Install"
                                + " Compose (https://docs.docker.com/compose/install), for example"
                                + " with: sudo apt-get install docker-compose"));
        return new ComposeProject(Stream.concat(
                        found.stream(),
                        Stream.of("-f", folder.resolve("compose.yaml").toString()))
                .toList());
    }

    private static boolean isThere(List<String> program) {
        try {
            return new Command(append(program, "version"), Map.of()).run().succeeded();
        } catch (LocalException notInstalled) {
            return false;
        }
    }

    /**
     * Runs one command of it, such as {@code up -d}, and blocks until it ends.
     *
     * @return what it printed
     * @throws LocalException {@code COMPOSE_FAILED}
     */
    public List<String> run(String... arguments) {
        var outcome = new Command(append(program, arguments), Map.of()).run();
        if (!outcome.succeeded()) {
            throw new LocalException(
                    "COMPOSE_FAILED",
                    "the Compose command '%s' exited with code %s:%n%s"
                            .formatted(String.join(" ", arguments), outcome.exitCode(), outcome.tail()));
        }
        return outcome.lines();
    }

    private static List<String> append(List<String> words, String... more) {
        return Stream.concat(words.stream(), Stream.of(more)).toList();
    }

    @Override
    String host(String container) {
        return "127.0.0.1";
    }

    @Override
    int port(Service service) {
        return service.port();
    }

    @Override
    String composeCommand() {
        return String.join(" ", program);
    }

    /** Reads the volume that the containers share. Compose's own messages precede the secret. */
    @Override
    String secret(String path) {
        return run("exec", "-T", "rabbitmq", "cat", "/secrets/" + path).getLast();
    }
}
