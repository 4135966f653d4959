package dev.warren.local;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * RabbitMQ and Erlang in the user's cache, for a machine that has no other broker. They come from the system's packages
 * or from conda-forge, without root. Only the launcher's commands use this class; {@link TestBroker} downloads nothing.
 */
public final class BrokerCache {

    private final Path folder;
    private final String searchPath;

    /** @param searchPath where to look for {@code apt-get} and {@code micromamba} */
    BrokerCache(Path folder, String searchPath) {
        this.folder = folder;
        this.searchPath = searchPath;
    }

    public static BrokerCache ofUser() {
        return new BrokerCache(RabbitRelease.CURRENT.cache(), System.getenv().getOrDefault("PATH", ""));
    }

    /** Starts a node that ends with this JVM, from the installed RabbitMQ if possible, and otherwise from the cache. */
    public RabbitNode temporaryNode(Consumer<String> progress) {
        RabbitInstallation installation = RabbitInstallation.tryToInstall(progress)
                .orElseGet(() -> obtain(null, progress).installation());
        progress.accept("starting a temporary broker …");
        return TestBroker.dedicatedNode(installation, "");
    }

    /** @param series the required series, or null for any */
    Optional<RabbitRelease> find(@Nullable String series) {
        if (!Files.isDirectory(folder)) {
            return Optional.empty();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString().replaceFirst("^rabbitmq-", ""))
                    .filter(it -> series == null || series.equals(it))
                    .sorted(Comparator.reverseOrder())
                    .map(it -> new RabbitRelease(it, folder))
                    .filter(RabbitRelease::isCached)
                    .findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Finds or downloads a release, and blocks until it is complete.
     *
     * @throws LocalException {@code BROKER_NOT_INSTALLED} with the reason of each source
     */
    RabbitRelease obtain(@Nullable String series, Consumer<String> progress) {
        if (find(series).isEmpty()) {
            download(series, progress).ifPresent(reasons -> {
                throw RabbitInstallation.notInstalled("RabbitMQ could not be downloaded (" + reasons + ").");
            });
        }
        return find(series).orElseThrow();
    }

    private Optional<String> download(@Nullable String series, Consumer<String> progress) {
        if (folder.toString().contains(" ")) {
            return Optional.of("its scripts cannot run in " + folder + ", because that path has a space");
        }
        progress.accept("downloading RabbitMQ and Erlang into " + folder + " …");
        var fromConda = new RabbitRelease(series == null ? RabbitRelease.CURRENT.series() : series, folder);
        return unpackSystemPackages(series)
                .flatMap(apt -> fromConda.install(searchPath).map(conda -> apt + "; " + conda));
    }

    /** Returns the reason for a failure. */
    private Optional<String> unpackSystemPackages(@Nullable String series) {
        try (InputStream source = BrokerCache.class.getResourceAsStream("unpack-broker.sh")) {
            String script = new String(Objects.requireNonNull(source).readAllBytes(), StandardCharsets.UTF_8);
            Path work = Files.createTempDirectory(Files.createDirectories(folder), "unpacking-");
            AtExit.run(() -> Folders.delete(work));
            try {
                var words = List.of("/bin/sh", "-c", script, "unpack", work.toString(), Objects.toString(series, ""));
                Command.Outcome outcome = new Command(words, Map.of("PATH", searchPath)).run();
                return outcome.succeeded()
                        ? new RabbitRelease(Files.readString(work.resolve("series")), folder)
                                .moveIntoCache(work.resolve("usr"))
                        : Optional.of(outcome.tail());
            } finally {
                Folders.delete(work);
            }
        } catch (IOException e) {
            return Optional.of(folder + " could not be written: " + e);
        }
    }
}
