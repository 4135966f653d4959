package dev.warren.internal.saga;

import dev.warren.messaging.States;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaState;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Keeps {@code warren_saga_calls} in line with the instances whose calls wait for a free place or a retry. */
final class QueuedCalls {

    /** The effect of a row that has the time of a retry. It is read only while deadlines cannot expire. */
    static final String RETRY = "(retry)";

    private record Call(String effect, StoredSaga saga, Instant since) {}

    private static final String DELETE = """
            delete from /*warren.*/warren_saga_calls
            where key = any(?) and (saga, key) in (select * from unnest(?::text[], ?::text[])) and not %s""".formatted(RunningCalls.IS_RUNNING);

    private static final String INSERT = """
            insert into /*warren.*/warren_saga_calls (saga, key, effect, definition, since)
            select saga, key, effect, definition, timestamptz 'epoch' + interval '1 millisecond' * since
            from unnest(?::text[], ?::text[], ?::text[], ?::text[], ?::bigint[]) as new (saga, key, effect, definition, since)
            on conflict do nothing""";

    private QueuedCalls() {}

    /** To be called after the instances are written. */
    static void save(Connection transaction, Programs programs, Collection<States.Change<StoredSaga>> changes)
            throws SQLException {
        var stale = new ArrayList<SagaKey>();
        var calls = new ArrayList<Call>();
        for (var change : changes) {
            StoredSaga saga = change.after();
            if (change.before() != null
                    && (saga.details().wasDequeued()
                            || nextRetry(programs, change.before()).isPresent()
                            || !change.before().details().queuedFor().isEmpty())) {
                stale.add(saga.key());
            }
            saga.details().queuedFor().forEach(effect -> calls.add(new Call(effect, saga, saga.since())));
            nextRetry(programs, saga).ifPresent(due -> calls.add(new Call(RETRY, saga, due)));
        }
        if (!stale.isEmpty()) {
            var keys = Sql.array("text", stale, SagaKey::key);
            Sql.defer(transaction, DELETE, keys, Sql.array("text", stale, SagaKey::saga), keys);
        }
        if (!calls.isEmpty()) {
            Sql.defer(
                    transaction,
                    INSERT,
                    Sql.array("text", calls, it -> it.saga().key().saga()),
                    Sql.array("text", calls, it -> it.saga().key().key()),
                    Sql.array("text", calls, Call::effect),
                    Sql.array(
                            "text",
                            calls,
                            it -> Objects.requireNonNull(
                                    it.saga().details().stamp().definition())),
                    Sql.array("int8", calls, it -> it.since().toEpochMilli()));
        }
    }

    private static Optional<Instant> nextRetry(Programs programs, StoredSaga saga) {
        var program = programs.steps(saga.key().saga());
        return program != null && saga.state() instanceof SagaState<?> state
                ? program.nextRetry(state).map(Map.Entry::getValue)
                : Optional.empty();
    }
}
