package dev.warren.internal.runtime;

import dev.warren.internal.amqp.BrokerConnections;
import dev.warren.internal.amqp.Connections;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.handlers.Handlers;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.health.ProgressMonitor;
import dev.warren.internal.health.Unfinished;
import dev.warren.internal.jdbc.DatabaseClock;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.jdbc.Schema;
import dev.warren.internal.journal.CatchUp;
import dev.warren.internal.publish.RecurringEvents;
import dev.warren.internal.recovery.GapWatch;
import dev.warren.internal.requests.RequestClient;
import dev.warren.internal.requests.RequestServer;
import dev.warren.internal.support.Lifecycle;
import dev.warren.internal.support.Lifecycle.Phase;
import dev.warren.internal.support.ProcessPause;
import dev.warren.internal.support.Settings;
import dev.warren.internal.support.Supervisor;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.requests.Answer;
import dev.warren.messaging.requests.Formats;
import dev.warren.messaging.requests.Requests;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops one service. The numbered steps list its parts in the order of their start, except those that start
 * on first use. They stop in the reverse order of their {@link Phase}, and within a phase in the reverse order of their
 * start.
 */
public final class Engine {

    private static final Logger log = LoggerFactory.getLogger(Engine.class);

    private static final Duration FIRST_CONNECTION = Duration.ofSeconds(5);

    private final EngineSettings settings;
    private final Dependencies dependencies;
    private final ProgressMonitor progress;
    private final Lifecycle lifecycle = new Lifecycle();
    private volatile @Nullable RunningService service;

    /** Completes when application code may be called. */
    private volatile CompletableFuture<Void> released = CompletableFuture.completedFuture(null);

    /**
     * Reads the settings. Does not connect to the broker or the database.
     *
     * @throws IllegalArgumentException if a setting is out of range
     */
    public Engine(Settings.Source source, Dependencies given) {
        Connections.requireClient();
        // Refuses an invalid value before a static field reads it.
        var unused = ProcessPause.longest();
        settings = EngineSettings.read(source);
        dependencies = given.in(new Schema(settings.messaging().schema()));
        progress = new ProgressMonitor(settings.health().stallThreshold());
        given.broker().setAutomaticRecoveryEnabled(false);
        given.broker().setTopologyRecoveryEnabled(false);
    }

    /** Creates the parts of a service, and starts none of them. */
    public RunningService create(ServiceDefinition<?, ?, ?, ?, ?> definition, InstanceDeclarations instances) {
        return new RunningService(definition, instances, settings, dependencies, progress);
    }

    /**
     * Step 1, on the caller's thread: starts the parts that need no tables. Returns at once, because each of them
     * connects in the background.
     */
    public void start(RunningService parts) {
        if (settings.messaging().migrations().only()) {
            migrateAndExit(parts.path);
        }
        service = parts;
        BrokerConnections links = parts.path.links();
        parts.registry.describe(parts::profile);
        parts.handlers.ifPresent(Handlers::startThreads);
        parts.handlers.ifPresent(it -> lifecycle.add(Phase.HANDLERS, it::close));
        lifecycle.add(Phase.CONNECTIONS, parts.path.owner()::close);
        lifecycle.add(Phase.CONNECTIONS, links.consuming()::close);
        lifecycle.add(Phase.CONNECTIONS, links.publishing()::close);
        if (!connectsAfterCheck(parts)) {
            connect(links);
        }
        lifecycle.start(Phase.MAINTENANCE, () -> parts.cleaner.start(parts::mayClean), parts.cleaner::close);
        lifecycle.start(Phase.MONITORING, parts.registry::start, parts.registry::close);
        parts.journalAge.ifPresent(it -> lifecycle.start(Phase.MONITORING, it::start, it::close));
        lifecycle.add(Phase.STARTUP, this::release);
        startMessagePath(lifecycle, parts.consumers, () -> startMaintenance(parts), () -> {
            parts.announceTables();
            Waits.until(released);
        });
    }

    /**
     * A connection declares and binds the queues of handlers and sources. If the release were then refused, a queue with
     * a new name would collect the events that the running release handles, and the next start would handle them again.
     */
    private static boolean connectsAfterCheck(RunningService parts) {
        return parts.participant.queues().size() > 1
                || parts.participant.routes().sources().stream().anyMatch(it -> it.binding() != null);
    }

