package dev.warren.saga.store;

import dev.warren.messaging.States;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Map;

/** Keeps {@code warren_saga_calls} in line with the instances whose calls wait for a free place. */
final class QueuedCalls {

    private static final String DELETE = """
            delete from /*warren.*/warren_saga_calls
            where key = any(?) and (saga, key) in (select * from unnest(?::text[], ?::text[]))""";

    private static final String INSERT = """
            insert into /*warren.*/warren_saga_calls (saga, key, effect, definition, since)
            select saga, key, effect, definition, timestamptz 'epoch' + interval '1 millisecond' * since
            from unnest(?::text[], ?::text[], ?::text[], ?::text[], ?::bigint[]) as new (saga, key, effect, definition, since)
            on conflict do nothing""";

    private QueuedCalls() {}

    /** To be called after the instances are written. */
    static void save(Connection transaction, Collection<States.Change<StoredSaga>> changes) throws SQLException {
        var stale = new ArrayList<SagaKey>();
        var calls = new ArrayList<Map.Entry<String, StoredSaga>>();
        for (var change : changes) {
            StoredSaga saga = change.after();
            if (change.before() != null
                    && (saga.details().wasDequeued()
                            || !change.before().details().queuedFor().isEmpty())) {
                stale.add(saga.key());
            }
            saga.details().queuedFor().forEach(effect -> calls.add(Map.entry(effect, saga)));
        }
        if (!stale.isEmpty()) {
            var keys = Sql.array("text", stale, SagaKey::key);
            Sql.defer(transaction, DELETE, keys, Sql.array("text", stale, SagaKey::saga), keys);
        }
        if (!calls.isEmpty()) {
            Sql.defer(
                    transaction,
                    INSERT,
                    Sql.array("text", calls, it -> it.getValue().key().saga()),
                    Sql.array("text", calls, it -> it.getValue().key().key()),
                    Sql.array("text", calls, Map.Entry::getKey),
                    Sql.array(
                            "text",
                            calls,
                            it -> SagaRows.storedDefinition(
                                    it.getValue().details().progress(),
                                    it.getValue().details().stamp())),
                    Sql.array("int8", calls, it -> it.getValue().since().toEpochMilli()));
        }
    }
}
