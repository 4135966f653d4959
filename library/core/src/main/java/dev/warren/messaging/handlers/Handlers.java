package dev.warren.messaging.handlers;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.MessagingConfiguration;
import dev.warren.messaging.Participant;
import dev.warren.messaging.batch.MessageMeters;
import dev.warren.messaging.batch.QueueConsumer;
import dev.warren.messaging.broker.Bindings;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.Link;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Forecast;
import dev.warren.messaging.events.EventMessages;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.replay.CatchUp;
import dev.warren.messaging.retry.UnknownTypes;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The handlers of a running service. Thread-safe. */
@API(status = INTERNAL)
public final class Handlers implements QueueConsumer {

    private static final Logger log = LoggerFactory.getLogger(Handlers.class);
    /** The key of the default handlers' workers; no handler has an empty name. */
    private static final String DEFAULT = "";

    /**
     * What the application provides.
     *
     * @param managesTransactions whether handlers run in the application's transactions instead of plain JDBC's
     * @param relayIfCommitted see {@link Environment}
     * @param batched the names of the handlers whose messages go to the service's decider instead of their body
     * @param storedStateCheck see {@link #checkStoredState}
     */
    public record Application(
            List<HandlerDefinition> handlers,
            List<ConsumeInterceptor> interceptors,
            boolean managesTransactions,
            Consumer<List<Message>> relayIfCommitted,
            Set<String> batched,
            Sql.Work<List<String>> storedStateCheck) {}

    /** How messages arrive. */
    public record Source(Link link, Bindings bindings, EventMessages<?> messages, UnknownTypes unknownTypes) {}

