package dev.warren.local.internal.servers;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.PrivateFile;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Starts RabbitMQ nodes that end with this JVM. Thread-safe. */
public final class TestNodes {
    /** The image that tests use on a machine without RabbitMQ. */
    public static final String IMAGE = "rabbitmq:4.2-management";

    /** Set to {@code true} by a parent process that restarts the broker of {@code WARREN_TEST_AMQP_URI} if it fails. */
    public static final String WATCHED = "WARREN_TEST_AMQP_WATCHED";

    private static volatile boolean watched = Boolean.parseBoolean(System.getenv(WATCHED));

    private TestNodes() {}

    /**
     * Starts a separate RabbitMQ node for a test that stops and restarts the broker. Blocks until the node is ready.
     * The node is killed and its data is deleted when the JVM exits.
     *
     * @throws LocalException {@code BROKER_NOT_INSTALLED} if RabbitMQ is not installed on this machine
     */
    public static RabbitNode dedicated() {
        return dedicated(
                RabbitInstallation.find()
                        .orElseThrow(() -> RabbitInstallation.notInstalled(
                                "This test stops and starts the broker, so it needs a local RabbitMQ installation.")),
                "");
    }

    /** @param settings further lines of {@code rabbitmq.conf} */
    public static RabbitNode dedicated(RabbitInstallation installation, String settings) {
        TestFolders.sweep();
        Path folder = TestFolders.create("broker");
        RabbitNode node = RabbitNode.in(folder, "warren");
        AtExit.run(() -> {
            node.kill();
            Folders.delete(folder);
        });
        if (!settings.isEmpty()) {
            PrivateFile.createFolders(folder.resolve("conf.d"));
            PrivateFile.write(folder.resolve("conf.d/tests.conf"), settings);
        }
        return node.start(installation);
    }

    /** Starts a node that is restarted if it fails. */
    public static RabbitNode watched(RabbitInstallation installation, String settings) {
        return watched(installation, settings, new CompletableFuture<>());
    }

    /** @param unneeded ends the node before the JVM exits */
    public static synchronized RabbitNode watched(
            RabbitInstallation installation, String settings, CompletionStage<?> unneeded) {
        RabbitNode node = dedicated(installation, settings);
        var watchdog = new BrokerWatchdog(node, installation, System.err::println).start(BrokerWatchdog.INTERVAL);
        AtExit.run(watchdog::close);
        unneeded.thenRun(() -> {
            watchdog.close();
            node.kill();
        });
        watched = true;
        return node;
    }

    /** Returns whether this JVM or its parent restarts the shared broker if it fails. */
    public static boolean isWatched() {
        return watched;
    }
}
