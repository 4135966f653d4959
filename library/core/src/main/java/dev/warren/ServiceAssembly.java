package dev.warren;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.consume.Guard;
import dev.warren.internal.consume.Predecessors;
import dev.warren.internal.consume.WaitingEvents;
import dev.warren.internal.decider.DeciderService;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.handlers.CurrentInvocation;
import dev.warren.internal.handlers.HandlerDefinition;
import dev.warren.internal.handlers.Handlers;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.jdbc.DatabaseClock;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.jdbc.Schema;
import dev.warren.internal.publish.CallersTransaction;
import dev.warren.internal.publish.Publisher;
import dev.warren.internal.publish.RecurringEvents;
import dev.warren.internal.runtime.ApplicationParts;
import dev.warren.internal.runtime.Dependencies;
import dev.warren.internal.runtime.Engine;
import dev.warren.internal.runtime.Hosting;
import dev.warren.internal.runtime.InstanceMeters;
import dev.warren.internal.runtime.KeepAlive;
import dev.warren.internal.runtime.MessagePath;
import dev.warren.internal.runtime.PendingWork;
import dev.warren.internal.runtime.PublishedFields;
import dev.warren.internal.runtime.RunningService;
import dev.warren.internal.runtime.SagaOutput;
import dev.warren.internal.runtime.ServiceDefinition;
import dev.warren.internal.runtime.ServiceWaits;
import dev.warren.internal.runtime.StartupCheck;
import dev.warren.internal.saga.Command;
import dev.warren.internal.saga.CommandIds;
import dev.warren.internal.saga.StoredSaga;
import dev.warren.internal.spi.OnDemandParts;
import dev.warren.internal.spi.Operations;
import dev.warren.internal.spi.Statistics;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.Commands;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Creates the parts of a builder's service, gives each what it uses, and has the {@link Engine} start them. Use each
 * object once.
 */
final class ServiceAssembly {

    private final Description service;
    private final @Nullable Hosting hosting;
    private final Sql.@Nullable Work<List<String>> upgradeCheck;
    private final Duration timeout;
    private final Engine engine;
    private final StartupCheck check;
    private final PublishedFields fields;
    private final InstanceDeclarations instances;
    private final SagaRuntime sagas;
    private final List<HandlerDefinition> handlers;
    private final KeepAlive keepAlive = new KeepAlive();

    // All parts share this instance, because the name of a renamed service's inbox is looked up by identity.
    private final Participant participant;

    // Handlers use this, which needs the handlers' parts. It is complete before anything starts.
    private final CompletableFuture<Assembled> assembled = new CompletableFuture<>();

    /** What a {@link Warren} adds to the parts of the engine. */
    private record Assembled(Warren warren, RecurringEvents repeats, OnDemandParts onDemand) {}

    ServiceAssembly(Description service, EngineOptions options, Duration timeout) {
        this.service = service;
        this.timeout = timeout;
        hosting = service.hosting;
        upgradeCheck = options.upgradeCheck;
        DataSource database = options.given(options.database, "database");
        ConnectionFactory broker = options.given(options.broker, "broker");
        var aged = new ArrayList<>(List.of(Predecessors.FORGOTTEN, WaitingEvents.FORGOTTEN));
        if (hosting != null) {
            service.requireNothingBesides(hosting);
            aged.addAll(hosting.aged());
        }
        var meters = InstanceMeters.open(options.meters(), service.name, broker.getVirtualHost());
        try {
            engine = new Engine(
                    options.source(),
                    new Dependencies(
                            broker,
                            options.nodes,
                            database,
                            options.transactions == null ? Transactions.of(database) : options.transactions,
                            aged,
                            hosting == null ? meters.registry().add(new Statistics.Meters()) : options.meters(),
                            options.tracing,
                            hosting == null ? new DatabaseClock(Clock.systemUTC()) : hosting.clock()));
            engine.addMeters(meters);
            fields = new ServiceInspector(service, options).publishedFields();
            service.onFirstWrite = fields::noteWritten;
            check = new StartupCheck(new ServiceInspector(service, options).deployment());
            DataSource tables = engine.dependencies().database();
            participant = service.participant();
            instances = new InstanceDeclarations(participant, tables);
            instances.declare(ListenerHandlers.declarations(service));
            sagas = new SagaRuntime(
                    service,
                    participant,
                    engine.dependencies(),
                    engine.configuration().effectConcurrency(),
                    instances.id());
            sagas.reportTo(engine.progress());
            handlers = service.handlers(
                    Schema.of(tables), it -> assembled.resultNow().warren().transaction(it));
        } catch (RuntimeException e) {
            meters.close();
            throw e;
        }
    }

    /**
     * Starts the handlers, with the sagas as the decider if there are any.
     *
     * @param firstCheck runs after the migrations, and returns the reasons to refuse the start
     */
    Warren startHandlers(Sql.Work<List<String>> firstCheck) throws InterruptedException {
        var application = new Handlers.Application(
                handlers,
                service.consumeInterceptors,
                service.managesTransactions,
                service.sagas.consumedByHandler().keySet(),
                it -> {
                    List<String> problems = firstCheck.in(it);
                    problems = problems.isEmpty() ? new HandlerChanges(service).beforeStart(instances, it) : problems;
                    return problems.isEmpty() ? sagas.release.beforeStart(it, instances.read(it)) : problems;
                },
                service.newestTypes());
        return start(sagas.decider(), application).warren();
    }

    <K extends Comparable<K>, S, I, F> Saga<I, S> startDecider(DeciderService<Object, K, S, I, F> decider)
            throws InterruptedException {
        return start(Optional.of(decider), null);
    }

