package dev.warren;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.consume.Guard;
import dev.warren.internal.decider.DeciderService;
import dev.warren.internal.declarations.SagaRecoveryWarnings;
import dev.warren.internal.health.ProgressMonitor;
import dev.warren.internal.health.Unfinished;
import dev.warren.internal.recovery.RestoredSagas;
import dev.warren.internal.runtime.Dependencies;
import dev.warren.internal.runtime.SagaOutput;
import dev.warren.internal.saga.Command;
import dev.warren.internal.saga.PendingCalls;
import dev.warren.internal.saga.Programs;
import dev.warren.internal.saga.ReleaseCheck;
import dev.warren.internal.saga.RunningCalls;
import dev.warren.internal.saga.SagaEngine;
import dev.warren.internal.saga.SagaInterceptors;
import dev.warren.internal.saga.SagaKey;
import dev.warren.internal.saga.SagaReleaseCheck;
import dev.warren.internal.saga.SagaServices;
import dev.warren.internal.saga.SagaTable;
import dev.warren.internal.saga.SagaTransactions;
import dev.warren.internal.saga.StoredSaga;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.Commands;
import dev.warren.messaging.database.Sql;
import java.util.Collection;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The engine, the table and the checks of a service's sagas. */
final class SagaRuntime {

    private static final Logger log = LoggerFactory.getLogger(Sagas.class);
    private static final int COUNT_SECONDS = 2;

    final SagaReleaseCheck release;
    final RunningCalls runningCalls;
    final PendingCalls pendingCalls;
    final SagaTable table;

    private final Description service;
    private final DataSource database;
    private final SagaServices services;
    private final SagaEngine engine;

    /** @param instance the id of this instance of the service */
    SagaRuntime(
            Description service,
            Participant participant,
            Dependencies infrastructure,
            int effectConcurrency,
            UUID instance) {
        this.service = service;
        database = infrastructure.database();
        Programs programs = service.sagas.programs(service.codec, service.events());
        services = SagaServices.of(
                effectConcurrency,
                programs.definitions(),
                new SagaInterceptors(service.publishInterceptors, service.consumeInterceptors));
        service.sagas.effects().forEach(services.calls()::limit);
        services.calls().guards().forEach(it -> it.measure(infrastructure.meters()));
        engine = new SagaEngine(programs, infrastructure.clock(), services);
        release = new SagaReleaseCheck(
                new ReleaseCheck(programs, service.sagas.removed),
                services.definitions(),
                infrastructure.clock(),
                database);
        runningCalls = new RunningCalls(programs, instance);
        pendingCalls = new PendingCalls(programs, infrastructure.clock());
        var deadLetters = new SagaDeadLetters(service, participant, infrastructure.clock());
        table = new SagaTable(engine, infrastructure.meters(), deadLetters, runningCalls);
    }

    /** Returns the decider that executes the sagas, or empty if there are none. */
    Optional<DeciderService<Object, SagaKey, StoredSaga, Command, SagaEngine.SagaEffect>> decider() {
        return service.sagas.isEmpty()
                ? Optional.empty()
                : Optional.of(new DeciderService<>(
                        service.participant(), service.contract(), engine, table, Optional.of(engine)));
    }

    /** Counts on another thread, because a pool waits long for an unavailable database. */
    void reportWaitingCalls() throws InterruptedException {
        var count = new FutureTask<>(() -> Sql.transact(database, pendingCalls::countWaiting));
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

    void reportTo(ProgressMonitor progress) {
        if (!service.sagas.isEmpty()) {
            progress.add(Unfinished.Kind.DUE, services::unfinished);
        }
    }

    SagaRecoveryWarnings recoveryWarnings() {
        return new SagaRecoveryWarnings(engine.programs(), service.events());
    }

    RestoredSagas restored(SagaOutput output) {
        return new RestoredSagas(new SagaTransactions(engine, table, output), output.publisher(), database);
    }

    Collection<Guard> guards() {
        return services.calls().guards();
    }

    /** Returns the operations on the sagas, whose commands go to the path of the {@link #decider}. */
    Sagas operations(Commands<Command, StoredSaga> commands, SagaOutput output) {
        return new Sagas(new SagaTransactions(engine, table, output), database, commands::submit);
    }
}