    /** Other services connect during their migrations. This one also gets the time to declare its queues. */
    private static void awaitFirstConnections(RunningService parts) throws InterruptedException {
        BrokerConnections links = parts.path.links();
        long deadline = System.nanoTime() + FIRST_CONNECTION.toNanos();
        links.consuming().awaitFirstAttempt(Duration.ofNanos(deadline - System.nanoTime()));
        links.publishing().awaitFirstAttempt(Duration.ofNanos(deadline - System.nanoTime()));
        Optional<RequestClient> requests = parts.requests;
        if (requests.isPresent() && links.publishing().current().isPresent()) {
            requests.get().awaitFirstAttempt(Duration.ofNanos(deadline - System.nanoTime()));
        }
    }

    private static void connect(BrokerConnections links) {
        links.consuming().start();
        links.publishing().start();
    }

    /**
     * Step 2: starts the relay, and the thread that migrates and checks the tables and then runs steps 3 and 4. It is
     * static so that a test can run a message path without the other parts.
     *
     * @param beforeConsuming runs when the outbox is swept, so that a stop from then on sends what is committed
     */
    public static void startMessagePath(
            Lifecycle lifecycle, Consumers consumers, Waits.Task maintenance, Waits.Task beforeConsuming) {
        MessagePath path = consumers.path;
        lifecycle.start(Phase.RUNTIME, path.relay::start, path.relay::close);
        lifecycle.start(Phase.RUNTIME, consumers.depths::start, consumers.depths::close);
        Thread startup = Waits.thread(
                "startup",
                () -> path.startAfterMigrations(consumers::checkTables, () -> {
                    maintenance.run();
                    startProcessing(lifecycle, consumers, beforeConsuming);
                }));
        lifecycle.start(Phase.STARTUP, startup::start, path::cancelStart);
    }

    /** Step 3. The clock comes first, because nothing may be given up, claimed or cleaned before the time is known. */
    private void startMaintenance(RunningService parts) throws InterruptedException {
        if (connectsAfterCheck(parts)) {
            connect(parts.path.links());
        }
        DatabaseClock clock = dependencies.clock();
        BooleanSupplier isIdle = parts.path::isAtRest;
        ReconnectingConnection link = parts.path.links().consuming();
        GapWatch gaps = parts.gaps;
        lifecycle.start(Phase.MONITORING, () -> clock.follow(dependencies.database(), isIdle), clock::close);
        lifecycle.start(Phase.MAINTENANCE, parts.instances::start, parts.instances::close);
        lifecycle.start(Phase.MAINTENANCE, parts.gaps::start, parts.gaps::close);
        lifecycle.start(Phase.MAINTENANCE, parts.indexes::start, parts.indexes::close);
        lifecycle.start(Phase.MAINTENANCE, () -> parts.retryQueues.start(gaps::mayConsume), parts.retryQueues::close);
        lifecycle.start(
                Phase.MAINTENANCE,
                () -> parts.deadLetters.start(link, isIdle, gaps::holdsQueues),
                parts.deadLetters::close);
        lifecycle.start(Phase.MAINTENANCE, parts.strandedRetries::start, parts.strandedRetries::close);
        lifecycle.start(Phase.MONITORING, progress::start, progress::close);
        lifecycle.start(Phase.MONITORING, parts.unconsumedQueues::start, parts.unconsumedQueues::close);
    }

    /** Step 4: commands, the outbox sweep, the decider, the catch-up from the journal, and then the consumers. */
    private static void startProcessing(Lifecycle lifecycle, Consumers consumers, Waits.Task beforeConsuming)
            throws InterruptedException {
        MessagePath path = consumers.path;
        path.open();
        lifecycle.start(Phase.RUNTIME, path.sweeping::start, path::stopSweep);
        lifecycle.start(Phase.MONITORING, path.waitingRetries::start, path.waitingRetries::close);
        lifecycle.add(Phase.RUNTIME, path.deliveries::close);
        beforeConsuming.run();
        path.deciding.ifPresent(it -> lifecycle.start(Phase.RUNTIME, it::start, path::stopDecider));
        Waits.Task consume = () -> lifecycle.start(Phase.RUNTIME, consumers::start, consumers::close);
        if (consumers.catchUp.isEmpty()) {
            consume.run();
            return;
        }
        CatchUp catchUp = consumers.catchUp.get();
        Thread reader = Waits.thread("catch-up", () -> {
            if (catchUp.run()) {
                path.startOnce(consume);
            }
        });
        lifecycle.start(Phase.STARTUP, reader::start, catchUp::stop);
    }

    /** Holds back the decider, the consumers and the request handlers until {@link #release}. Call it before step 1. */
    public void holdBack() {
        released = new CompletableFuture<>();
    }

    public void release() {
        released.complete(null);
    }

