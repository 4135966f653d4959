package dev.warren.internal.handlers;

import dev.warren.internal.consume.CatchUpOrder.OrderedHandler;
import dev.warren.internal.consume.Deliveries;
import dev.warren.internal.consume.Guard;
import dev.warren.internal.consume.HeldEventSweep;
import dev.warren.internal.consume.Resequencer;
import dev.warren.internal.consume.Route;
import dev.warren.internal.consume.ServicePauses;
import dev.warren.internal.decider.DeciderLoop;
import dev.warren.internal.decider.Resources;
import dev.warren.internal.health.Declared;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.health.Peers;
import dev.warren.internal.health.Unfinished;
import dev.warren.internal.jdbc.ChainedTransactions;
import dev.warren.internal.journal.CatchUp;
import dev.warren.internal.publish.CommitWatcher;
import dev.warren.internal.publish.WaitingRetries;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Connects the handlers of a service to their queues and threads. Thread-safe. */
public final class Handlers {

    private static final String HAS_ORDER =
            "select from /*warren.*/ordered_types union all select from /*warren.*/held_events limit 1";

    /**
     * What the application provides.
     *
     * @param managesTransactions whether handlers run in the application's transactions instead of plain JDBC's
     * @param batched the names of the handlers whose messages go to the service's decider instead of their body
     * @param storedStateCheck see {@link #checkStoredState}
     * @param upcasts the type that each old version has after all upcasts
     */
    public record Application(
            List<HandlerDefinition> handlers,
            List<ConsumeInterceptor> interceptors,
            boolean managesTransactions,
            Set<String> batched,
            Sql.Work<List<String>> storedStateCheck,
            Map<String, String> upcasts) {

        /** An unnamed handler has a name for each version of its event. Its pause and limits go by the newest. */
        String newestName(HandlerDefinition handler) {
            return handler.givenName() == null ? upcasts.getOrDefault(handler.type(), handler.type()) : handler.name();
        }
    }

    private final Participant service;
    private final Application application;
    private final HandlerEnvironment environment;
    private final Duration shutdownTimeout;
    private final @Nullable String workerName;
    private long shutdownDeadline;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final WorkerPools workers;
    private boolean isClosed;
    private final HandlerQueues queues;
    private final HandlerMonitor monitor;
    private final Invoker invoker;
    private final ServicePauses pauses;
    private final HandlerCatchUp journal;
    private volatile boolean hasOrderedTypes;
    private volatile Sql.Work<Peers> peers = transaction -> Peers.NONE;
    private final HandlerGuards guards;
    private final HandlerHealth health;

    /**
     * Adds a route for each handler and saga to the deliveries. The caller then calls {@link #startThreads}.
     *
     * @param sagas the decider that executes the sagas, if there are any
     */
    public Handlers(
            Application application,
            Resources resources,
            HandlerSettings settings,
            Deliveries deliveries,
            CommitWatcher commits,
            Optional<DeciderLoop<?, ?, ?, ?>> sagas) {
        this.application = application;
        service = deliveries.context().service();
        environment = new HandlerEnvironment(
                service,
                resources.database(),
                resources.transactions(),
                resources.machine(),
                deliveries.context().relay(),
                commits,
                deliveries.outages());
        shutdownTimeout = settings.shutdownTimeout();
        workerName = settings.worker();
        hasOrderedTypes = !orderedHandlers().isEmpty();
        queues = new HandlerQueues(application, resources, deliveries);
        journal = new HandlerCatchUp(deliveries.journal(), orderedHandlers(), environment.machine(), queues.names());
        monitor = new HandlerMonitor(queues.names(), settings.timeout(), resources.meters());
        invoker = new Invoker(application.interceptors(), monitor, stopping);
        var executions = new Executions(environment, invoker, deliveries.meters(), monitor);
        var chained = Optional.of(environment)
                .filter(it -> (!application.managesTransactions()
                                || (it.transactions() instanceof ChainedTransactions manager
                                        && manager.acceptsConnection()))
                        && application.interceptors().isEmpty());
        pauses = new ServicePauses(service.name(), environment.database(), queues::pauseEverywhere);
        guards = new HandlerGuards(application, resources.meters());
        var guarded =
                guards.around(executions, monitor, resources.configuration().prefetch());
        var shared = new Workers.Shared(executions, queues, guarded, chained);
        workers = new WorkerPools(
                application.handlers(), ConnectionBudget.of(environment.database(), settings.connections()), shared);
        for (var handler : application.handlers()) {
            Route route = application.batched().contains(handler.name())
                    ? sagas.orElseThrow()
                            .route(handler.recipient(service), handler.queue(service), orderedTypes(handler))
                    : new HandlerRoute(environment, handler, workers.of(handler), invoker);
            deliveries.table.add(handler.type(), route);
        }
        deliveries.table.addUpcasts(application.upcasts());
        health = new HandlerHealth(application.handlers(), queues, monitor, guards);
        health.measure(resources.meters());
    }