    /** Blocks until the tables exist, unless the service is hosted. If it fails, nothing is left running. */
    private <K extends Comparable<K>, S, I, F> Saga<I, S> start(
            Optional<DeciderService<Object, K, S, I, F>> decider, Handlers.@Nullable Application application)
            throws InterruptedException {
        try {
            check.beforeStart();
            var definition = new ServiceDefinition<>(
                    participant,
                    service.contract(),
                    decider,
                    application,
                    service.unjournalled(),
                    sagas.recoveryWarnings()::of,
                    !service.repeats.isEmpty());
            RunningService parts = engine.create(definition, instances);
            if (upgradeCheck != null) {
                parts.path.checkBeforeMigrations(upgradeCheck);
            }
            fields.checkAtStart(parts.consumers);
            Assembled own = assemble(parts);
            assembled.complete(own);
            startParts(parts, own);
            fields.recordStart(parts.path, instances, timeout);
            // Consuming begins last, so that the caller can store the result before a handler needs it.
            engine.release();
            return new Saga<>(own.warren(), commands(parts.path));
        } catch (InterruptedException | RuntimeException e) {
            engine.lifecycle().stop();
            throw e;
        } catch (SQLException e) {
            engine.lifecycle().stop();
            throw new IllegalStateException("%s cannot start: %s".formatted(service.name, e.getMessage()), e);
        }
    }

    private void startParts(RunningService parts, Assembled own) throws SQLException, InterruptedException {
        var application = new ApplicationParts(
                check,
                handlers,
                sagas.release.declarations(),
                sagas.release,
                own.repeats(),
                service.requestFormats,
                service.answers);
        if (!service.waitsForStart) {
            engine.holdBack();
        }
        if (hosting != null) {
            hosting.created().accept(parts);
            engine.start(parts);
            engine.startHosted(application);
            return;
        }
        engine.start(parts);
        own.onDemand().requests();
        engine.startApplication(application, timeout);
        if (sagas.pendingCalls.arePossible()) {
            engine.addFinalReport(sagas::reportWaitingCalls);
        }
        if (service.worksInBackground()) {
            engine.keepProcessAlive(keepAlive);
        }
    }

    private Assembled assemble(RunningService parts) {
        Dependencies infrastructure = engine.dependencies();
        DataSource database = infrastructure.database();
        MessagingConfiguration configuration = engine.configuration();
        MessagePath path = parts.path;
        var contract = hosting == null ? service.contract() : hosting.contract().publishing(configuration.versions());
        var publisher = new Publisher(
                new EventMessages<>(service.participant(), contract, configuration.encoding()),
                new Publisher.Declared(
                        service.contract(),
                        List.copyOf(service.publishInterceptors),
                        service.ordered(),
                        Predecessors::name,
                        CommandIds::parse),
                path.commits,
                new CallersTransaction(Schema.of(database), path.owner()::location),
                infrastructure.clock(),
                configuration.outbox().claimAge(),
                path.relay);
        var repeats = new RecurringEvents(service.name, service.repeats, publisher, database, infrastructure.clock());
        var targets = new Operations.Targets(parts.handlers, parts.consumers, parts.deadLetters, parts.instances);
        var onDemand = new OnDemandParts(
                () -> engine.startRequests(service.requestFormats),
                () -> Operations.start(
                        new Operations.Declarations(
                                participant,
                                service.contract(),
                                service.events(),
                                service.declaredHandlers(),
                                service.sagas.programs(service.codec, service.events())),
                        infrastructure,
                        configuration,
                        targets));
        engine.addOnDemandParts(() -> {
            onDemand.close();
            sagas.release.close();
            path.commits.close();
        });

        CurrentInvocation invocation = parts.handlers.isPresent() ? parts.handlers.get()::current : () -> null;
        var sagaOutput = new SagaOutput(publisher, invocation, path::expectDeadline);
        var heldEvents = new HeldEvents(parts.participant, database, path::relay, infrastructure.clock());
        var pending = new PendingWork(
                parts.participant,
                infrastructure,
                parts.openDeliveries(),
                path.deliveries::lastFailure,
                it -> Optional.empty());
        var warren = new Warren(
                new Warren.Publishing(publisher, sagas.operations(commands(path), sagaOutput), invocation, database),
                new Warren.Administration(
                        service.name,
                        parts.handlers,
                        parts.registry,
                        parts.deadLetters,
                        parts.recovery,
                        heldEvents,
                        onDemand),
                new Warren.Status(
                        () -> health(parts, repeats), engine::isReady, path::isAlive, engine.lifecycle()::stop),
                new ServiceWaits(parts.consumers, keepAlive, pending, sagas.pendingCalls, service.beforeAwaitIdle));
        sagas.table.watch(parts.gaps::hasGap);
        parts.recovery.useSagas(sagas.restored(sagaOutput));
        parts.unconsumedQueues.add(service.routing.watchedQueues);
        Commands<Command, StoredSaga> commands = commands(path);
        instances.observe((transaction, peers) -> sagas.runningCalls.repeatOrphaned(transaction, commands::submit));
        return new Assembled(warren, repeats, onDemand);
    }

    @SuppressWarnings("unchecked") // the caller has created the path for its decider, or submits no command
    private static <I, S> Commands<I, S> commands(MessagePath path) {
        return (Commands<I, S>) path.commands();
    }

    private Map<String, Object> health(RunningService parts, RecurringEvents repeats) {
        var health = parts.health();
        var guards = new ArrayList<>(sagas.guards());
        parts.handlers.ifPresent(it -> guards.addAll(it.guards()));
        Guard.describe(guards, health);
        sagas.release.describe(health);
        repeats.describe(health);
        service.healthDetails.forEach((key, problem) -> problem.get().ifPresent(it -> health.put(key, it)));
        check.describe(health);
        return health;
    }
}
