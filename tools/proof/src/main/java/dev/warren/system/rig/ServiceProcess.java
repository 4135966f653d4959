package dev.warren.system.rig;

import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Jvm;
import dev.warren.local.internal.system.Ports;
import dev.warren.system.load.Edge;
import dev.warren.system.rig.Site.Extras;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** One instance of a service of the rig: a process that is started again on the same port, however the last one ended. Thread-safe. */
public final class ServiceProcess implements AutoCloseable {
    private static final Duration START = Duration.ofSeconds(120);
    private static final Duration STOP = Duration.ofSeconds(45);

    /** HotSpot logs this after the last shutdown hook has returned, if it has a CDS archive to write. */
    private static final String CDS_DUMP_BEGINS = "Preparing for dynamic dump at exit";

    private final String name;
    private final Program program;
    private final Path log;
    private final Map<String, String> environment;
    private final TcpProxy toBroker;
    private final TcpProxy toDatabase;
    private final int port = Ports.anyFree();
    private final Edge edge = new Edge(URI.create("http://127.0.0.1:" + port));
    private final Runnable killed;
    private volatile Optional<Process> process = Optional.empty();
    private boolean closed;

    /** @param killed is told each time that it is */
    ServiceProcess(
            Program program,
            Path log,
            Map<String, String> environment,
            TcpProxy toBroker,
            TcpProxy toDatabase,
            Runnable killed) {
        this.name = program.service();
        this.program = program;

        this.log = log;
        this.environment = environment;
        this.toBroker = toBroker;
        this.toDatabase = toDatabase;
        this.killed = killed;
    }

    /** The name of the service. */
    public String name() {
        return name;
    }

    /** The instance, as {@code service@port}. */
    public String instance() {
        return name + "@" + port;
    }

    /** Where its edge listens, whether it runs or not. */
    public int port() {
        return port;
    }

    public Edge edge() {
        return edge;
    }

    /** Returns the variables that connect it to the rig's servers. */
    public Map<String, String> environment() {
        return Map.copyOf(environment);
    }

    public Path log() {
        return log;
    }

    /** What stands between this service and the broker. */
    public TcpProxy toBroker() {
        return toBroker;
    }

    /** What stands between this service and its database. */
    public TcpProxy toDatabase() {
        return toDatabase;
    }

    /** Starts the process and returns at once. */
    public void launch() {
        launch(Extras.NONE);
    }

    /**
     * Starts the process, for this once with more flags and environment, and returns at once.
     *
     * @throws LocalException {@code STILL_RUNNING} when the last process has not ended, {@code CLOSED} when nobody would end this one
     */
    public synchronized void launch(Extras extras) {
        if (closed) {
            throw new LocalException("CLOSED", name + " cannot be started because its test system is closed");
        }
        if (isAlive()) {
            throw new LocalException(
                    "STILL_RUNNING", name + " is already running as process " + pid() + "; stop or kill it first");
        }
        var flags = new ArrayList<>(Jvm.SHORT_LIVED);
        // A test ends before the launcher's early compilation pays off.
        flags.add("-XX:CompileThresholdScaling=2");
        flags.add("-XX:ErrorFile=" + log + ".crash");
        flags.add("-Xlog:cds+dynamic=info:file=\"%s\"::filecount=0".formatted(cdsLog()));
        flags.addAll(Jvm.place());
        flags.addAll(extras.jvmFlags());
        if (flags.stream().anyMatch(it -> it.startsWith("-Dwarren.fail-point="))) {
            // Runtime.halt would first write the CDS archive, while the other threads keep handling messages.
            flags.add("-XX:-AutoCreateSharedArchive");
        }
        var builder = program.with()
                .apply(flags)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        builder.environment().put("MICRONAUT_SERVER_HOST", "127.0.0.1");
        builder.environment().put("MICRONAUT_SERVER_PORT", Integer.toString(port));
        builder.environment().putAll(extras.environment());
        try {
            process = Optional.of(builder.start());
        } catch (IOException e) {
            throw new LocalException("SERVICE_NOT_STARTED", name + ": " + e.getMessage(), e);
        }
    }

