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
 * A release series of RabbitMQ. Unless it is the installed one, it is in the user's cache.
 *
 * @param series the major and minor version, such as {@code 4.2}
 * @param cache the folder that holds one environment for each series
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
                .or(() -> isCached() ? Optional.of(installation()) : Optional.empty());
    }

    boolean isCached() {
        return Files.exists(completionMarker());
    }

    /** Returns the programs in the cache. */
    RabbitInstallation installation() {
        return new RabbitInstallation(environment().resolve("lib/rabbitmq/sbin"));
    }

    /**
     * Creates the conda environment, and replaces one that an interrupted installation left. Blocks until it is done.
     *
     * @param searchPath where to look for {@code micromamba} or {@code conda}
     * @return the reason why it could not be installed
     */
    Optional<String> install(String searchPath) {
        // The scripts contain their own path, so the environment cannot be built elsewhere and then renamed.
        var command = List.of("/bin/sh", "-euc", INSTALL, environment().toString(), series);
        return create(() -> {
            Command.Outcome outcome = new Command(command, Map.of("PATH", searchPath)).run();
            return outcome.succeeded() ? Optional.empty() : Optional.of(outcome.tail());
        });
    }

    /** Takes programs that were unpacked in the same layout. Returns the reason for a failure. */
    Optional<String> moveIntoCache(Path unpacked) {
        return create(() -> {
            Files.move(unpacked, environment());
            return Optional.empty();
        });
    }

    private interface Installer {
        Optional<String> run() throws IOException;
    }

    private Optional<String> create(Installer installer) {
        try {
            Files.createDirectories(cache);
            Path lock = Path.of(environment() + ".lock");
            try (var file = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                file.lock();
                if (isCached()) {
                    return Optional.empty();
                }
                Folders.delete(environment());
                Optional<String> failure = installer.run();
                if (failure.isEmpty()) {
                    Files.createFile(completionMarker());
                }
                return failure;
            }
        } catch (IOException e) {
            return Optional.of(environment() + " could not be written: " + e);
        }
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
