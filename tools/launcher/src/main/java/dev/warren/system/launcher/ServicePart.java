package dev.warren.system.launcher;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.fixtures.BuiltJar;
import dev.warren.fixtures.StartupArchive;
import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.local.internal.servers.StartupWait;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.Jvm;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.system.http.Edge;
import dev.warren.system.launcher.State.ServiceRun;
import dev.warren.system.shop.Service;
import dev.warren.system.shop.Variables;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The services, each instance a process of its own. */
public final class ServicePart {
    /** What is wrong for so long is worth telling; before that, much is about to come. */
    private static final Duration LASTING = Duration.ofSeconds(10);

    private static final Duration STOP = Duration.ofSeconds(25);

    /** A recording takes about eight seconds of CPU time, and all services write theirs at once. */
    private static final Duration WRITE_RECORDING = Duration.ofSeconds(60);

    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final Home home;
    private final ServiceEnvironment environments;
    private final Map<String, String> variables;

    /** Where the output of each instance that this command has started begins in its log. */
    private final Map<Instance, Long> logOffsets = new ConcurrentHashMap<>();

    ServicePart(Home home, DatabasePart databases, Map<String, String> variables) {
        this.home = home;
        this.environments = new ServiceEnvironment(home, databases);
        this.variables = variables;
    }

    /** Starts the process and returns at once; on the port that the instance had before, if it is not the first and that is free. */
    ServiceRun start(Instance instance, State state, StartOptions options) {
        Service service = instance.service();
        int port = instance.isFirst() ? state.ports().of(service) : freePort(state.started(instance));
        long now = System.currentTimeMillis();
        Map<String, String> environment = environment(variables, service, port, state);
        Optional<Debugger> debugger = options.debugger(instance, state);
        debugger.ifPresent(
                it -> environment.merge("JAVA_TOOL_OPTIONS", it.jvmOptions(), (own, added) -> own + " " + added));
        Folders.delete(home.needs(service));
        PrivateFile.createFolders(home.running());
        Path log = home.log(instance.label());
        RotatingLog.rotateIfFull(log);
        logOffsets.put(instance, log.toFile().length());
        boolean isForDevelopment = debugger.isPresent() || options.edited().contains(service);
        RunningProcess process = program(instance, state, isForDevelopment)
                .in(
                        service.described().isOfEngine()
                                ? Path.of(".")
                                : service.described().folder())
                .with(environment)
                .detach(log);
        return new ServiceRun(
                port, process, now, debugger.map(Debugger::address).orElse(null));
    }

    /**
     * Writes what a process that the launcher does not start needs to run as this service.
     *
     * @return whether that has changed
     */
    public boolean handOver(Service service, State state) {
        Map<String, String> environment = environment(
                Variables.readBy(service, variables), service, state.ports().of(service), state);
        var options = new ArrayList<>(List.of(Debugger.LONG_PAUSES));
        if (state.tls() && service.described().isOfEngine()) {
            options.add("-XX:VMOptionsFile=" + home.certificates().jvmOptions());
        }
        return new Handover(home, service).write(environment, options);
    }

    private Map<String, String> environment(Map<String, String> given, Service service, int port, State state) {
        var environment = new HashMap<>(given);
        environment.putAll(environments.of(service, port, state));
        if (service.equals(Service.PAYMENT)) {
            environment.putAll(DefaultProvider.variables(home, environment));
        }
        return environment;
    }

    /** Returns those of the variables that have no effect on the instance, because the launcher sets them itself. */
    public List<String> overridden(Instance instance, State state, Map<String, String> given) {
        Map<String, String> own =
                environments.of(instance.service(), state.run(instance).port(), state);
        return given.keySet().stream()
                .filter(name -> own.containsKey(name) && !own.get(name).equals(given.get(name)))
                .sorted()
                .toList();
    }

    /** Returns whether a running instance was started before the last change of its code. */
    public boolean isOutdated(Instance instance, State state) {
        long startedAt = state.run(instance).startedAt();
        return startedAt > 0 && CodeChanges.since(Instant.ofEpochMilli(startedAt), instance.service());
    }

