package dev.warren.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Chooses the RabbitMQ for the local node of the launcher's command {@code up}. The cached broker is the last choice, and
 * serves only new data and its own. Another broker's queues hold the messages of unfinished orders, and another series
 * may be unable to open a node's files.
 */
public final class BrokerData {

    private final Path seriesFile;
    private final BrokerCache cache;
    private final Optional<String> earlierBroker;

    /**
     * Call it before any broker is started, because an attempt leaves the files of an earlier run. It forgets a
     * cached broker that has never written data, so that one which cannot start does not block the others.
     *
     * @param local the folder {@code .warren}
     */
    public BrokerData(Path local, BrokerCache cache) {
        this.seriesFile = local.resolve("broker/cached-series");
        if (!Files.exists(local.resolve("broker/data"))) {
            Folders.delete(seriesFile);
        }
        this.cache = cache;
        this.earlierBroker = earlierBroker(local);
    }

    /** Returns which broker has the queues, and how to get it back. Empty for new data. */
    private static Optional<String> earlierBroker(Path local) {
        boolean nodeWasLast = Files.exists(EarlyStart.nodeWasLast(local.resolve("broker")));
        if (!nodeWasLast && Files.exists(local.resolve("secrets/container"))) {
            return Optional.of("the broker in Docker. Start Docker and omit --tls and --cluster");
        }
        if (nodeWasLast || Files.exists(local.resolve("broker/data"))) {
            return Optional.of("a RabbitMQ that was installed on this machine. Install that version again");
        }
        return Files.exists(local.resolve("secrets/broker-admin"))
                ? Optional.of("an external broker. Start and select it as before")
                : Optional.empty();
    }

    /** Returns whether the cached broker wrote the data, and therefore comes before every broker that is not named. */
    public boolean belongsToCachedBroker() {
        return Files.exists(seriesFile);
    }

    /**
     * Finds, installs or downloads RabbitMQ.
     *
     * @param why the reason for a local node, in words that follow "because"
     * @throws LocalException {@code BROKER_NOT_INSTALLED}
     */
    public RabbitInstallation installation(String why, Consumer<String> progress) {
        return installation(why, () -> RabbitInstallation.tryToInstall(progress), progress);
    }

    RabbitInstallation installation(
            String why, Supplier<Optional<RabbitInstallation>> installed, Consumer<String> progress) {
        if (belongsToCachedBroker()) {
            return ofRecordedSeries(progress);
        }
        return installed.get().orElseGet(() -> forNewData("A local RabbitMQ is needed, because " + why, progress));
    }

    private RabbitInstallation forNewData(String need, Consumer<String> progress) {
        if (earlierBroker.isPresent()) {
            throw new LocalException(
                    "BROKER_NOT_INSTALLED",
                    "%s, and none is installed. The queues of the local data are in %s, or delete the data with --fresh."
                            .formatted(need, earlierBroker.get()));
        }
        try {
            RabbitRelease release = cache.obtain(null, progress);
            PrivateFile.write(seriesFile, release.series());
            return release.installation();
        } catch (LocalException e) {
            throw e.after(need + ".");
        }
    }

    private RabbitInstallation ofRecordedSeries(Consumer<String> progress) {
        String series = recordedSeries();
        try {
            return cache.obtain(series, progress).installation();
        } catch (LocalException e) {
            return RabbitInstallation.find()
                    .filter(it -> it.version().orElse("").startsWith(series + "."))
                    .orElseThrow(
                            () -> e.after("Only RabbitMQ %s opens the local data, unless you delete it with --fresh."
                                    .formatted(series)));
        }
    }

    private String recordedSeries() {
        try {
            return Files.readString(seriesFile).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
