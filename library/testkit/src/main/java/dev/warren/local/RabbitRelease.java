package dev.warren.local;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A release series of RabbitMQ that the tests run on. Unless it is the installed one, it comes from conda-forge.
 *
 * @param series the major and minor version, such as {@code 4.2}
 * @param cache the folder for the conda environments of this user
 */
record RabbitRelease(String series, Path cache) {
    private static final Path USER_CACHE = Path.of(System.getProperty("user.home"), ".cache", "warren");

    /** The broker of all integration tests. */
    static final RabbitRelease CURRENT = new RabbitRelease("4.2", USER_CACHE);

    /** The oldest supported series, on which the tests with the tag {@code broker-version} run again. */
    static final RabbitRelease OLDEST = new RabbitRelease("3.10", USER_CACHE);

    private static final String INSTALL = """
            conda=$(command -v micromamba || command -v mamba || command -v conda) ||
                { echo "neither micromamba nor conda is on the PATH"; exit 1; }
            "$conda" create --yes --quiet --prefix "$0" --override-channels --channel conda-forge "rabbitmq-server=$1"
            """;

    /** The official Docker image of the series, with the management plugin. */
    String image() {
        return "rabbitmq:" + series + "-management";
    }

    boolean includes(String version) {
        return version.startsWith(series + ".");
    }

    Optional<RabbitInstallation> find() {
        return RabbitInstallation.find()
                .filter(installed -> installed.version().filter(this::includes).isPresent())
                .or(() -> Files.exists(completionMarker())
                        ? Optional.of(new RabbitInstallation(environment().resolve("lib/rabbitmq/sbin")))
                        : Optional.empty());
    }

    /**
     * Creates the conda environment, and replaces one that an interrupted installation left. Blocks until it is done.
     *
     * @param searchPath where to look for {@code micromamba} or {@code conda}
     * @return the reason why it could not be installed
     */
    Optional<String> install(String searchPath) {
        try {
            Files.createDirectories(cache);
            // The scripts contain their own path, so the environment cannot be built elsewhere and then renamed.
            Path lock = Path.of(environment() + ".lock");
            try (var file = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                file.lock();
                return Files.exists(completionMarker()) ? Optional.empty() : createEnvironment(searchPath);
            }
        } catch (IOException e) {
            return Optional.of(environment() + " could not be written: " + e);
        }
    }

    private Optional<String> createEnvironment(String searchPath) throws IOException {
        Folders.delete(environment());
        var command = List.of("/bin/sh", "-euc", INSTALL, environment().toString(), series);
        Command.Outcome outcome = new Command(command, Map.of("PATH", searchPath)).run();
        if (!outcome.succeeded()) {
            return Optional.of(outcome.tail());
        }
        Files.createFile(completionMarker());
        return Optional.empty();
    }

    private Path environment() {
        return cache.resolve("rabbitmq-" + series);
    }

    private Path completionMarker() {
        return environment().resolve(".installed");
    }

    @Override
    public String toString() {
        return "RabbitMQ " + series;
    }
}
