package dev.warren.internal.handlers;

import dev.warren.internal.amqp.Bindings;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.consume.CatchUpOrder;
import dev.warren.internal.consume.CatchUpOrder.OrderedHandler;
import dev.warren.internal.consume.Deliveries;
import dev.warren.internal.consume.Guard;
import dev.warren.internal.consume.HeldEventSweep;
import dev.warren.internal.consume.Resequencer;
import dev.warren.internal.consume.Route;
import dev.warren.internal.consume.ServicePauses;
import dev.warren.internal.decider.QueueConsumer;
import dev.warren.internal.events.Message;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.health.Peers;
import dev.warren.internal.health.Unfinished;
import dev.warren.internal.jdbc.ChainedTransactions;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.journal.CatchUp;
import dev.warren.internal.publish.WaitingRetries;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.Participant;
import dev.warren.messaging.database.Sql;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Connects the handlers of a service to their queues and threads. Thread-safe. */
public final class Handlers implements QueueConsumer {

    private static final String HAS_ORDER =
            "select from /*warren.*/ordered_types union all select from /*warren.*/held_events limit 1";

    /**
     * What the application provides.
     *
     * @param managesTransactions whether handlers run in the application's transactions instead of plain JDBC's
     * @param relayIfCommitted see {@link HandlerEnvironment}
     * @param batched the names of the handlers whose messages go to the service's decider instead of their body
     * @param storedStateCheck see {@link #checkStoredState}
     * @param upcasts the type that each old version has after all upcasts
     */
    public record Application(
            List<HandlerDefinition> handlers,
            List<ConsumeInterceptor> interceptors,
            boolean managesTransactions,
            Consumer<List<Message>> relayIfCommitted,
            Set<String> batched,
            Sql.Work<List<String>> storedStateCheck,
            Map<String, String> upcasts) {

        /** An unnamed handler has a name for each version of its event. Its pause and limits go by the newest. */
        String newestName(HandlerDefinition handler) {
            return handler.givenName() == null ? upcasts.getOrDefault(handler.type(), handler.type()) : handler.name();
        }
    }

    /** How messages arrive. */
    public record Source(ReconnectingConnection link, Bindings bindings) {}

    private final Participant service;
    private final Application application;
    private final HandlerEnvironment environment;
    private final HandlerShutdown shutdown;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final WorkerPools workers;
    private final Deliveries deliveries;
    private boolean isClosed;
    private final HandlerQueues queues;
    private final SourceQueues sources;
    private final HandlerMonitor monitor;
    private final Invoker invoker;
    private final ServicePauses pauses;
    private final HandlerCatchUp journal;
    private volatile boolean hasOrderedTypes;
    private volatile Sql.Work<Peers> peers = transaction -> Peers.NONE;
    private final HandlerGuards guards;
    private final HandlerHealth health;

    /** Adds a route for each handler and saga to the deliveries. The caller then calls {@link #startThreads}. */
    public Handlers(
            Application application,
            HandlerEnvironment environment,
            Source source,
            MessagingConfiguration configuration,
            HandlerSettings settings,
            MeterRegistry meters,
            Deliveries deliveries,
            Route.Sagas sagas) {
        this.application = application;
        this.environment = environment;
        service = environment.service();
        this.deliveries = deliveries;
        hasOrderedTypes = !orderedHandlers().isEmpty();
        journal = new HandlerCatchUp(
                new CatchUpOrder(
                        deliveries.journal(),
                        orderedHandlers(),
                        environment.machine().clock()),
                application.handlers().stream()
                        .map(HandlerDefinition::name)
                        .distinct()
                        .toList());
        var broker =
                new HandlerQueues.Broker(source.link(), source.bindings(), configuration.prefetch(), deliveries.gate());
        queues = new HandlerQueues(service, application, broker, deliveries::receive);
        sources = new SourceQueues(service.routes(), broker, this::receive);
        monitor = new HandlerMonitor(queues.names(), settings.timeout(), meters);
        invoker = new Invoker(application.interceptors(), monitor, stopping);
        var executions = new Executions(
                environment, invoker, deliveries.outages(), new Results(environment, deliveries.meters(), monitor));
        var chained = Optional.of(environment)
                .filter(it -> (!application.managesTransactions()
                                || (it.transactions() instanceof ChainedTransactions manager
                                        && manager.acceptsConnection()))
                        && application.interceptors().isEmpty());
        pauses = new ServicePauses(service.name(), environment.database(), queues::pauseEverywhere);
        guards = new HandlerGuards(application, meters);
        var guarded = guards.around(executions, monitor, configuration.prefetch());
        var shared = new Workers.Shared(executions, queues::isPaused, guarded, chained);
        workers = new WorkerPools(
                application.handlers(), ConnectionBudget.of(environment.database(), settings.connections()), shared);
        for (var handler : application.handlers()) {
            deliveries.add(
                    handler.type(),
                    application.batched().contains(handler.name())
                            ? sagas.of(handler.recipient(service), handler.queue(service))
                            : new HandlerRoute(environment, handler, workers.of(handler), invoker));
        }
        deliveries.addUpcasts(application.upcasts());
        health = new HandlerHealth(application.handlers(), queues, monitor, guards);
        health.measure(meters);
        shutdown = new HandlerShutdown(workers, invoker, settings.shutdownTimeout(), this::stopConsuming);
    }

    public void startThreads() {
        workers.start(monitor, stopping);
    }

    public void shareWith(InstanceDeclarations instances, WaitingRetries retries) {
        queues.describeRetries = retries::describeFor;
        peers = instances::read;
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

    @Override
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
            followPauses();
        }
        return problems;
    }

    /** The first reading precedes the first delivery, also from the journal. */
    private void followPauses() throws SQLException {
        try {
            pauses.refresh();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("The start was interrupted", e);
        }
        Waits.thread("pauses", () -> pauses.follow(environment.machine(), stopping))
                .start();
    }

    @Override
    public void start() {
        sources.start();
        queues.start();
        if (hasOrderedTypes) {
            var sweep = new HeldEventSweep(service, environment.database(), environment.relay());
            Waits.thread("held-events", () -> sweep.run(environment.machine(), stopping))
                    .start();
        }
    }

    @Override
    public void receive(Delivery delivery) {
        deliveries.receive(service.queue(), delivery);
    }

    @Override
    public CatchUp.Handler journal() {
        return journal;
    }

    @Override
    public @Nullable String consumerProblem() {
        String problem = queues.problem();
        return problem == null ? sources.problem() : problem;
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

    @Override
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
        shutdown.run();
        isClosed = true;
    }

    private void stopConsuming() {
        stopping.countDown();
        deliveries.outages().stop();
        queues.close();
        sources.close();
    }
}
