package dev.warren.local.internal.system;

import dev.warren.local.errors.LocalException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Docker on this machine, by its own command. */
public final class Docker {
    /** An engine that is reached answers at once; one that is paused or far away never may. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private Docker() {}

    /** Whether there is anything that could answer as Docker's engine; asks nobody. */
    public static boolean maybeThere() {
        String home = System.getProperty("user.home");
        String runtime = System.getenv().getOrDefault("XDG_RUNTIME_DIR", "/run/user");
        return System.getenv("DOCKER_HOST") != null
                || Stream.of(
                                Path.of("/var/run/docker.sock"),
                                Path.of(runtime, "docker.sock"),
                                Path.of(home, ".docker/run/docker.sock"),
                                Path.of(home, ".docker/desktop/docker.sock"),
                                Path.of(home, ".testcontainers.properties"))
                        .anyMatch(Files::exists);
    }

    /** Why no container can be started here, in words that follow "because"; empty when one can. Blocks for ten seconds at most. */
    public static Optional<String> hindrance() {
        try {
            Process version = new ProcessBuilder("docker", "version", "--format", "{{.Server.Version}}")
                    .redirectErrorStream(true)
                    .start();
            if (!version.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                version.destroyForcibly();
                return Optional.of("the Docker daemon does not respond");
            }
            return hindrance(
                    version.exitValue(), new String(version.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            return Optional.of("Docker is not installed");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LocalException("INTERRUPTED", "interrupted while querying the Docker version", e);
        }
    }

    static Optional<String> hindrance(int exitCode, String said) {
        if (exitCode == 0) {
            return Optional.empty();
        }
        return Optional.of(
                said.contains("permission denied")
                        ? "this user has no permission to access the Docker daemon"
                        : "the Docker daemon does not respond");
    }

    /** Explains why Testcontainers has started no container, in sentences. */
    public static String whyNotForTests(Optional<String> hindrance) {
        return hindrance
                .map(why -> "No container can start, because " + why + ".")
                .orElse("The docker command works, but Testcontainers could not use its engine. With Colima or Podman,"
                        + " set DOCKER_HOST to the engine's socket, and TESTCONTAINERS_DOCKER_SOCKET_OVERRIDE to"
                        + " /var/run/docker.sock. Docker Engine 29 needs Testcontainers 2.0.2 or newer, but a parent POM"
                        + " such as micronaut-parent can select an older one.");
    }
}
