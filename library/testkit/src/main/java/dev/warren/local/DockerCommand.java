package dev.warren.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The program {@code docker}, which can also be Podman's wrapper of that name. */
public record DockerCommand(String program) {

    public static final DockerCommand ON_PATH = new DockerCommand("docker");

    /** Returns the standard output, and the standard error only after a failure, because Podman prints a banner there. */
    public Command.Outcome run(String... arguments) {
        try {
            Path errors = Files.createTempFile("warren-docker-", ".log");
            try {
                var words =
                        new ArrayList<>(List.of("/bin/sh", "-c", "exec \"$@\" 2>\"$0\"", errors.toString(), program));
                words.addAll(List.of(arguments));
                Command.Outcome outcome = new Command(words, Map.of()).run();
                var lines = new ArrayList<>(outcome.lines());
                if (!outcome.succeeded()) {
                    lines.addAll(Files.readAllLines(errors));
                }
                return new Command.Outcome(outcome.exitCode(), lines);
            } finally {
                Files.delete(errors);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Pulls an official image unless it is present, and returns whether it is present afterwards. */
    public boolean obtainImage(String image, Consumer<String> progress) {
        if (run("image", "inspect", image).succeeded()) {
            return true;
        }
        progress.accept("docker pull " + image + " …");
        // Podman may have no registry for a short name, but it finds a local image by that name.
        return run("pull", "-q", image).succeeded()
                || run("pull", "-q", "docker.io/library/" + image).succeeded();
    }
}
