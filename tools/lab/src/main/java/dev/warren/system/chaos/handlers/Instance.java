package dev.warren.system.chaos.handlers;

import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Jvm;
import dev.warren.system.launcher.ProcessLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One instance of {@link JobService}, across its restarts. Only {@link #close} may be called from another thread. */
final class Instance {

    private static final int HALTED = 137;
    private static final int TERMINATED = 143;

    private final int number;
    private final long seed;
    private final Path folder;
    private final Path log;
    private final Path readyFile;
    private volatile @Nullable Process process;
    private boolean closed;

    Instance(int number, long seed, Path folder) {
        this.number = number;
        this.seed = seed;
        this.folder = folder;
        log = folder.resolve("instance-" + number + ".log");
        readyFile = folder.resolve("instance-" + number + ".ready");
    }

    /**
     * Starts the process without waiting for it.
     *
     * @param failPoint the value of {@code warren.fail-point}, or empty
     */
    synchronized void start(Map<String, String> environment, String failPoint) throws IOException {
        if (closed) {
            throw new LocalException("CLOSED", "Instance %s cannot start because its run has ended".formatted(number));
        }
        Files.deleteIfExists(readyFile);
        var command = Jvm.brief(
                "-Xmx256m",
                "-Dlogback.configurationFile=launcher-logback.xml",
                "-Dwarren.fail-point=" + failPoint,
                "-cp",
                System.getProperty("java.class.path"));
        command.addAll(List.of(
                JobService.class.getName(),
                Long.toString(seed),
                folder.toString(),
                readyFile.toString(),
                "worker-" + number));
        process = ProcessLauncher.of(command).with(environment).start(log);
    }

    void awaitReady() {
        Await.until(Await.LIMIT, () -> Files.exists(readyFile) || !process().isAlive());
        if (!Files.exists(readyFile) || !process().isAlive()) {
            throw failure("be consuming");
        }
    }

    void awaitHalt(String failPoint) throws InterruptedException {
        awaitExit(HALTED, "halt at " + failPoint);
    }

    /** Sends SIGTERM and waits for the exit. */
    void stop() throws InterruptedException {
        // Process.destroy() would also close standard input.
        process().toHandle().destroy();
        awaitExit(TERMINATED, "stop on SIGTERM");
    }

    /** @param name such as {@code STOP} */
    void signal(String name) {
        Command.of("sh", "-c", "kill -" + name + " " + process().pid()).run();
    }

    /** Sends SIGKILL and waits for the exit; does nothing if the instance is not running. */
    void kill() {
        Process started = process;
        if (started != null) {
            started.destroyForcibly().onExit().join();
        }
    }

    /** Kills the instance and refuses later starts. After Ctrl-C, the run's thread continues until the JVM exits. */
    synchronized void close() {
        closed = true;
        kill();
    }

    private void awaitExit(int code, String expected) throws InterruptedException {
        if (!process().waitFor(Await.LIMIT.toSeconds(), TimeUnit.SECONDS)
                || process().exitValue() != code) {
            throw failure(expected);
        }
    }

    private LocalException failure(String expected) {
        String actual = process().isAlive()
                ? "did not within " + Await.LIMIT.toSeconds() + " s"
                : "exited with code " + process().exitValue();
        return new LocalException(
                "CHAOS_INSTANCE", "An instance should %s but %s; see %s".formatted(expected, actual, log));
    }

    private Process process() {
        return Objects.requireNonNull(process, "The service instance has not been started");
    }
}