    /** @param isForDevelopment whether a fast start matters more than throughput, and a recording would be wasted */
    private ProcessLauncher program(Instance instance, State state, boolean isForDevelopment) {
        Service service = instance.service();
        String command = service.described().run();
        if (command != null) {
            return ProcessLauncher.shell(command);
        }
        BuiltJar program = home.program(service);
        Path jar = program.copied();
        Path log = home.log(instance.label());
        var flags = new ArrayList<String>();
        if (isForDevelopment) {
            flags.addAll(Jvm.SHORT_LIVED);
        } else if (AotCache.isAvailable()) {
            flags.addAll(AotCache.of(program).flags(instance.isFirst()));
        } else {
            flags.addAll(StartupArchive.flags(program, instance.isFirst()));
        }
        flags.addAll(RotatingLog.flags(log));
        flags.add("-XX:ErrorFile=" + log + ".crash");
        if (state.tls()) {
            flags.add("@" + home.certificates().jvmOptions());
        }
        return ProcessLauncher.service(jar, flags);
    }

    private static int freePort(Optional<ServiceRun> before) {
        return before.map(ServiceRun::port).filter(Ports::isFree).orElseGet(Ports::anyFree);
    }

    /**
     * Blocks until an instance says that it is ready.
     *
     * @param watched the instances whose exit ends the wait
     * @param isNew whether this command has started it
     * @param told receives the reason why it is not ready, once two checks in a row have found one
     * @throws LocalException {@code SERVICE_NOT_READY} with the cause from a log
     */
    void awaitReady(Instance instance, List<Instance> watched, State state, boolean isNew, Consumer<String> told) {
        int port = state.run(instance).port();
        Edge edge = edge(port, state);
        var wait = StartupWait.of(state.run(instance).process());
        var problem = new LastingProblem();
        var description = new StaleDescription(home, instance.service());
        while (!Await.until(
                LASTING,
                () -> ended(watched, state).isPresent()
                        || (isNew && description.isRefused())
                        || isReady(instance.service(), port, state))) {
            String now = instance.service().described().isOfEngine()
                    ? problem(edge)
                    : ": " + state.url(state.run(instance).port()) + "/health/readiness does not return 200";
            // A debugger may hold it for any time.
            if (wait.isOver() && state.run(instance).debugger() == null) {
                throw notReady(instance, "was not ready within " + wait.seconds() + " s" + now);
            }
            if (isNew && !instance.service().described().isOfEngine()) {
                now += StartLog.warnings(home.log(instance.label()), logOffsets.getOrDefault(instance, 0L));
            }
            if (problem.isNews(now)) {
                told.accept("not ready yet" + now);
            }
        }
        Optional<Instance> ended = ended(watched, state);
        if (ended.isPresent()) {
            new StaleDescription(home, ended.get().service()).failIfRefused();
            throw notReady(ended.get(), "exited during startup");
        }
        if (isNew) {
            description.failIfRefused();
            description.advice().ifPresent(told);
        }
    }

    /** Returns the instances that are ready, but take no events until an operator decides about a gap. */
    Stream<Instance> held(State state) {
        return launched(state)
                .filter(it ->
                        it.service().described().isOfEngine() && state.run(it).debugger() == null)
                .filter(it -> edge(state.run(it).port(), state).troubles().stream()
                        .anyMatch(trouble -> trouble.contains("WORK IS HELD")));
    }

    private static Optional<Instance> ended(List<Instance> watched, State state) {
        return watched.stream().filter(it -> !state.runs(it)).findFirst();
    }

    Stream<Instance> launched(State state) {
        return state.instances().stream().filter(it -> !isOutside(it.service()));
    }

    /** Returns whether the service was handed over to an IDE. */
    public boolean isOutside(Service service) {
        return new Handover(home, service).exists();
    }

    private LocalException notReady(Instance instance, String fate) {
        Path log = home.log(instance.label());
        return new LocalException(
                "SERVICE_NOT_READY",
                "%s %s:%s%nThe whole log is in %s"
                        .formatted(
                                instance.label(),
                                fate,
                                StartLog.cause(log, logOffsets.getOrDefault(instance, 0L)),
                                log));
    }

    /** Call before the instances are started. */
    GuestRegistration watchRegistrations(Scale scale) {
        return new GuestRegistration(
                scale.instances().stream()
                        .filter(instance -> instance.service().equals(Service.ORDER))
                        .map(instance -> home.log(instance.label()))
                        .toList(),
                GuestRegistration.GRACE);
    }

