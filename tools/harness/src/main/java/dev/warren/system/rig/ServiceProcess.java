package dev.warren.system.rig;

import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.local.internal.servers.StartupWait;
import dev.warren.local.internal.system.Jvm;
import dev.warren.local.internal.system.Ports;
import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.http.Edge;
import dev.warren.system.launcher.ServiceEnvironment;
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
import java.util.concurrent.atomic.AtomicInteger;

/** One instance of a service, which keeps its port across restarts. Thread-safe. */
public final class ServiceProcess implements AutoCloseable {
    private static final Duration STOP = Duration.ofSeconds(45);

    /** HotSpot logs this after the last shutdown hook has returned, if it has a CDS archive to write. */
    private static final String CDS_DUMP_BEGINS = "Preparing for dynamic dump at exit";

    private final String name;
    private final Program program;
    private final Path log;
    private final Map<String, String> environment;
    private final Optional<Proxies> proxies;
    private final int port = Ports.anyFree();
    private final Edge edge;
    private final AtomicInteger kills;
    private volatile Optional<Process> process = Optional.empty();
    private boolean closed;

    /** The proxies through which an instance reaches the servers. */
    record Proxies(TcpProxy toBroker, TcpProxy toDatabase) {}

    /** @param kills counts the calls of {@link #kill} */
    ServiceProcess(Program program, Path log, Map<String, String> environment, Proxies proxies, AtomicInteger kills) {
        this(program, log, environment, Optional.of(proxies), kills, Optional.empty());
    }

    /**
     * An instance without proxies.
     *
     * @param token for the requests of {@link #edge}, if the service requires one
     */
    public ServiceProcess(Program program, Path log, Map<String, String> environment, Optional<String> token) {
        this(program, log, environment, Optional.empty(), new AtomicInteger(), token);
    }

    private ServiceProcess(
            Program program,
            Path log,
            Map<String, String> environment,
            Optional<Proxies> proxies,
            AtomicInteger kills,
            Optional<String> token) {
        this.name = program.service();
        this.program = program;
        this.log = log;
        this.environment = environment;
        this.proxies = proxies;
        this.kills = kills;
        var anonymous = new Edge(uri());
        this.edge = token.map(anonymous::with).orElse(anonymous);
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

    public URI uri() {
        return URI.create("http://127.0.0.1:" + port);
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
        return proxies.orElseThrow().toBroker();
    }

    /** What stands between this service and its database. */
    public TcpProxy toDatabase() {
        return proxies.orElseThrow().toDatabase();
    }

    /** Starts the process and returns at once. */
    public void launch() {
        launch(Extras.NONE);
    }

    /**
     * Starts the process, for this once with more flags and environment, and returns at once.
     *
     * @throws LocalException {@code STILL_RUNNING} if the last process has not ended, or {@code CLOSED}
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
        process = Optional.of(program.with()
                .apply(flags)
                .with(environment)
                .with(ServiceEnvironment.httpPort(port))
                .with(extras.environment())
                .start(log));
    }

    /**
     * Blocks until the service is ready. Like the launcher, it waits for as long as the process makes progress.
     *
     * @throws LocalException {@code SERVICE_NOT_READY} when the process is stuck, or at once when it has exited
     */
    public void awaitReady() {
        Optional<StartupWait> wait =
                process.flatMap(it -> RunningProcess.of(it.pid())).map(StartupWait::of);
        if (wait.isPresent() && !wait.get().until(() -> !isAlive() || isReady())) {
            throw notReady("was not ready within " + wait.get().seconds() + " s");
        }
        if (!isAlive()) {
            throw notReady("exited during startup");
        }
    }

    private LocalException notReady(String reason) {
        return new LocalException("SERVICE_NOT_READY", "%s %s; see %s".formatted(name, reason, log));
    }

    /**
     * Blocks until its service registry lists exactly these instances.
     *
     * @param ignoresOtherServices whether it may also list added services that have none of these instances
     * @throws LocalException {@code SERVICES_UNACQUAINTED} after two minutes
     */
    public void awaitRegistry(Set<String> instances, boolean ignoresOtherServices) {
        if (!Await.until(
                Await.LIMIT,
                () -> instances.equals(
                        ignoresOtherServices ? LiveSystem.ofTheSameServices(known(), instances) : known()))) {
            throw new LocalException(
                    "SERVICES_UNACQUAINTED",
                    "The service registry of %s lists %s but should list %s; see %s"
                            .formatted(instance(), known(), instances, log));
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
        kills.incrementAndGet();
        process.ifPresent(Process::destroyForcibly);
        awaitExit(STOP);
    }

    /** Suspends the process. Its connections stay open, but it does not respond. */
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
     * Blocks until the process has exited, for any reason.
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
        proxies.ifPresent(it -> {
            it.toBroker().close();
            it.toDatabase().close();
        });
    }
}
