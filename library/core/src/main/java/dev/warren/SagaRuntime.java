package dev.warren;

import dev.warren.messaging.Commands;
import dev.warren.messaging.PublishedEvent;
import dev.warren.messaging.batch.Envelopes;
import dev.warren.messaging.batch.ServiceRuntime.Service;
import dev.warren.messaging.database.Failures;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.handlers.Handlers;
import dev.warren.messaging.handlers.Invocation;
import dev.warren.messaging.health.Unfinished;
import dev.warren.messaging.limit.Guard;
import dev.warren.messaging.outbox.Publisher;
import dev.warren.messaging.runtime.Engine;
import dev.warren.messaging.supervision.Lifecycle.Phase;
import dev.warren.saga.SagaModel;
import dev.warren.saga.store.Command;
import dev.warren.saga.store.PendingCalls;
import dev.warren.saga.store.Programs;
import dev.warren.saga.store.ReleaseCheck;
import dev.warren.saga.store.ReplyWarnings;
import dev.warren.saga.store.RunningCalls;
import dev.warren.saga.store.SagaEngine;
import dev.warren.saga.store.SagaInterceptors;
import dev.warren.saga.store.SagaKey;
import dev.warren.saga.store.SagaReleaseCheck;
import dev.warren.saga.store.SagaServices;
import dev.warren.saga.store.SagaTable;
import dev.warren.saga.store.SagaTransactions;
import dev.warren.saga.store.StoredSaga;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the sagas of a service to its engine and its outbox. */
final class SagaRuntime implements SagaTransactions.Outgoing {

    private static final Logger log = LoggerFactory.getLogger(Sagas.class);
    private static final int COUNT_SECONDS = 2;

    final Sagas operations;
    final SagaReleaseCheck release;
    final RunningCalls runningCalls;
    final PendingCalls pendingCalls;

    private final Description service;
    private final Engine host;
    private final Publisher publisher;
    private final SagaEngine engine;
    private final SagaTable table;
    private final SagaTransactions transactions;

    SagaRuntime(Description service, Engine host, Publisher publisher) {
        this.service = service;
        this.host = host;
        this.publisher = publisher;
        var infrastructure = host.dependencies();
        Programs programs = service.sagas.programs(service.codec, service.events());
        var services = SagaServices.of(
                host.configuration().effectConcurrency(),
                programs.definitions(),
                new SagaInterceptors(service.publishInterceptors, service.consumeInterceptors));
        service.sagas.effects().forEach(it -> services.calls().limit(it.name(), it.limits()));
        services.calls().guards().forEach(it -> it.measure(infrastructure.meters()));
        engine = new SagaEngine(programs, infrastructure.clock(), services);
        release = new SagaReleaseCheck(
                new ReleaseCheck(programs, service.sagas.removed), engine, infrastructure.database());
        runningCalls = new RunningCalls(programs, () -> host.service().instances.id(), this::submit);
        pendingCalls = new PendingCalls(programs, infrastructure.clock());
        table = new SagaTable(
                engine, infrastructure.meters(), new SagaDeadLetters(service, infrastructure.clock()), runningCalls);
        transactions = new SagaTransactions(engine, table, this);
        operations = new Sagas(transactions, infrastructure.database(), this::submit);
        if (!service.sagas.isEmpty()) {
            host.progress().add(Unfinished.Kind.DUE, services::unfinished);
            ChildSagas.warnings(programs.names().stream()
                            .<SagaModel<?>>flatMap(it -> programs.model(it).stream())
                            .toList())
                    .forEach(it -> log.warn("{}", it));
            ReplyWarnings.atStart(programs).forEach(it -> log.warn("{}", it));
        }
    }

    /** Returns the decider that executes the sagas, or empty if there are none. */
    Optional<Service<Object, SagaKey, StoredSaga, Command, SagaEngine.SagaEffect>> decider() {
        return service.sagas.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Service<>(service.participant(), service.contract(), engine, table, Optional.of(engine)));
    }

    /** Makes the stop report the calls that it leaves. */
    void reportCallsAtStop() {
        if (pendingCalls.arePossible()) {
            host.addFinalReport(this::reportWaitingCalls);
        }
    }

    /** Counts on another thread, because a pool waits long for an unavailable database. */
    private void reportWaitingCalls() throws InterruptedException {
        var count = new FutureTask<>(() -> Sql.transact(host.dependencies().database(), pendingCalls::countWaiting));
        Thread.startVirtualThread(count);
        try {
            long calls = count.get(COUNT_SECONDS, TimeUnit.SECONDS);
            if (calls > 0) {
                log.warn(
                        "{} calls of sagas are not done, and wait for another instance or the next start. A job that must"
                                + " finish them calls awaitSagaCalls before it closes Warren",
                        calls);
            }
        } catch (ExecutionException | TimeoutException e) {
            log.warn(
                    "Calls of sagas may be left for the next start. They could not be counted: {}", Failures.reason(e));
        } finally {
            count.cancel(true);
        }
    }

    SagaRecoveryWarnings recoveryWarnings() {
        return new SagaRecoveryWarnings(engine.programs(), service.events());
    }

    Collection<Guard> guards() {
        return engine.services().calls().guards();
    }

    @SuppressWarnings("unchecked") // a command exists only if there are sagas, and then they are the decider
    private CompletableFuture<StoredSaga> submit(Command command) {
        return ((Commands<Command, StoredSaga>) host.service().path.commands()).submit(command);
    }

    @Override
    public void publish(Connection transaction, SagaKey from, PublishedEvent event) throws SQLException {
        publish(transaction, from, (sequence, message) -> message, event);
    }

    @Override
    public void publish(Connection transaction, StoredSaga from, PublishedEvent event) throws SQLException {
        publish(transaction, from.key(), from, event);
    }

    private void publish(Connection transaction, SagaKey from, Envelopes envelopes, PublishedEvent event)
            throws SQLException {
        publisher.publish(
                transaction, from, message -> envelopes.address(event.sequence(), message), event, handling());
    }

    /** Returns the call of a handler that this thread is in, or null. */
    @Nullable
    Invocation handling() {
        return host.started().flatMap(it -> it.handlers).map(Handlers::current).orElse(null);
    }

    @Override
    public void expectDeadline() {
        host.service().path.expectDeadline();
    }
}