    /** See {@link GuestRegistration#await}. The service may register under any name, so its port identifies it. */
    boolean awaitRegistration(Instance guest, State state, GuestRegistration registration) {
        Edge gateway = edge(state.ports().of(Service.ORDER), state);
        String port = "@" + state.run(guest).port();
        return registration.await(
                guest.service().described().participant(),
                home.log(guest.label()),
                () -> gateway.known().keySet().stream().anyMatch(it -> it.endsWith(port)));
    }

    /** Blocks until every instance that stands on the engine lists every other. */
    void awaitAcquaintance(State state) {
        Map<String, ServiceRun> runs = launched(state)
                .filter(instance -> instance.service().described().isOfEngine())
                .filter(instance -> state.run(instance).debugger() == null)
                .collect(Collectors.toMap(
                        instance -> instance.service().at(state.run(instance).port()), state::run));
        Set<String> all = runs.keySet();
        for (ServiceRun run : runs.values()) {
            Edge edge = edge(run.port(), state);
            var wait = StartupWait.of(run.process());
            if (!wait.until(() -> edge.known().keySet().containsAll(all))) {
                throw new LocalException(
                        "SERVICES_UNACQUAINTED",
                        "%s/services lists %s but should list all of %s after %s s. See the logs in %s"
                                .formatted(
                                        state.url(run.port()),
                                        edge.known().keySet(),
                                        all,
                                        wait.seconds(),
                                        home.logs()));
            }
        }
    }

    /** Of an instance on that port, for somebody without much patience. */
    public Edge edge(int port, State state) {
        var edge = new Edge(URI.create(state.url(port))).within(PATIENCE);
        return new LocalTokens(home).ours(state).map(edge::with).orElse(edge);
    }

    /** An added service gets the operator's token only if it asks for one, because it may be unable to verify it. */
    public boolean isReady(Service service, int port, State state) {
        if (service.described().isOfEngine()) {
            return edge(port, state).isReady();
        }
        try {
            int status = new Edge(URI.create(state.url(port)))
                    .within(PATIENCE)
                    .get("/health/readiness")
                    .status();
            return status == 200
                    || ((status == 401 || status == 403) && edge(port, state).isReady());
        } catch (IOException notListening) {
            return false;
        }
    }

    /** What keeps a service from being ready, in its own words after a colon; empty when it is ready or says nothing. */
    private static String problem(Edge edge) {
        try {
            return problem(edge.get("/health/readiness").body());
        } catch (IOException e) {
            return "";
        }
    }

    public static String problem(JsonNode health) {
        JsonNode details = health.path("details").path("messaging").path("details");
        return Stream.of("database", "broker")
                .filter(part -> details.hasNonNull(part))
                .filter(part -> !details.path(part).asText().equals("up"))
                .map(part -> part + ": " + details.path(part).asText())
                .collect(Collectors.collectingAndThen(Collectors.joining("; "), it -> it.isEmpty() ? "" : ": " + it));
    }

    /** Blocks until the process is gone; whether it ended by itself. */
    public boolean stop(ServiceRun run) {
        return run.process().stop(AotCache.isRecording(run.process()) ? STOP.plus(WRITE_RECORDING) : STOP);
    }

    /** Like {@link #stop}, but does not wait for a recording, because the next start would discard it. */
    public boolean stopForRestart(Instance instance, State state) {
        boolean hasShutDown = shutDown(instance, state);
        state.run(instance).process().stop(Duration.ZERO);
        // A killed process counts as ended before its last thread has closed the socket.
        Await.until(PATIENCE, () -> Ports.isFree(state.run(instance).port()));
        return hasShutDown;
    }

    /** Like {@link #stop}, but leaves a JVM behind that is only writing its recording. */
    public boolean shutDown(Instance instance, State state) {
        ServiceRun run = state.run(instance);
        if (AotCache.isRecording(run.process())) {
            AotCache cache = AotCache.of(home.program(instance.service()));
            ProcessHandle.of(run.process().pid()).ifPresent(ProcessHandle::destroy);
            if (Await.until(
                    STOP, () -> cache.isWritingRecording() || !run.process().isAlive())) {
                return true;
            }
        }
        return stop(run);
    }

    /** Returns the services whose running first instance records its run for an AOT cache. */
    public List<Service> recording(State state) {
        return state.instances().stream()
                .filter(instance -> state.runs(instance)
                        && AotCache.isRecording(state.run(instance).process()))
                .map(Instance::service)
                .toList();
    }
}
