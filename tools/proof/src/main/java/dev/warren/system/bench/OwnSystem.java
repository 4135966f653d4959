package dev.warren.system.bench;

import dev.warren.internal.support.Participant;
import dev.warren.local.Await;
import dev.warren.local.RabbitAdmin;
import dev.warren.local.RunningProcess;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.launcher.MailPart;
import dev.warren.system.load.Edge;
import dev.warren.system.topology.SystemTopology;
import java.io.File;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * An isolated system for the time of a measurement. It runs as {@code ./warren up} runs it, except that its database
 * records commit times and that notifications are not sent. It ends with this JVM at the latest.
 */
final class OwnSystem implements AutoCloseable {
    private static final String ORDERS = "order-service";
    private static final String NOTIFIES = "notification-service";
    private static final List<String> SERVICES =
            SystemTopology.PARTICIPANTS.stream().map(Participant::name).toList();
    private static final String SESSIONS = """
            from pg_stat_activity
            where datname = current_database() and backend_type = 'client backend' and usename <> current_user""";

    private final Deployment deployment;
    private final Path folder;
    private final Map<String, ServiceInstance> instances = new ConcurrentHashMap<>();
    private final Thread atExit = new Thread(this::end, "bench-at-exit");
    private volatile Optional<DatabaseProxies> proxies = Optional.empty();
    private volatile Optional<RunningProcess> mailServer = Optional.empty();

    /** @param folder the folder of the deployment */
    OwnSystem(Deployment deployment, Path folder) {
        this.deployment = deployment;
        this.folder = folder;
        // A benchmark that was killed could not stop its services.
        String copies = folder.resolve("running") + File.separator;
        ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains("-jar " + copies))
                .forEach(ProcessHandle::destroyForcibly);
        Runtime.getRuntime().addShutdownHook(atExit);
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
            SERVICES.forEach(service -> execute(service, "create extension pg_stat_statements"));
        }
        deployment.restartDatabase();
        proxies = Optional.of(new DatabaseProxies(SERVICES, deployment.servers().databasePort()));
        PrivateFile.createFolders(folder.resolve("logs"));
        SERVICES.forEach(service -> launch(service, Map.of("NOTIFICATIONS_CHANNEL", "record")));
        awaitReady();
    }

    private void launch(String service, Map<String, String> settings) {
        ProcessBuilder command = deployment.service(service, proxies().url(service));
        command.environment().putAll(settings);
        instances.put(service, ServiceInstance.start(service, command, log(service)));
    }

    private Path log(String name) {
        return folder.resolve("logs").resolve(name + ".log");
    }

    /** Blocks until every service is ready and lists exactly the running instances. */
    void awaitReady() {
        instances.values().forEach(ServiceInstance::awaitReady);
        Set<String> all = instances.values().stream().map(ServiceInstance::id).collect(Collectors.toSet());
        for (ServiceInstance instance : instances.values()) {
            Edge edge = instance.edge();
            if (!Await.until(Await.LIMIT, () -> edge.known().keySet().equals(all))) {
                throw new LocalException(
                        "SERVICES_UNACQUAINTED",
                        "The service registry of %s lists %s but should list %s; see %s"
                                .formatted(instance.id(), edge.known().keySet(), all, instance.log()));
            }
        }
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
        SERVICES.forEach(service -> execute(service, "vacuum analyze"));
        execute(ORDERS, "checkpoint");
    }

    DatabaseProxies proxies() {
        return proxies.orElseThrow();
    }

    /** Ends the database sessions of the services, which then reconnect through the proxies. */
    void connectThroughProxies(Duration delay) {
        proxies().open(delay);
        SERVICES.forEach(service -> execute(service, "select pg_terminate_backend(pid) " + SESSIONS));
    }

    /** @throws LocalException {@code PROXY_BYPASSED} if round trips would be neither counted nor delayed */
    void requireProxied() {
        LiveSystem live = subject().live();
        for (String service : SERVICES) {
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

    /** Restarts notification-service so that it sends email to a mail server, and blocks until it is ready. */
    void sendMails() {
        int smtpPort = Ports.anyFree();
        // A separate process, so that its CPU time can be reported separately.
        mailServer = Optional.of(MailPart.start(
                System.getProperty("java.class.path"),
                smtpPort,
                Ports.anyFree(),
                Optional.empty(),
                log("mail-server")));
        instance(NOTIFIES).stop();
        launch(
                NOTIFIES,
                Map.of(
                        "NOTIFICATIONS_CHANNEL", "email",
                        "NOTIFICATIONS_SMTP_HOST", "127.0.0.1",
                        "NOTIFICATIONS_SMTP_PORT", Integer.toString(smtpPort)));
        awaitReady();
    }

    private ServiceInstance instance(String service) {
        return Objects.requireNonNull(instances.get(service), service);
    }

    /** Returns the system with the processes that run now. */
    Subject subject() {
        Deployment.Servers servers = deployment.servers();
        var pids = new LinkedHashMap<String, Long>();
        SERVICES.forEach(
                service -> pids.put(service, instance(service).process().pid()));
        pids.put(CpuTime.BROKER, servers.brokerPid());
        pids.put(CpuTime.DATABASE, servers.databasePid());
        mailServer.ifPresent(server -> pids.put("mail server", server.pid()));
        var admin = new RabbitAdmin(servers.management(), servers.user(), servers.password());
        var live = new LiveSystem(
                SystemTopology.PARTICIPANTS,
                deployment::connect,
                admin,
                SystemTopology.VHOST,
                admin.connections("127.0.0.1", servers.brokerPort(), SystemTopology.VHOST),
                List::of,
                List::of,
                instances.values().stream().collect(Collectors.toMap(ServiceInstance::id, ServiceInstance::edge)),
                Map.of());
        return new Subject(
                instance(ORDERS).uri(),
                Optional.empty(),
                instance("user-service").edge(),
                mailServer.isPresent() ? "email" : "record",
                live,
                pids,
                Subject.USUAL_FIGURES_AGE);
    }

    @Override
    public void close() {
        end();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }

    private synchronized void end() {
        instances.values().forEach(ServiceInstance::kill);
        mailServer.ifPresent(server -> server.stop(Duration.ZERO));
        proxies.ifPresent(DatabaseProxies::close);
        deployment.stop();
    }
}
