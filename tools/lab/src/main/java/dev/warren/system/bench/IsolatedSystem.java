package dev.warren.system.bench;

import dev.warren.internal.support.Participant;
import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.bench.runner.CpuTime;
import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.ProcessLauncher;
import dev.warren.system.rig.Program;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.topology.SystemTopology;
import java.io.File;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An isolated system for the time of a measurement. It runs as {@code ./warren up} runs it, except that its database
 * records commit times and that the engine's setting sends no notifications. It ends with this JVM at the latest.
 */
final class IsolatedSystem implements AutoCloseable {
    private static final String ORDERS = "order-service";
    private static final String PAYMENTS = "payment-service";
    private static final String SESSIONS = """
            from pg_stat_activity
            where datname = current_database() and backend_type = 'client backend' and usename <> current_user""";

    private final Deployment deployment;
    private final Path folder;
    private final List<Participant> participants;
    private final List<String> services;
    private final Optional<LiveSetup> liveSetup;
    private final StartedProcesses processes;
    private final Map<String, ServiceProcess> instances = new ConcurrentHashMap<>();
    private final Thread atExit = new Thread(this::end, "bench-at-exit");
    private volatile Optional<DatabaseProxies> proxies = Optional.empty();

    private IsolatedSystem(Deployment deployment, Path folder, List<Participant> added, Optional<LiveSetup> liveSetup) {
        this.deployment = deployment;
        this.folder = folder;
        this.participants = Stream.concat(SystemTopology.PARTICIPANTS.stream(), added.stream())
                .toList();
        this.services = participants.stream().map(Participant::name).toList();
        this.liveSetup = liveSetup;
        // Beside the folder, because a deployment empties that.
        this.processes = new StartedProcesses(Path.of(folder + "-processes.json"));
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    static IsolatedSystem ofThisBuild(Home home, Setting setting) {
        Path folder = home.local().resolve("bench");
        return of(setting, Build.of(home), new LocalDeployment(home.project(), folder, home.programs()), folder);
    }

    static IsolatedSystem ofOtherBuild(Home home, Setting setting, Build build) {
        Path folder = home.local().resolve("bench-against");
        return of(setting, build, build.deployment(folder, home.programs().resolve("against")), folder);
    }

    private static IsolatedSystem of(Setting setting, Build build, Deployment deployment, Path folder) {
        return switch (setting) {
            case LIVE -> {
                var withStock = new WithStock(deployment, build, folder);
                yield new IsolatedSystem(
                        withStock,
                        folder,
                        List.of(withStock.stock().participant()),
                        Optional.of(new LiveSetup(folder)));
            }
            case ENGINE -> new IsolatedSystem(deployment, folder, List.of(), Optional.empty());
        };
    }

    /**
     * Blocks until everything is ready, about thirty seconds.
     *
     * @param countsStatements whether to load {@code pg_stat_statements}, which costs the database some CPU time
     */
    void start(boolean countsStatements) {
        deployment.start();
        execute(ORDERS, "alter system set track_commit_timestamp = on");
        if (countsStatements) {
            execute(ORDERS, "alter system set shared_preload_libraries = 'pg_stat_statements'");
            services.forEach(service -> execute(service, "create extension pg_stat_statements"));
        }
        deployment.restartDatabase();
        proxies = Optional.of(new DatabaseProxies(services, deployment.servers().databasePort()));
        services.forEach(service -> instances.put(service, newInstance(service)));
        liveSetup.ifPresent(it -> it.startFakes(instance(PAYMENTS).uri(), processes::add));
        for (String service : services) {
            instance(service).launch();
            RunningProcess.of(instance(service).pid()).ifPresent(process -> processes.add(service, process));
        }
        awaitReady();
    }

    /** The command is fixed, so that the JVM gets the flags of the measured build and none of those for tests. */
    private ServiceProcess newInstance(String service) {
        ProcessBuilder command = deployment.service(service, proxies().url(service));
        ProcessLauncher launcher = ProcessLauncher.of(command.command()).with(command.environment());
        File workingFolder = command.directory();
        return new ServiceProcess(
                Program.fixed(service, workingFolder == null ? launcher : launcher.in(workingFolder.toPath())),
                log(service),
                liveSetup.map(LiveSetup::environment).orElse(Map.of("NOTIFICATIONS_CHANNEL", "record")),
                liveSetup.map(LiveSetup::operatorToken));
    }

    /** Returns the instances that have a gateway and metrics, which excludes the approver. */
    private List<ServiceProcess> ofTheShop() {
        return SystemTopology.PARTICIPANTS.stream()
                .map(it -> instance(it.name()))
                .toList();
    }

    private Path log(String name) {
        return folder.resolve("logs").resolve(name + ".log");
    }

    /** Blocks until every service is ready and lists exactly the running instances. */
    void awaitReady() {
        instances.values().forEach(ServiceProcess::awaitReady);
        Set<String> all =
                instances.values().stream().map(ServiceProcess::instance).collect(Collectors.toSet());
        ofTheShop().forEach(instance -> instance.awaitRegistry(all, false));
    }

    private void execute(String service, String sql) {
        try (var connection = deployment.connect(service);
                var statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            throw new LocalException("DATABASE_NOT_PREPARED", sql + ": " + e.getMessage(), e);
        }
    }

    /** Does the maintenance that a heavy load has made due, which would otherwise fall into a later measurement. */
    void vacuum() {
        services.forEach(service -> execute(service, "vacuum analyze"));
        execute(ORDERS, "checkpoint");
    }

    DatabaseProxies proxies() {
        return proxies.orElseThrow();
    }

    /** Ends the database sessions of the services, which then reconnect through the proxies. */
    void connectThroughProxies(Duration delay) {
        proxies().open(delay);
        services.forEach(service -> execute(service, "select pg_terminate_backend(pid) " + SESSIONS));
    }

    /** @throws LocalException {@code PROXY_BYPASSED} if round trips would be neither counted nor delayed */
    void requireProxied() {
        LiveSystem live = subject().live();
        for (String service : services) {
            if (!Await.until(
                    Duration.ofSeconds(10),
                    () -> live.count(service, "select count(*) " + SESSIONS)
                            <= proxies().connections(service))) {
                throw new LocalException(
                        "PROXY_BYPASSED",
                        "%s has database connections that bypass the proxy; see %s".formatted(service, log(service)));
            }
        }
    }

    private ServiceProcess instance(String service) {
        return Objects.requireNonNull(instances.get(service), service);
    }

    /** Returns the system with the processes that run now. */
    Subject subject() {
        Deployment.Servers servers = deployment.servers();
        Map<String, Long> pids = processes.pids();
        pids.put(CpuTime.BROKER, servers.brokerPid());
        pids.put(CpuTime.DATABASE, servers.databasePid());
        var admin = new ManagementApi(servers.management(), servers.user(), servers.password());
        var live = new LiveSystem(
                participants,
                deployment::connect,
                admin,
                SystemTopology.VHOST,
                admin.connections("127.0.0.1", servers.brokerPort(), SystemTopology.VHOST),
                List::of,
                List::of,
                ofTheShop().stream().collect(Collectors.toMap(ServiceProcess::instance, ServiceProcess::edge)),
                Map.of());
        return new Subject(
                instance(ORDERS).uri(),
                liveSetup.map(LiveSetup::operatorToken),
                instance("user-service").edge(),
                liveSetup.map(it -> it.shop(
                        instance(ORDERS).edge(), instance(WithStock.NAME).edge())),
                live,
                pids,
                Subject.DEFAULT_METRICS_AGE);
    }

    @Override
    public void close() {
        end();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }

    private synchronized void end() {
        processes.kill();
        proxies.ifPresent(DatabaseProxies::close);
        deployment.stop();
    }
}