    /** Keeps the JVM running until the stop. */
    public void keepProcessAlive(KeepAlive keepAlive) {
        lifecycle.start(
                Phase.METERS, () -> keepAlive.start(dependencies.broker().getThreadFactory()), keepAlive::release);
    }

    /**
     * Step 5, on the caller's thread. It waits for the outbox sweep of step 4. If it fails, the caller stops everything.
     */
    public void startApplication(ApplicationParts application, Duration timeout)
            throws SQLException, InterruptedException {
        RunningService parts = service();
        parts.awaitTables(timeout);
        if (connectsAfterCheck(parts) && application.check().hasReachedBroker()) {
            awaitFirstConnections(parts);
        }
        lifecycle.start(Phase.APPLICATION, application.check()::afterMigrations, application.check()::close);
        startAnswering(application.requestFormats(), application.answers());
        parts.declareToOtherInstances(application, timeout, this::release);
        RecurringEvents recurring = application.recurringEvents();
        new StartupRetry(timeout, parts.path.stopping)
                .run(() ->
                        lifecycle.start(Phase.APPLICATION, () -> recurring.start(parts.instances), recurring::close));
        progress.add(Unfinished.Kind.DUE, recurring::overdue);
    }

    /** Step 5 for a {@linkplain Hosting hosted} service, which has only a decider. Returns at once. */
    public void startHosted(ApplicationParts application) {
        startAnswering(application.requestFormats(), application.answers());
        Thread checking = Waits.thread("startup-check", () -> {
            service().tables.await();
            application.check().afterMigrations();
        });
        lifecycle.start(Phase.APPLICATION, checking::start, () -> {
            checking.interrupt();
            application.check().close();
        });
    }

    /** Starts and returns the client that sends requests. Call it once. */
    public Requests startRequests(Formats formats) {
        MessagePath path = service().path;
        var client = new RequestClient(
                path.participant.name(),
                path.links().publishing(),
                formats,
                settings.requests(),
                dependencies.tracing());
        client.measure(dependencies.meters());
        lifecycle.start(Phase.REQUESTS, client::start, client::close);
        service().requests = Optional.of(client);
        return client;
    }

    private void startAnswering(Formats formats, List<Answer<?, ?>> answers) {
        MessagePath path = service().path;
        if (answers.isEmpty() && path.participant.answers().isEmpty()) {
            return;
        }
        var answering = new RequestServer(
                path.participant, path.links(), formats, answers, settings.requests(), dependencies.tracing());
        answering.measure(dependencies.meters());
        GapWatch gaps = service().gaps;
        Runnable start = () -> lifecycle.start(
                Phase.ANSWERS, () -> answering.start(isConsuming -> !gaps.holdsQueues()), answering::close);
        if (released.isDone()) {
            start.run();
        } else {
            released.thenRun(Supervisor.PROCESS.once("startup", start));
        }
    }

    /** Adds the parts that start on first use: the commit watcher, the check of stored sagas and the console's indexes. */
    public void addOnDemandParts(Lifecycle.Stop stop) {
        lifecycle.add(Phase.APPLICATION, stop);
    }

    /** Makes the stop run a report after the handlers and the decider have ended. */
    public void addFinalReport(Lifecycle.Stop report) {
        lifecycle.add(Phase.CONNECTIONS, report);
    }

    /** Makes the stop remove these meters, after all parts have stopped. */
    public void addMeters(InstanceMeters meters) {
        lifecycle.add(Phase.METERS, meters::close);
    }

    public boolean isReady() {
        return !lifecycle.isStopping() && service().isReady();
    }

    /**
     * Ends the process, as {@code messaging.migrations.only} promises. An exception could not report success to an init
     * container, and after a failure the application's threads could keep the process alive.
     */
    private static void migrateAndExit(MessagePath path) {
        try {
            path.migrate();
            System.exit(0);
        } catch (IllegalStateException e) {
            log.error("The process ends because {}", e.getMessage(), e.getCause());
            System.exit(1);
        } catch (InterruptedException e) {
            throw new IllegalStateException("The migration was interrupted before the tables were up to date", e);
        }
    }

    private RunningService service() {
        return Objects.requireNonNull(service, "The service has not been started");
    }

    /** Returns the dependencies, with the database set to the service's schema. */
    public Dependencies dependencies() {
        return dependencies;
    }

    public ProgressMonitor progress() {
        return progress;
    }

    public Lifecycle lifecycle() {
        return lifecycle;
    }

    public MessagingConfiguration configuration() {
        return settings.messaging();
    }
}
