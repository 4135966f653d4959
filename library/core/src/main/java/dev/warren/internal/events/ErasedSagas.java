package dev.warren.internal.events;

import dev.warren.internal.support.Privacy;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** Marks the saga instances of erased persons for deletion. */
final class ErasedSagas {

    private static final String CANDIDATES =
            "select subject, saga, key, data from /*warren.*/warren_sagas where subject = any(?)";

    private static final int ROWS_AT_ONCE = 16;

    /** An active saga must still finish or compensate, so it is only marked, and expires when it ends. */
    private static final String EXPIRE = """
            with expired as (
                update /*warren.*/warren_sagas set erased = true, expires_at = case when step is null then ?::timestamptz end
                where key = any(?::uuid[]::text[])
                   or (subject = any(?) and (saga, key) in (select * from unnest(?::text[], ?::text[])))
                returning saga, key)
            update /*warren.*/warren_saga_audit set key = '', note = null where (saga, key) in (select * from expired)""";

    private static final String AUDITED = """
        select id, subject, saga, key from /*warren.*/warren_saga_audit where subject = any(?) and key <> ''""";

    private static final String CLEAR =
            "update /*warren.*/warren_saga_audit set key = '', note = null where id = any(?)";

    private record Instance(String saga, String key) {}

    private ErasedSagas() {}

    static void expire(Connection transaction, Privacy.Scope scope, Sql.Values persons, Instant now)
            throws SQLException {
        var instances =
                Sql.selectBytes(transaction, CANDIDATES, ROWS_AT_ONCE, row -> within(scope, row), persons).stream()
                        .flatMap(Optional::stream)
                        .toList();
        Sql.update(
                transaction,
                EXPIRE,
                now,
                persons,
                persons,
                Sql.array("text", instances, Instance::saga),
                Sql.array("text", instances, Instance::key));
        // The audit log outlives its instances.
        var entries = Sql.select(
                        transaction,
                        AUDITED,
                        row -> scope.includesAudit(row.id("subject"), row.text("saga"), row.text("key"))
                                ? Stream.of(row.number("id"))
                                : Stream.<Long>empty(),
                        persons)
                .stream()
                .flatMap(it -> it)
                .toList();
        if (!entries.isEmpty()) {
            Sql.update(transaction, CLEAR, Sql.array("int8", entries, it -> it));
        }
    }

    private static Optional<Instance> within(Privacy.Scope scope, Row row) throws SQLException {
        var instance = new Instance(row.text("saga"), row.text("key"));
        return scope.includesSaga(row.id("subject"), instance.saga(), instance.key(), row.text("data"))
                ? Optional.of(instance)
                : Optional.empty();
    }
}