    /**
     * Blocks until the service says that it is ready.
     *
     * @throws LocalException {@code SERVICE_NOT_READY} after two minutes, or at once when the process has ended
     */
    public void awaitReady() {
        boolean decided = Await.until(START, () -> !isAlive() || isReady());
        if (!decided || !isAlive()) {
            throw new LocalException(
                    "SERVICE_NOT_READY",
                    "%s %s; see %s"
                            .formatted(
                                    name,
                                    decided
                                            ? "exited during startup"
                                            : "was not ready within " + START.toSeconds() + " s",
                                    log));
        }
    }

    public boolean isReady() {
        return edge.isReady();
    }

    /** The instances that this one knows to be alive, as {@code service@port}; none when it does not answer. */
    public Set<String> known() {
        return edge.known().keySet();
    }

    /**
     * The sum of those of its metrics whose line matches.
     *
     * @throws LocalException {@code NO_METRICS} when it does not answer
     */
    public double metric(String lines) {
        try {
            return edge.metric(lines);
        } catch (IOException e) {
            throw new LocalException("NO_METRICS", instance() + " did not return its metrics: " + e.getMessage(), e);
        }
    }

    /**
     * Sends SIGTERM and blocks until the process has exited. The service has 45 s to shut down. After its first shutdown since a build, the
     * JVM also writes a CDS archive, for which it gets up to two more minutes.
     *
     * @throws LocalException {@code SERVICE_NOT_STOPPED} when a limit expires; the process is then killed, so it can be launched again
     */
    public void stop() {
        stop(STOP);
    }

    void stop(Duration limit) {
        process.ifPresent(Process::destroy);
        if (exitsWithin(limit)) {
            return;
        }
        // The dump needs about seven seconds of CPU time, which takes several times as long on a busy machine.
        boolean isDumping = hasBegunCdsDump();
        if (isDumping && exitsWithin(Await.LIMIT)) {
            return;
        }
        LocalException failure = notStopped(isDumping ? limit.plus(Await.LIMIT) : limit);
        kill();
        throw failure;
    }

    boolean hasBegunCdsDump() {
        try {
            return Files.readString(cdsLog()).contains(CDS_DUMP_BEGINS);
        } catch (IOException e) {
            // A service that is not a JVM has no such log.
            return false;
        }
    }

    private Path cdsLog() {
        return Path.of(log + ".cds").toAbsolutePath();
    }

    /** Ends the process as a crash would. */
    public void kill() {
        killed.run();
        process.ifPresent(Process::destroyForcibly);
        awaitExit(STOP);
    }

    /** Freezes the process: its connections stay open and nobody answers. */
    public void pause() {
        Signal.STOP.send(pid());
    }

    public void resume() {
        Signal.CONT.send(pid());
    }

    public boolean isAlive() {
        return process.filter(Process::isAlive).isPresent();
    }

    public long pid() {
        return process.orElseThrow().pid();
    }

    /**
     * Blocks until the process has ended, whoever ended it.
     *
     * @return its exit code; 128 + n after signal n
     * @throws LocalException {@code SERVICE_NOT_STOPPED} when it still runs after that time, with a thread dump excerpt and the end of its log
     */
    public int awaitExit(Duration atMost) {
        if (!exitsWithin(atMost)) {
            throw notStopped(atMost);
        }
        return process.orElseThrow().exitValue();
    }

    private LocalException notStopped(Duration waited) {
        return new LocalException(
                "SERVICE_NOT_STOPPED",
                "%s (process %s) is still running after %s%s; see %s%n%s"
                        .formatted(
                                name,
                                pid(),
                                waited,
                                hasBegunCdsDump() ? " and is writing its CDS archive" : "",
                                log,
                                StopDiagnostics.of(process.orElseThrow(), log)));
    }

    private boolean exitsWithin(Duration limit) {
        try {
            return process.orElseThrow().waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LocalException("INTERRUPTED", "Interrupted while waiting for " + name + " to exit", e);
        }
    }

    /** Ends the process at once, and starts none any more. */
    synchronized void abandon() {
        closed = true;
        process.ifPresent(it -> it.destroyForcibly().onExit().join());
        close();
    }

    /** Asks the process to stop, ends it by force when it does not, and starts none any more. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        if (isAlive()) {
            resume();
            try {
                stop();
            } catch (LocalException e) {
                process.ifPresent(Process::destroyForcibly);
            }
        }
        toBroker.close();
        toDatabase.close();
    }
}
