package dev.warren;

import dev.warren.internal.consume.Guard;
import dev.warren.internal.consume.Predecessors;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.handlers.CurrentInvocation;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.jdbc.Schema;
import dev.warren.internal.publish.CallersTransaction;
import dev.warren.internal.publish.CommitWatcher;
import dev.warren.internal.publish.Publisher;
import dev.warren.internal.publish.RecurringEvents;
import dev.warren.internal.runtime.Dependencies;
import dev.warren.internal.runtime.Engine;
import dev.warren.internal.runtime.KeepAlive;
import dev.warren.internal.runtime.MessagePath;
import dev.warren.internal.runtime.PendingWork;
import dev.warren.internal.runtime.RunningService;
import dev.warren.internal.runtime.SagaOutput;
import dev.warren.internal.runtime.ServiceWaits;
import dev.warren.internal.runtime.StartupCheck;
import dev.warren.internal.saga.CommandIds;
import dev.warren.internal.spi.OnDemandParts;
import dev.warren.internal.spi.Operations;
import dev.warren.internal.support.Lifecycle;
import dev.warren.messaging.Commands;
import dev.warren.messaging.Messaging;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Creates what a {@link Warren} adds to the parts of the {@link Engine}, and gives each part what it uses: the publisher,
 * the operations on sagas and the recurring events. It starts nothing.
 */
final class ServiceAssembly {
    final Warren warren;
    final CommitWatcher commits;
    final RecurringEvents repeats;
    final OnDemandParts onDemand;
    final KeepAlive keepAlive = new KeepAlive();

    /** @param check null if a framework has created the engine and closes it */
    ServiceAssembly(
            Description service, Engine engine, RunningService parts, SagaRuntime sagas, @Nullable StartupCheck check) {
        Dependencies infrastructure = engine.dependencies();
        DataSource database = infrastructure.database();
        MessagingConfiguration configuration = engine.configuration();
        MessagePath path = parts.path;
        commits = path.commits;
        var publisher = new Publisher(
                new EventMessages<>(
                        service.participant(), service.contract(configuration.versions()), configuration.encoding()),
                new Publisher.Declared(
                        service.contract(),
                        service.publishInterceptors,
                        service.ordered(),
                        Predecessors::name,
                        CommandIds::parse),
                commits,
                new CallersTransaction(Schema.of(database), path.owner()::location),
                infrastructure.clock(),
                configuration.outbox().claimAge(),
                path.relay);
        repeats = new RecurringEvents(
                service.name,
                service.repeats,
                publisher,
                database,
                infrastructure.clock());
        var targets = new Operations.Targets(parts.handlers, parts.consumers, parts.deadLetters, parts.instances);
        onDemand = new OnDemandParts(
                () -> engine.startRequests(service.requestFormats),
                () -> Operations.start(
                        new Operations.Declarations(
                                service.participant(),
                                service.contract(),
                                service.events(),
                                service.declaredHandlers(),
                                service.sagas.programs(service.codec, service.events())),
                        infrastructure,
                        configuration,
                        targets));
        Lifecycle.Stop stopOwnParts = () -> {
            onDemand.close();
            sagas.release.close();
            commits.close();
        };
        engine.addOnDemandParts(stopOwnParts);

        CurrentInvocation invocation = parts.handlers.isPresent() ? parts.handlers.get()::current : () -> null;
        var sagaOutput = new SagaOutput(publisher, invocation, path::expectDeadline);
        var heldEvents = new HeldEvents(parts.participant, database, path::relay, infrastructure.clock());
        var pending = new PendingWork(
                parts.participant,
                infrastructure,
                parts.openDeliveries(),
                path.deliveries::lastFailure,
                it -> Optional.empty());
        warren = new Warren(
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
                        () -> health(service, parts, sagas, check),
                        engine::isReady,
                        path::isAlive,
                        check == null ? stopOwnParts : engine.lifecycle()::stop),
                new ServiceWaits(parts.consumers, keepAlive, pending, sagas.pendingCalls, service.beforeAwaitIdle));
    }

    /** Returns a {@link Warren} for a service that a framework has started. */
    static Warren attachTo(Messaging messaging) {
        RunningService parts = messaging
                .engine()
                .started()
                .orElseThrow(() -> new IllegalStateException("The service has not started yet"));
        return withContract(new Description(parts.participant, parts.contract), messaging.engine(), parts);
    }

    /** Returns a {@link Warren} for a service with a hand-written contract, which has no sagas. */
    static Warren withContract(Description service, Engine engine, RunningService parts) {
        return new ServiceAssembly(service, engine, parts, newSagas(service, engine, parts.instances), null).warren;
    }

    static SagaRuntime newSagas(Description service, Engine engine, InstanceDeclarations instances) {
        var sagas = new SagaRuntime(
                service, engine.dependencies(), engine.configuration().effectConcurrency(), instances.id());
        sagas.reportTo(engine.progress());
        return sagas;
    }

    @SuppressWarnings("unchecked") // the caller has created the path for its decider, or submits no command
    static <I, S> Commands<I, S> commands(MessagePath path) {
        return (Commands<I, S>) path.commands();
    }

    private Map<String, Object> health(
            Description service, RunningService parts, SagaRuntime sagas, @Nullable StartupCheck check) {
        var health = parts.health();
        var guards = new ArrayList<>(sagas.guards());
        parts.handlers.ifPresent(it -> guards.addAll(it.guards()));
        Guard.describe(guards, health);
        sagas.release.describe(health);
        repeats.describe(health);
        service.healthDetails.forEach((key, problem) -> problem.get().ifPresent(it -> health.put(key, it)));
        if (check != null) {
            check.describe(health);
        }
        return health;
    }
}
