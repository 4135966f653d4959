package dev.warren.internal.saga;

import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the calls of a service's sagas that have not ended. */
public record PendingCalls(Programs programs, Clock clock) {

    private static final int MOST_COUNTED = 10_000;

    /** Only the state shows whether one of these is calling. A short call has no row in {@code warren_saga_calls}. */
    private static final String CANDIDATES = """
        select saga, key from /*warren.*/warren_sagas
        where saga = ? and step is not null and (
            deadline <= ? or string_to_array(step, '+') && ?::text[] collate "C"
            or (status <> 'RUNNING' and string_to_array(step, '+') && ?::text[] collate "C"))""";

    private static final String WAITING = """
        select count(*) as calls from (
            select from /*warren.*/warren_saga_calls where saga = any(?) and not %s limit %s) as waiting""".formatted(RunningCalls.IS_RUNNING, MOST_COUNTED);

    public boolean arePossible() {
        return !programs.withCalls().isEmpty();
    }

    /**
     * Describes one call that is running, or waits for its turn or its retry. An expired deadline counts too, because a
     * call may follow it.
     */
    public Optional<String> findAny(Connection connection) throws SQLException {
        for (StepsProgram<?> program : programs.withCalls()) {
            for (SagaKey key : Sql.select(
                    connection,
                    CANDIDATES,
                    SagaRows::key,
                    program.name(),
                    clock.instant(),
                    steps(program, it -> it.isCall() || (it.flow().mayBeGivenUp() && compensatesByCall(it))),
                    steps(program, PendingCalls::compensatesByCall))) {
                var calling = SagaRows.fetch(connection, SagaRows.PLAIN, key, row -> SagaRows.read(programs, row))
                        .filter(it -> isCalling(program, it));
                if (calling.isPresent()) {
                    return calling.map(it -> "a call of saga %s in step %s".formatted(key.saga(), it.step()));
                }
            }
        }
        return Optional.empty();
    }

    /** Counts the calls that wait for a process or a retry, up to 10,000. */
    public long countWaiting(Connection connection) throws SQLException {
        var sagas = Sql.array("text", programs.withCalls(), StepsProgram::name);
        return Sql.select(connection, WAITING, row -> row.number("calls"), sagas)
                .getFirst();
    }

    private boolean isCalling(StepsProgram<?> program, StoredSaga saga) {
        if (saga.deadline() != null && !saga.deadline().isAfter(clock.instant())) {
            return true;
        }
        return saga.state() instanceof SagaState<?> state
                && state.steps().entrySet().stream().anyMatch(it -> {
                    StepState step = it.getValue();
                    // After the pivot, the retries of a parked instance never end.
                    boolean awaitsRetry = step.due() != null && saga.status() != SagaStatus.PARKED;
                    return step.status().isWaiting()
                            && (step.sent() || step.isQueued() || awaitsRetry)
                            && program.action(it.getKey(), step.round() > 0) instanceof Step.Call;
                });
    }

    private static boolean compensatesByCall(Step<?> step) {
        var compensation = step.compensation();
        return compensation != null && compensation.action() instanceof Step.Call;
    }

    private static Sql.Values steps(StepsProgram<?> program, Predicate<Step<?>> which) {
        return Sql.array("text", program.model().steps().stream().filter(which).toList(), Step::name);
    }
}