    private final Participant service;
    private final Application application;
    private final Environment environment;
    private final Duration shutdownTimeout;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("handler-timer").daemon().factory(), new ThreadPoolExecutor.DiscardPolicy());
    private final Map<String, Workers> workers = new HashMap<>();
    private final Acknowledgements acknowledgements;
    private final HandlerQueues queues;
    private final SourceQueues sources;
    private final Monitor monitor;
    private final Invoker invoker;
    private final Outages outages;
    private final Router router;
    private final HandlerTrial trial;

    public Handlers(
            Application application,
            Environment environment,
            Source source,
            MessagingConfiguration configuration,
            HandlerSettings settings,
            MeterRegistry meters) {
        this.application = application;
        this.environment = environment;
        service = environment.service();
        shutdownTimeout = settings.shutdownTimeout();
        acknowledgements = new Acknowledgements(timer, configuration.prefetch());
        var broker = new HandlerQueues.Broker(source.link(), source.bindings(), configuration.prefetch());
        queues = new HandlerQueues(service, application, broker, this::receive);
        sources = new SourceQueues(service.routes(), broker, this::receive);
        monitor = new Monitor(queues.names(), settings.timeout(), meters);
        invoker = new Invoker(application.interceptors(), monitor, stopping);
        outages = new Outages(environment, stopping);
        var settlement = new Settlement(
                environment,
                outages,
                acknowledgements,
                timer,
                new MessageMeters(meters, service),
                monitor,
                configuration.outbox().claimAge());
        var executions = new Executions(environment, invoker, outages, settlement);
        var pipelined = Optional.of(environment)
                .filter(it -> !application.managesTransactions()
                        && application.interceptors().isEmpty());
        var shared = new Workers.Shared(executions, settlement, acknowledgements, queues::isPaused, pipelined);
        createWorkers(
                application.handlers(), ConnectionBudget.of(environment.database(), settings.connections()), shared);
        router = new Router(
                environment, source.messages(), source.unknownTypes(), application.handlers(), shared, this::dispatch);
        trial = new HandlerTrial(environment, router, invoker, this::workers);
        for (String name : queues.names()) {
            Gauge.builder("warren.handler.paused", queues, it -> it.isPaused(name) ? 1 : 0)
                    .description("1 while a handler is paused in this instance")
                    .tag("handler", name)
                    .register(meters);
        }
        workers.values().forEach(Workers::start);
        var unused = timer.scheduleWithFixedDelay(this::inspect, 1, 1, TimeUnit.SECONDS);
    }

    private void dispatch(Task task) {
        if (application.batched().contains(task.handler().name())) {
            router.toDecider(task);
        } else {
            workers(task.handler()).backlog.add(task);
        }
    }

    @Override
    public List<String> checkStoredState() throws SQLException {
        return Sql.transact(environment.database(), application.storedStateCheck());
    }

    private void createWorkers(List<HandlerDefinition> handlers, ConnectionBudget budget, Workers.Shared shared) {
        for (var handler : handlers) {
            int threads = Math.max(1, handler.execution().concurrency());
            workers.computeIfAbsent(
                    group(handler),
                    name -> new Workers(
                            name.equals(DEFAULT) ? "handlers" : "handler-" + name, threads, budget.newShare(), shared));
        }
        String advice = "Enlarge the connection pool, or set messaging.handlers.connections";
        if (!handlers.isEmpty() && budget.mostForOneGroup() == 0) {
            log.warn(
                    "There are too few database connections to give one to each of the {}"
                            + " handler thread pools, so handlers may block each other. {}",
                    workers.size(),
                    advice);
            return;
        }
        handlers.stream()
                .filter(it -> it.execution().transactional() && it.execution().concurrency() > budget.mostForOneGroup())
                .forEach(it -> log.warn(
                        "Handler {} has concurrency {} but can get only {} database connections. {}",
                        it.name(),
                        it.execution().concurrency(),
                        budget.mostForOneGroup(),
                        advice));
    }

    private static String group(HandlerDefinition handler) {
        return handler.execution().concurrency() > 0 ? handler.name() : DEFAULT;
    }

    private Workers workers(HandlerDefinition handler) {
        return Objects.requireNonNull(
                workers.get(group(handler)), "Internal error: no thread pool was created for the handler");
    }

    private void inspect() {
        monitor.logOverdue();
        workers.values().forEach(group -> group.backlog.removeStale());
    }

    @Override
    public void start() {
        sources.start();
        queues.start();
    }

    @Override
    public void receive(Delivery delivery) {
        receive(service.queue(), delivery);
    }

    private void receive(String queue, Delivery delivery) {
        acknowledgements.expect(delivery, false);
        router.route(queue, delivery);
    }

    @Override
    public CatchUp.Handler journal() {
        return new CatchUp.Handler() {
            @Override
            public void receive(Delivery delivery) {
                acknowledgements.expect(delivery, true);
                router.route(service.queue(), delivery);
            }

            @Override
            public void skip(Delivery delivery, Runnable acknowledged) {
                acknowledgements.expect(delivery, true);
                acknowledgements.finish(delivery, acknowledged);
            }
        };
    }

    @Override
    public @Nullable String consumerProblem() {
        String problem = queues.problem();
        return problem == null ? sources.problem() : problem;
    }

    @Override
    public @Nullable String databaseProblem() {
        return outages.cause();
    }

    public Forecast.Trial trial() {
        return trial;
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

    /** Adds the state of each handler to the service's health details. */
    public void describe(Map<String, Object> health) {
        var overdue = monitor.describeOverdue();
        var states = new TreeMap<String, String>();
        queues.names()
                .forEach(name -> states.put(name, overdue.getOrDefault(name, queues.isPaused(name) ? "paused" : "up")));
        health.put("handlers", states);
        if (!overdue.isEmpty() && "yes".equals(health.get("consuming"))) {
            health.put("consuming", "stalled: handlers %s have exceeded their timeout".formatted(overdue.keySet()));
        }
    }

    /**
     * Starts no further handler, waits for the running ones, and acknowledges what is committed. The broker requeues the
     * rest when the connection closes. A second call does nothing.
     */
    public synchronized void close() throws InterruptedException {
        if (invoker.isStopping()) {
            return;
        }
        stopping.countDown();
        queues.close();
        sources.close();
        workers.values().forEach(group -> group.backlog.close());
        try {
            if (!awaitWorkers(shutdownTimeout)) {
                invoker.abortRunning();
                awaitWorkers(Duration.ofSeconds(1));
            }
            router.close();
        } finally {
            // A socket that does not accept the acknowledgements must not hold up the shutdown.
            timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
            timer.execute(acknowledgements::send);
            timer.shutdown();
        }
        if (!timer.awaitTermination(1, TimeUnit.SECONDS)) {
            log.warn("The last acknowledgements could not be sent; the inbox will skip the redeliveries");
        }
    }

    private boolean awaitWorkers(Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        boolean ended = true;
        for (Workers group : workers.values()) {
            ended &= group.awaitEnd(deadline);
        }
        return ended;
    }
}
