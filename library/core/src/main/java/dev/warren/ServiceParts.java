package dev.warren;

import dev.warren.messaging.broker.Backoff;
import dev.warren.messaging.check.StartupCheck;
import dev.warren.messaging.database.Failures;
import dev.warren.messaging.database.Schema;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.events.EventMessages;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.events.Traces;
import dev.warren.messaging.handlers.HandlerDefinition;
import dev.warren.messaging.handlers.Handlers;
import dev.warren.messaging.health.Unfinished;
import dev.warren.messaging.instances.InstanceDeclarations;
import dev.warren.messaging.limit.Guard;
import dev.warren.messaging.ordering.Predecessors;
import dev.warren.messaging.outbox.CallersTransaction;
import dev.warren.messaging.outbox.CommitWatcher;
import dev.warren.messaging.outbox.Publisher;
import dev.warren.messaging.recurring.Repeats;
import dev.warren.messaging.requests.Requests;
import dev.warren.messaging.runtime.Dependencies;
import dev.warren.messaging.runtime.Engine;
import dev.warren.messaging.runtime.RunningService;
import dev.warren.messaging.supervision.Lifecycle;
import dev.warren.messaging.supervision.Lifecycle.Phase;
import dev.warren.saga.store.CommandIds;
import io.opentelemetry.api.trace.SpanContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Assembles what a {@link Warren} adds to the engine, and passes it to the {@link Lifecycle}. */
final class ServiceParts {

    private static final String TOO_MANY_CONNECTIONS = "53300";
    final Engine engine;
    private final Lifecycle lifecycle;
    /** Null if a framework has created the engine and closes it. */
    private final @Nullable StartupCheck check;

    private final CommitWatcher commits;
    final Publisher publisher;
    final SagaRuntime sagas;
    private final List<HandlerDefinition> definitions;
    private final Repeats repeats;

    final Description service;
    final Dependencies infrastructure;
    private @Nullable Requests requests;
    private @Nullable Operations operations;

    ServiceParts(Description service, Engine engine, @Nullable StartupCheck check) {
        this.service = service;
        this.engine = engine;
        lifecycle = check == null ? new Lifecycle() : engine.lifecycle();
        this.check = check;
        infrastructure = engine.dependencies();
        service.unjournalled().ifPresent(engine::setUnjournalled);
        Consumer<List<Message>> relay = it -> engine.service().runtime().relay(it);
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
                        () -> engine.started()
                                .flatMap(it -> it.runtime().owner().location())),
                infrastructure.clock(),
                configuration.outbox().claimAge(),
                relay);
        sagas = new SagaRuntime(service, engine, publisher);
        definitions = service.handlers(
                Schema.of(infrastructure.database()), it -> new HandlerTransaction(it, publisher, sagas.operations));
        repeats = new Repeats(
                service.name,
                service.repeats,
                publisher::typeOf,
                this::storeOccurrence,
                infrastructure.database(),
                infrastructure.clock());
        if (!service.repeats.isEmpty()) {
            engine.indexes().add("outbox", "recurring", Repeats.INDEX);
        }
        lifecycle.add(Phase.APPLICATION, commits::close);
        lifecycle.add(Phase.APPLICATION, sagas.release::close);
    }

    private void storeOccurrence(
            Instant due, Connection transaction, UUID id, Object event, Map<String, String> headers)
            throws SQLException {
        publisher.storeUntil(due, transaction, id, event, null, Traces.next(SpanContext.getInvalid()), headers);
    }

    RunningService serveHandlers() {
        sagas.serve(new Handlers.Application(
                definitions,
                service.consumeInterceptors,
                service.managesTransactions,
                commits::relayIfCommitted,
                service.sagas.consumedByHandler().keySet(),
                it -> sagas.release.beforeStart(it, engine.service().instances().read(it)),
                service.newestTypes()));
        return engine.service();
    }

    void answerRequests() {
        if (!service.answers.isEmpty()) {
            engine.service().startAnswering(service.requestFormats, service.answers);
        }
    }

    /** Blocks until the tables are there; nothing is left running if it fails. */
    <C> C start(Supplier<C> serve, Duration timeout) throws InterruptedException {
        try {
            Objects.requireNonNull(check).beforeStart();
            C commands = serve.get();
            engine.service().unconsumedQueues().add(service.routing.watchedQueues);
            requests();
            engine.service().awaitTables(timeout);
            lifecycle.start(Phase.APPLICATION, check::afterMigrations, check::close);
            answerRequests();
            InstanceDeclarations instances = engine.service().instances();
            var order = new OrderedTypes(engine.service().participant(), definitions, infrastructure.clock());
            instances.declare(order.declarations());
            instances.declare(sagas.release.declarations());
            instances.observe(sagas.release);
            whenConnectionIsFree(timeout, () -> {
                if (Sql.transact(infrastructure.database(), order::hasNewType)) {
                    awaitBroker(timeout);
                }
            });
            instances.observe(order);
            whenConnectionIsFree(timeout, instances::refresh);
            whenConnectionIsFree(
                    timeout, () -> lifecycle.start(Phase.APPLICATION, () -> repeats.start(instances), repeats::close));
            engine.progress().add(Unfinished.Kind.DUE, repeats::overdue);
            return commands;
        } catch (InterruptedException | RuntimeException e) {
            close();
            throw e;
        } catch (SQLException e) {
            close();
            throw new IllegalStateException("%s cannot start: %s".formatted(service.name, e.getMessage()), e);
        }
    }

    private interface Step {
        void run() throws SQLException, InterruptedException;
    }

    /**
     * Repeats a step that got no working connection. The consumers are starting by now, and may briefly hold every
     * connection that the database allows. A pool may also hand out one that the server has closed for being idle.
     */
    private static void whenConnectionIsFree(Duration timeout, Step step) throws SQLException, InterruptedException {
        long began = System.nanoTime();
        var backoff = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(1));
        while (true) {
            try {
                step.run();
                return;
            } catch (SQLException e) {
                boolean mayPass = Failures.isLostConnection(e)
                        || Failures.sqlState(e)
                                .filter(TOO_MANY_CONNECTIONS::equals)
                                .isPresent();
                if (!mayPass || System.nanoTime() - began > timeout.toNanos()) {
                    throw e;
                }
                Thread.sleep(backoff.next());
            }
        }
    }

    Map<String, Object> health() {
        var health = engine.service().health();
        var guards = new ArrayList<>(sagas.guards());
        engine.service().handlers().ifPresent(it -> guards.addAll(it.guards()));
        Guard.describe(guards, health);
        sagas.release.describe(health);
        if (check != null) {
            check.describe(health);
        }
        return health;
    }

    synchronized Requests requests() {
        if (requests == null) {
            requests = engine.service().startRequests(service.requestFormats);
        }
        return requests;
    }

    HeldEvents heldEvents() {
        return new HeldEvents(
                engine.service().participant(),
                infrastructure.database(),
                engine.service().runtime(),
                infrastructure.clock());
    }

    synchronized Operations operations() {
        if (operations == null) {
            operations = new Operations(service, engine, definitions);
            lifecycle.add(Phase.APPLICATION, operations::close);
        }
        return operations;
    }

    void awaitBroker(Duration timeout) throws InterruptedException {
        String problem = engine.service().runtime().awaitConsuming(timeout);
        if (problem != null) {
            throw new IllegalStateException(
                    "%s did not start consuming within %s: %s".formatted(service.name, timeout, problem));
        }
    }

    void close() throws InterruptedException {
        lifecycle.stop();
    }
}
