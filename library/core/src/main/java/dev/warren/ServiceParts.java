package dev.warren;

import dev.warren.messaging.Commands;
import dev.warren.messaging.batch.ServiceRuntime.Service;
import dev.warren.messaging.check.StartupCheck;
import dev.warren.messaging.database.Schema;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.events.EventMessages;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.handlers.HandlerDefinition;
import dev.warren.messaging.handlers.Handlers;
import dev.warren.messaging.limit.Guard;
import dev.warren.messaging.ordering.Predecessors;
import dev.warren.messaging.outbox.CallersTransaction;
import dev.warren.messaging.outbox.CommitWatcher;
import dev.warren.messaging.outbox.Publisher;
import dev.warren.messaging.recurring.Repeats;
import dev.warren.messaging.requests.Requests;
import dev.warren.messaging.runtime.ApplicationParts;
import dev.warren.messaging.runtime.Dependencies;
import dev.warren.messaging.runtime.Engine;
import dev.warren.messaging.runtime.KeepAlive;
import dev.warren.messaging.runtime.ServiceDefinition;
import dev.warren.saga.store.CommandIds;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Creates what a {@link Warren} adds to the {@link Engine}: the publisher, the sagas and the recurring events. */
final class ServiceParts {

    final Engine engine;
    /** Null if a framework has created the engine and closes it. */
    private final @Nullable StartupCheck check;

    private final CommitWatcher commits;
    final Publisher publisher;
    final Warren warren;
    final SagaRuntime sagas;
    final KeepAlive keepAlive = new KeepAlive();
    private final List<HandlerDefinition> definitions;
    private final Repeats repeats;

    final Description service;
    final Dependencies infrastructure;
    private volatile @Nullable Requests requests;
    private @Nullable Operations operations;
    private boolean isClosed;

    ServiceParts(Description service, Engine engine, @Nullable StartupCheck check) {
        this.service = service;
        this.engine = engine;
        this.check = check;
        infrastructure = engine.dependencies();
        Consumer<List<Message>> relay = it -> engine.service().path.relay(it);
        var configuration = engine.configuration();
        var messages = new EventMessages<>(
                service.participant(), service.contract(configuration.versions()), configuration.encoding());
        commits = new CommitWatcher(
                infrastructure.database(), relay, configuration.outbox().claimAge());
        publisher = new Publisher(
                messages,
                new Publisher.Declared(
                        service.contract(),
                        service.publishInterceptors,
                        service.ordered(),
                        Predecessors::name,
                        CommandIds::parse),
                commits,
                new CallersTransaction(
                        Schema.of(infrastructure.database()),
                        () -> engine.started().flatMap(it -> it.path.owner().location())),
                infrastructure.clock(),
                configuration.outbox().claimAge(),
                relay);
        sagas = new SagaRuntime(service, engine, publisher);
        warren = new Warren(this);
        definitions = service.handlers(
                Schema.of(infrastructure.database()),
                it -> new HandlerTransaction(it, publisher, sagas.operations, warren));
        repeats = new Repeats(
                service.name,
                service.repeats,
                publisher::requirePublishable,
                publisher::storeOccurrence,
                infrastructure.database(),
                infrastructure.clock());
        engine.addOnDemandParts(this::closeOwnParts);
    }

    /**
     * Starts the handlers, with the sagas as the decider if there are any.
     *
     * @param firstCheck runs after the migrations, and returns the reasons to refuse the start
     */
    void startHandlers(Duration timeout, Sql.Work<List<String>> firstCheck) throws InterruptedException {
        var handlers = new Handlers.Application(
                definitions,
                service.consumeInterceptors,
                service.managesTransactions,
                commits::relayIfCommitted,
                service.sagas.consumedByHandler().keySet(),
                it -> {
                    List<String> problems = firstCheck.in(it);
                    return problems.isEmpty()
                            ? sagas.release.beforeStart(
                                    it, engine.service().instances.read(it))
                            : problems;
                },
                service.newestTypes());
        start(sagas.decider(), handlers, timeout);
    }

    /** Blocks until the tables are there; nothing is left running if it fails. The caller releases the engine. */
    <K extends Comparable<K>, S, I, F> Commands<I, S> start(
            Optional<Service<Object, K, S, I, F>> decider, Handlers.@Nullable Application handlers, Duration timeout)
            throws InterruptedException {
        try {
            Objects.requireNonNull(check).beforeStart();
            if (!service.waitsForStart) {
                engine.holdBack();
            }
            Commands<I, S> commands = engine.start(new ServiceDefinition<>(
                    service.participant(),
                    service.contract(),
                    decider,
                    handlers,
                    service.unjournalled(),
                    sagas.recoveryWarnings()::of,
                    !service.repeats.isEmpty()));
            engine.service().unconsumedQueues.add(service.routing.watchedQueues);
            engine.service().instances.observe(sagas.runningCalls);
            requests();
            engine.startApplication(
                    new ApplicationParts(
                            check,
                            definitions,
                            sagas.release.declarations(),
                            sagas.release,
                            repeats,
                            service.requestFormats,
                            service.answers),
                    timeout);
            sagas.reportCallsAtStop();
            if (service.worksInBackground()) {
                engine.keepProcessAlive(keepAlive);
            }
            return commands;
        } catch (InterruptedException | RuntimeException e) {
            close();
            throw e;
        } catch (SQLException e) {
            close();
            throw new IllegalStateException("%s cannot start: %s".formatted(service.name, e.getMessage()), e);
        }
    }

    Map<String, Object> health() {
        var health = engine.service().health();
        var guards = new ArrayList<>(sagas.guards());
        engine.service().handlers.ifPresent(it -> guards.addAll(it.guards()));
        Guard.describe(guards, health);
        sagas.release.describe(health);
        repeats.describe(health);
        service.healthDetails.forEach((key, problem) -> problem.get().ifPresent(it -> health.put(key, it)));
        if (check != null) {
            check.describe(health);
        }
        return health;
    }

    synchronized Requests requests() {
        if (requests == null) {
            requests = engine.startRequests(service.requestFormats);
        }
        return requests;
    }

    HeldEvents heldEvents() {
        return new HeldEvents(
                engine.service().participant, infrastructure.database(), engine.service().path, infrastructure.clock());
    }

    synchronized Operations operations() {
        if (operations == null) {
            operations = new Operations(service, engine, definitions);
            if (isClosed) {
                operations.close();
            }
        }
        return operations;
    }

    void close() throws InterruptedException {
        if (check == null) {
            closeOwnParts();
        } else {
            engine.lifecycle().stop();
        }
    }

    private void closeOwnParts() throws InterruptedException {
        synchronized (this) {
            isClosed = true;
            if (operations != null) {
                operations.close();
            }
        }
        sagas.release.close();
        commits.close();
    }
}
