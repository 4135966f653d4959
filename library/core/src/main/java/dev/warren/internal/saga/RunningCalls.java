package dev.warren.internal.saga;

import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.messaging.States;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaState;
import dev.warren.saga.Step;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Records which process makes each call, and repeats the calls of a process that is gone. Such a row of
 * {@code warren_saga_calls} names the attempt in {@code effect} and the process in {@code definition}. It is never due.
 * Thread-safe.
 */
public final class RunningCalls {

    static final String IS_RUNNING = "(effect > '(running)' and effect < '(running)!')";

    /** A call with a timeout up to this ends before its process is known to be gone. */
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(30);

    /** After an outage of the database, the other processes need time for their next heartbeat. */
    private static final int CONFIRMATIONS = 3;

    private static final String INSERT = """
            insert into /*warren.*/warren_saga_calls (saga, key, effect, definition, since)
            select *, 'infinity' from unnest(?::text[], ?::text[], ?::text[], ?::text[])
            on conflict (key, saga, effect) do update set definition = excluded.definition""";

    private static final String DELETE = """
            delete from /*warren.*/warren_saga_calls
            where key = any(?) and (saga, key, effect) in (select * from unnest(?::text[], ?::text[], ?::text[]))""";

    private static final String ORPHANED = """
            select saga, key, effect, definition from /*warren.*/warren_saga_calls
            where %s and saga = any(?) and definition not in (%s)""".formatted(IS_RUNNING, InstanceDeclarations.ALIVE);

    private record Call(SagaKey instance, String attempt, String process) {}

    private final Programs programs;
    private final UUID process;
    private final Map<Call, Integer> sightings = new HashMap<>();
    private final Map<Call, CompletableFuture<?>> submitted = new HashMap<>();

    public RunningCalls(Programs programs, UUID process) {
        this.programs = programs;
        this.process = process;
    }

    /** Returns the steps whose call is running, by the name of the attempt. */
    static Map<String, String> of(StepsProgram<?> program, SagaState<?> state, Map<String, String> formerNames) {
        var steps = new HashMap<String, String>();
        state.steps().forEach((name, step) -> {
            if (step.sent()
                    && program.action(name, step.round() > 0) instanceof Step.Call
                    && Objects.requireNonNull(program.steps().stepNamed(name).timeout())
                                    .compareTo(SHORT_TIMEOUT)
                            > 0) {
                int attempt = step.round() > 0 ? step.compensations() : step.attempts();
                steps.put(
                        "(running) " + step.round() + " " + attempt + " " + StepNames.renamed(name, formerNames), name);
            }
        });
        return steps;
    }

    private Set<String> attempts(@Nullable StoredSaga saga) {
        var program = saga == null ? null : programs.steps(saga.key().saga());
        return saga != null && program != null && program.hasCalls && saga.state() instanceof SagaState<?> state
                ? of(program, state, saga.formerNames()).keySet()
                : Set.of();
    }

    /** To be called after the instances are written. */
    void save(Connection transaction, Collection<States.Change<StoredSaga>> changes) throws SQLException {
        var begun = new ArrayList<Call>();
        var ended = new ArrayList<Call>();
        for (var change : changes) {
            Set<String> before = attempts(change.before());
            Set<String> after = attempts(change.after());
            Function<String, Call> call = it -> new Call(change.after().key(), it, process.toString());
            after.stream().filter(it -> !before.contains(it)).map(call).forEach(begun::add);
            before.stream().filter(it -> !after.contains(it)).map(call).forEach(ended::add);
        }
        delete(transaction, ended);
        if (!begun.isEmpty()) {
            Sql.defer(
                    transaction,
                    INSERT,
                    Sql.array("text", begun, it -> it.instance().saga()),
                    Sql.array("text", begun, it -> it.instance().key()),
                    Sql.array("text", begun, Call::attempt),
                    Sql.array("text", begun, Call::process));
        }
    }

    private static void delete(Connection transaction, List<Call> calls) throws SQLException {
        if (!calls.isEmpty()) {
            var keys = Sql.array("text", calls, it -> it.instance().key());
            Sql.defer(
                    transaction,
                    DELETE,
                    keys,
                    Sql.array("text", calls, it -> it.instance().saga()),
                    keys,
                    Sql.array("text", calls, Call::attempt));
        }
    }

    /** Submits a command for each call whose process is gone. Call it at each heartbeat. */
    public synchronized void repeatOrphaned(Connection transaction, Function<Command, CompletableFuture<?>> engine)
            throws SQLException {
        var sagas = programs.withCalls();
        if (sagas.isEmpty()) {
            return;
        }
        Set<Call> orphaned = Set.copyOf(Sql.select(
                transaction,
                ORPHANED,
                row -> new Call(SagaRows.key(row), row.text("effect"), row.text("definition")),
                Sql.array("text", sagas, StepsProgram::name)));
        sightings.keySet().retainAll(orphaned);
        submitted.keySet().retainAll(orphaned);
        var outdated = new ArrayList<Call>();
        for (Call call : orphaned) {
            var result = submitted.get(call);
            if (result == null
                    ? sightings.merge(call, 1, Integer::sum) >= CONFIRMATIONS
                    : result.isCompletedExceptionally()) {
                submitted.put(
                        call,
                        engine.apply(new Command.SagaCommand(call.instance(), new StepsInput.Lost(call.attempt()))));
            } else if (result != null && result.isDone()) {
                // The attempt has ended without deleting its row, for example because its step was removed.
                outdated.add(call);
            }
        }
        delete(transaction, outdated);
    }
}