    private Set<String> orderedTypes(HandlerDefinition saga) {
        return application.handlers().stream()
                .filter(it -> it.ordered() && it.name().equals(saga.name()))
                .map(HandlerDefinition::type)
                .collect(Collectors.toSet());
    }

    public void startThreads() {
        workers.start(monitor, stopping);
    }

    public void shareWith(InstanceDeclarations instances, WaitingRetries retries) {
        queues.describeRetries = retries::describeFor;
        peers = instances::read;
        if (workerName != null && !workerName.isEmpty()) {
            instances.declare(List.of(new Declared(Declared.Kind.WORKER, workerName)));
        }
    }

    private List<OrderedHandler> orderedHandlers() {
        return application.handlers().stream()
                .filter(HandlerDefinition::ordered)
                .map(it -> new OrderedHandler(
                        new Resequencer(service, it.givenName()),
                        it.type(),
                        !application.batched().contains(it.name())))
                .toList();
    }

    /** Returns why this release cannot continue what earlier ones have stored. Called when the tables exist. */
    public List<String> checkStoredState() throws SQLException {
        List<String> problems = Sql.transact(environment.database(), application.storedStateCheck());
        if (problems.isEmpty() && service.catchesUp()) {
            Sql.transact(environment.database(), it -> journal.begin(it, peers.in(it)));
        }
        if (problems.isEmpty() && !queues.names().isEmpty()) {
            // Events can still be held for a type that this release has removed or no longer orders.
            hasOrderedTypes = hasOrderedTypes
                    || !Sql.select(environment.database(), HAS_ORDER, row -> true)
                            .isEmpty();
            // The first reading precedes the first delivery, also from the journal.
            pauses.readAtStart();
            Waits.thread("pauses", () -> pauses.follow(environment.machine(), stopping))
                    .start();
        }
        return problems;
    }

    /** Called once, when the tables exist and the service has caught up with the journal. */
    public void start() {
        queues.start();
        if (hasOrderedTypes) {
            var sweep = new HeldEventSweep(service, environment.database(), environment.relay());
            Waits.thread("held-events", () -> sweep.run(environment.machine(), stopping))
                    .start();
        }
    }

    public CatchUp.Handler journal() {
        return journal;
    }

    /** Returns why one of the handlers' queues is not consumed, or null. */
    public @Nullable String consumerProblem() {
        return queues.problem();
    }

    /** The handler call that the current thread is in, or null. */
    public @Nullable Invocation current() {
        return invoker.current();
    }

    public void pause(String name) throws InterruptedException {
        queues.pause(name);
    }

    public void resume(String name) {
        queues.resume(name);
    }

    /** Returns whether a queue is expected to stand still, because its handler is paused or may run for long. */
    public boolean mayWait(String consumed) {
        return health.mayWait(service, consumed);
    }

    public ServicePauses pauses() {
        return pauses;
    }

    /** Returns the names of the handlers that are paused in this instance. */
    public Set<String> paused() {
        return queues.names().stream().filter(queues::isPaused).collect(Collectors.toSet());
    }

    public Collection<Guard> guards() {
        return guards.all();
    }

    public List<Unfinished> unfinished() {
        return queues.names().isEmpty() ? List.of() : pauses.unfinished();
    }

    /** Adds the state of each handler to the service's health details. */
    public void describe(Map<String, Object> details) {
        health.describe(details);
    }

    /**
     * Starts no further handler and waits for the running ones. The broker requeues the other messages when the connection
     * closes. After an interrupt, the next call continues to wait. Any other call does nothing.
     */
    public synchronized void close() throws InterruptedException {
        if (isClosed) {
            return;
        }
        if (!invoker.isStopping()) {
            shutdownDeadline = System.nanoTime() + shutdownTimeout.toNanos();
            stopping.countDown();
            environment.outages().stop();
            queues.close();
            workers.stop();
        }
        if (!workers.awaitWorkers(Duration.ofNanos(shutdownDeadline - System.nanoTime()))) {
            invoker.abortRunning();
            workers.awaitWorkers(Duration.ofSeconds(1));
        }
        isClosed = true;
    }
}
