package dev.warren.local;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Part of the launcher in Warren's repository, and of no use to other projects. Installs and starts the broker, and
 * starts the database, while Maven is still building the services, so that the launcher's command {@code up} finds them
 * running. It is in the test kit because that module is built first. A server starts only if {@code up} is certain to
 * start the same one; in every other case, and after a failure, {@code up} decides and reports. The user sees the
 * standard output; the standard error goes to a log.
 */
public final class EarlyStart {
    public static final String VHOST = "warren";
    public static final int AMQP_PORT = 5672;
    public static final int MANAGEMENT_PORT = 15672;
    public static final int DATABASE_PORT = 54329;

    private final Path local;
    private final Path broker;
    private final Path postgres;
    private final Map<String, String> environment;
    private final BrokerPrograms programs;

    /** @param local the folder {@code .warren} */
    EarlyStart(Path local, Map<String, String> environment, BrokerPrograms programs) {
        this.local = local;
        this.broker = local.resolve("broker");
        this.postgres = local.resolve("postgres");
        this.environment = environment;
        this.programs = programs;
    }

    /** Takes {@code start} or {@code undo}, and the folder {@code .warren}. */
    public static void main(String[] arguments) throws IOException {
        Path local = Path.of(arguments[1]);
        var early = new EarlyStart(local, System.getenv(), new BrokerPrograms());
        try (var lock = FileChannel.open(local.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null) {
                System.err.println("Skipped, because another process holds the lock in " + local);
                return;
            }
            switch (arguments[0]) {
                case "start" -> early.start();
                case "undo" -> early.undo();
                default -> throw new IllegalArgumentException("Expected start or undo but was " + arguments[0]);
            }
        }
    }

    /** The file that exists while the last broker was a local node, which holds the messages of that run. */
    public static Path nodeWasLast(Path brokerFolder) {
        return brokerFolder.resolve("was-last");
    }

    /** The file that tells {@code up} why a local node was started for it, in words that follow "because". */
    public static Path reasonForNode(Path local) {
        return local.resolve("running/reason-for-node");
    }

    void start() {
        Folders.delete(marker());
        if (hasSystem() || RabbitNode.attach(broker).isPresent() || database().isRunning()) {
            return;
        }
        PrivateFile.write(marker(), "");
        Together.run(Stream.of(this::startBroker, this::startDatabase));
    }

    /** Stops what {@link #start} started, unless {@code up} has succeeded with it. */
    void undo() {
        if (Files.exists(marker()) && !hasSystem()) {
            Together.run(Stream.of(() -> RabbitNode.attach(broker).ifPresent(RabbitNode::stop), database()::stop));
        }
    }

    private void startBroker() {
        if (Ports.isFree(AMQP_PORT) && Ports.isFree(MANAGEMENT_PORT)) {
            prepareBroker().ifPresent(installation -> {
                RabbitNode.in(broker, VHOST).start(installation, AMQP_PORT, MANAGEMENT_PORT);
                PrivateFile.write(
                        reasonForNode(local),
                        Files.exists(nodeWasLast(broker))
                                ? "it holds the data of the previous run"
                                : "Docker or its RabbitMQ image is not available");
                PrivateFile.write(nodeWasLast(broker), "");
            });
        }
    }

    /** Gets the image or the package that {@code up} would get, and returns the installation if it needs a local node. */
    Optional<RabbitInstallation> prepareBroker() {
        if (environment.containsKey("WARREN_AMQP_URI")
                || usedTls()
                || RabbitCluster.find(broker).isPresent()) {
            return Optional.empty();
        }
        var data = new BrokerData(local, BrokerCache.ofUser());
        if (data.belongsToCachedBroker()) {
            return Optional.of(programs.install(data));
        }
        Optional<RabbitInstallation> installed = programs.find();
        if (Files.exists(nodeWasLast(broker)) && installed.isPresent()) {
            return installed;
        }
        // After an earlier run, the data in Docker's volume determines the image.
        boolean ranBefore = Files.exists(local.resolve("secrets"));
        if (programs.hasDocker() && (ranBefore || programs.pullImage())) {
            return Optional.empty();
        }
        return installed.or(() -> Optional.of(programs.install(data)));
    }

    private void startDatabase() {
        if (needsLocalDatabase() && Ports.isFree(DATABASE_PORT)) {
            database().start(DATABASE_PORT);
        }
    }

    boolean needsLocalDatabase() {
        return !usedTls() && environment.keySet().stream().noneMatch(name -> name.startsWith("WARREN_JDBC_URL_"));
    }

    /** {@code up} can remove the certificates of an earlier run only while nothing is running. */
    private boolean usedTls() {
        return Certificates.of(broker).isPresent() || Certificates.of(postgres).isPresent();
    }

    private boolean hasSystem() {
        return Files.exists(local.resolve("state.json"));
    }

    /** Exists if nothing was running before the last {@link #start}. */
    private Path marker() {
        return local.resolve("running/started-early");
    }

    private LocalPostgres database() {
        return LocalPostgres.in(postgres, local.resolve("programs"));
    }
}
