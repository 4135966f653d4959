package dev.warren;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.consume.Predecessors;
import dev.warren.internal.consume.WaitingEvents;
import dev.warren.internal.decider.ServiceRuntime.Service;
import dev.warren.internal.handlers.HandlerDefinition;
import dev.warren.internal.handlers.Handlers;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.jdbc.DatabaseClock;
import dev.warren.internal.jdbc.Schema;
import dev.warren.internal.runtime.ApplicationParts;
import dev.warren.internal.runtime.Dependencies;
import dev.warren.internal.runtime.Engine;
import dev.warren.internal.runtime.InstanceMeters;
import dev.warren.internal.runtime.RunningService;
import dev.warren.internal.runtime.ServiceDefinition;
import dev.warren.internal.runtime.StartupCheck;
import dev.warren.internal.saga.Command;
import dev.warren.internal.saga.StoredSaga;
import dev.warren.internal.spi.Statistics;
import dev.warren.messaging.Commands;
import dev.warren.messaging.Messaging;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Has the parts of a builder's service created, and then has the {@link Engine} start them. Use each object once. */
final class ServiceStarter {
    private final Description service;
    private final Duration timeout;
    private final Engine engine;
    private final StartupCheck check;
    private final InstanceDeclarations instances;
    private final SagaRuntime sagas;
    private final List<HandlerDefinition> handlers;

    // Handlers use these two, which need the handlers' parts. Both are complete before anything starts.
    private final CompletableFuture<Warren> warren = new CompletableFuture<>();

    ServiceStarter(Description service, EngineOptions options, Duration timeout) {
        this.service = service;
        this.timeout = timeout;
        DataSource database = options.given(options.database, "database");
        ConnectionFactory broker = options.given(options.broker, "broker");
        var meters = InstanceMeters.open(options.meters, service.name, broker.getVirtualHost());
        try {
            engine = new Engine(
                    options.source(),
                    new Dependencies(
                            broker,
                            options.nodes,
                            database,
                            options.transactions == null ? Transactions.of(database) : options.transactions,
                            List.of(Predecessors.FORGOTTEN, WaitingEvents.FORGOTTEN),
                            meters.registry().add(new Statistics.Meters()),
                            options.tracing,
                            new DatabaseClock(Clock.systemUTC())));
            engine.addMeters(meters);
            check = new StartupCheck(new ServiceInspector(service, options).deployment());
            DataSource tables = engine.dependencies().database();
            instances = new InstanceDeclarations(service.participant(), tables);
            instances.declare(ListenerHandlers.declarations(service));
            sagas = ServiceAssembly.newSagas(service, engine, instances);
            handlers =
                    service.handlers(Schema.of(tables), it -> warren.resultNow().transaction(it));
        } catch (RuntimeException e) {
            meters.close();
            throw e;
        }
    }

    /** Starts a service on the engine of a framework, and returns at once. */
    static <K extends Comparable<K>, S, I, F> Saga<I, S> startOn(
            Messaging messaging, Description service, Service<Object, K, S, I, F> decider) {
        Engine engine = messaging.engine();
        RunningService parts = engine.create(
                new ServiceDefinition<>(decider.participant(), decider.contract(), Optional.of(decider), null),
                new InstanceDeclarations(
                        decider.participant(), engine.dependencies().database()));
        Warren warren = ServiceAssembly.withContract(service, engine, parts);
        engine.start(parts);
        if (!service.answers.isEmpty()) {
            engine.startAnswering(service.requestFormats, service.answers);
        }
        return new Saga<>(warren, ServiceAssembly.commands(parts.path));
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
        start(sagas.decider(), application);
        return released(warren.resultNow());
    }

    <K extends Comparable<K>, S, I, F> Saga<I, S> startDecider(Service<Object, K, S, I, F> decider)
            throws InterruptedException {
        Commands<I, S> commands = start(Optional.of(decider), null);
        return released(new Saga<>(warren.resultNow(), commands));
    }

    /** Consuming begins last, so that the caller can store the result before a handler needs it. */
    private <T> T released(T result) {
        engine.release();
        return result;
    }

    /** Blocks until the tables exist. If it fails, nothing is left running. */
    private <K extends Comparable<K>, S, I, F> Commands<I, S> start(
            Optional<Service<Object, K, S, I, F>> decider, Handlers.@Nullable Application application)
            throws InterruptedException {
        try {
            check.beforeStart();
            var definition = new ServiceDefinition<>(
                    service.participant(),
                    service.contract(),
                    decider,
                    application,
                    service.unjournalled(),
                    sagas.recoveryWarnings()::of,
                    !service.repeats.isEmpty());
            RunningService parts = engine.create(definition, instances);
            startParts(parts, assemble(parts));
            return ServiceAssembly.commands(parts.path);
        } catch (InterruptedException | RuntimeException e) {
            engine.lifecycle().stop();
            throw e;
        } catch (SQLException e) {
            engine.lifecycle().stop();
            throw new IllegalStateException("%s cannot start: %s".formatted(service.name, e.getMessage()), e);
        }
    }

    private ServiceAssembly assemble(RunningService parts) {
        var assembly = new ServiceAssembly(service, engine, parts, sagas, check);
        warren.complete(assembly.warren);
        sagas.table.watch(parts.gaps::hasGap);
        parts.unconsumedQueues.add(service.routing.watchedQueues);
        Commands<Command, StoredSaga> commands = ServiceAssembly.commands(parts.path);
        instances.observe((transaction, peers) -> sagas.runningCalls.repeatOrphaned(transaction, commands::submit));
        return assembly;
    }

    private void startParts(RunningService parts, ServiceAssembly assembly) throws SQLException, InterruptedException {
        if (!service.waitsForStart) {
            engine.holdBack();
        }
        engine.start(parts);
        assembly.onDemand.requests();
        engine.startApplication(
                new ApplicationParts(
                        check,
                        handlers,
                        sagas.release.declarations(),
                        sagas.release,
                        assembly.repeats,
                        service.requestFormats,
                        service.answers),
                timeout);
        if (sagas.pendingCalls.arePossible()) {
            engine.addFinalReport(sagas::reportWaitingCalls);
        }
        if (service.worksInBackground()) {
            engine.keepProcessAlive(assembly.keepAlive);
        }
    }
}
