package dev.warren;

import dev.warren.internal.check.StartupCheck;
import dev.warren.internal.health.Unfinished;
import dev.warren.internal.limit.Guard;
import dev.warren.internal.schema.Schema;
import dev.warren.messaging.Messaging;
import dev.warren.messaging.broker.Backoff;
import dev.warren.messaging.database.Failures;
import dev.warren.messaging.events.EventMessages;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.handlers.HandlerDefinition;
import dev.warren.messaging.handlers.Handlers;
import dev.warren.messaging.requests.Requests;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Assembles what a {@link Warren} adds to the engine, and starts and stops it in order. */
final class ServiceParts {

    private static final String TOO_MANY_CONNECTIONS = "53300";
    final Messaging messaging;
    /** Null if a framework has created the engine and closes it. */
    private final @Nullable StartupCheck check;

    private final CommitWatcher commits;
    final Publisher publisher;
    final SagaRuntime sagas;
    private final List<HandlerDefinition> definitions;
    private final Repeats repeats;

    final Description service;
    final Messaging.Infrastructure infrastructure;
    private @Nullable Requests requests;
    private volatile @Nullable Operations operations;

    ServiceParts(Description service, Messaging messaging, @Nullable StartupCheck check) {
        this.service = service;
        this.messaging = messaging;
        this.check = check;
        infrastructure = messaging.infrastructure();
        Consumer<List<Message>> relay = it -> messaging.runtime().orElseThrow().relay(it);
        var configuration = messaging.configuration();
        var messages = new EventMessages<>(
                service.participant(), service.contract(configuration.versions()), configuration.encoding());
        commits = new CommitWatcher(infrastructure.database(), relay);
        publisher = new Publisher(
                messages,
                service,
                commits,
                new CallersTransaction(
                        Schema.of(infrastructure.database()),
                        () -> messaging.runtime().flatMap(it -> it.owner().location())),
                infrastructure.clock(),
                configuration.outbox().claimAge(),
                relay);
        sagas = new SagaRuntime(service, messaging, publisher);
        definitions = service.handlers(
                Schema.of(infrastructure.database()), it -> new HandlerTransaction(it, publisher, sagas.operations));
        repeats = new Repeats(
                service.name, service.repeats, publisher, infrastructure.database(), infrastructure.clock());
    }

    Messaging serveHandlers() {
        return sagas.serve(new Handlers.Application(
                definitions,
                service.consumeInterceptors,
                service.managesTransactions,
                commits::relayIfCommitted,
                service.sagas.consumedByHandler().keySet(),
                sagas.release::beforeStart));
    }

    void answerRequests() {
        if (!service.answers.isEmpty()) {
            messaging.answer(service.requestFormats, service.answers);
        }
    }

    /** Blocks until the tables are there; nothing is left running if it fails. */
    <C> C start(Function<Messaging, C> serve, Duration timeout) throws InterruptedException {
        try {
            Objects.requireNonNull(check).beforeStart();
            C commands = serve.apply(messaging);
            requests();
            messaging.awaitTables(timeout);
            check.afterMigrations();
            answerRequests();
            whenConnectionIsFree(timeout, () -> heldEvents().keepOrder(() -> awaitBroker(timeout)));
            whenConnectionIsFree(timeout, repeats::start);
            messaging.progress().add(Unfinished.Kind.DUE, repeats::overdue);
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
        var health = messaging.health();
        var guards = new ArrayList<>(sagas.guards());
        messaging.handlers().ifPresent(it -> guards.addAll(it.guards()));
        Guard.describe(guards, health);
        sagas.release.describe(health);
        if (check != null) {
            check.describe(health);
        }
        return health;
    }

    synchronized Requests requests() {
        if (requests == null) {
            requests = messaging.requests(service.requestFormats);
        }
        return requests;
    }

    HeldEvents heldEvents() {
        return new HeldEvents(
                messaging.participant(),
                definitions,
                infrastructure.database(),
                messaging.runtime().orElseThrow(),
                infrastructure.clock());
    }

    synchronized Operations operations() {
        if (operations == null) {
            operations = new Operations(service, messaging, definitions);
        }
        return operations;
    }

    void awaitBroker(Duration timeout) throws InterruptedException {
        String problem = messaging.runtime().orElseThrow().awaitConsuming(timeout);
        if (problem != null) {
            throw new IllegalStateException(
                    "%s did not start consuming within %s: %s".formatted(service.name, timeout, problem));
        }
    }

    void close() throws InterruptedException {
        // First, because handlers publish.
        if (messaging.handlers().isPresent()) {
            messaging.handlers().get().close();
        }
        if (operations != null) {
            operations.close();
        }
        sagas.release.close();
        repeats.close();
        commits.close();
        if (check != null) {
            check.close();
            messaging.close();
        }
    }
}
