package dev.warren.internal.recovery;

import dev.warren.internal.recovery.OpenGap.Hold;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The statements for one service's row in {@code warren_markers}. The caller owns the transaction. */
record MarkerTable(String service) {

    /** Covers deliveries that are not acknowledged, which the broker takes back after 30 minutes, and clocks. */
    static final Duration MARGIN = Duration.ofHours(1);

    /** A restore or a fail-over needs another server process, or writes the inbox to another file. */
    private static final String SERVER = """
            concat_ws(' ', extract(epoch from pg_postmaster_start_time()), current_database(),
                      pg_relation_filenode(/*warren.*/'inbox'::regclass))""";

    static final String IS_DISPOSABLE = "current_setting('warren.disposable', true) = 'on'";

    /** Tools and the deployment check also read the tables of earlier releases, which lack the last columns. */
    private static final String COLUMNS = """
            written, confirmed, server <> %s as has_moved, ignored_until > checked_at as is_dismissed, complete_until,
            ignored_until, gap_id, gap_cause, gap_noticed_at, gap_undone, gap_broker, gap_queues, gap_approved_by,
            gap_offset, %s as is_disposable,
            array(select jsonb_array_elements_text(to_jsonb(it) -> 'brokers')::uuid) as brokers,
            (to_jsonb(it) ->> 'foreign_marker')::uuid as foreign_marker,
            case when (to_jsonb(it) ->> 'held_gap')::uuid = gap_id is not true then 'NONE'
                 when to_jsonb(it) ->> 'holds_queues' = 'true' then 'ALL' else 'DELAYED_EVENTS' end as hold""".formatted(SERVER, IS_DISPOSABLE);

    private static final String SELECT =
            "select " + COLUMNS + " from /*warren.*/warren_markers as it where service = ?";
    private static final String UPDATE = "update /*warren.*/warren_markers set ";

    /** Neither the instance that has the row nor one that waits for it may hold a connection for long. */
    private static final String TIMEOUTS = """
            select set_config('lock_timeout', '5s', true),
                   set_config('idle_in_transaction_session_timeout', '30s', true)""";

    /**
     * New tables and every backup have the row in {@code publishing}. Without it, all tables were emptied on purpose, as
     * between tests, so the earlier events are dismissed.
     */
    private static final String CREATE = """
            with emptied as (
                insert into /*warren.*/publishing (last_at) select now()
                where not exists (select from /*warren.*/publishing) on conflict do nothing returning last_at)
            insert into /*warren.*/warren_markers (service, complete_until, checked_at, ignored_until)
            values (?, now() - ? * interval '1 second', now() - interval '1 millisecond', (table emptied))
            on conflict do nothing""";

    private static final String ADVANCE = UPDATE + """
            written = (?::uuid || written)[1:32], confirmed = ?::uuid, server = %s, gap_id = ?::uuid,
            checked_at = greatest(now(), ignored_until), complete_until = ?, foreign_marker = null,
            brokers = (?::uuid || array_remove(brokers, ?::uuid))[1:32]
            where service = ?""".formatted(SERVER);

    private static final String WAIT = UPDATE + """
            foreign_marker = ?, gap_id = ?::uuid, checked_at = greatest(checked_at, ignored_until), complete_until = ?
            where service = ?""";

    private static final String WRITE = UPDATE + """
            gap_id = ?, gap_cause = ?::text, gap_noticed_at = ?, gap_undone = ?, gap_broker = ?::uuid,
            gap_queues = ?::text[], gap_approved_by = ?::text, gap_offset = ?
            where service = ?""";

    Optional<MarkerRow> find(Connection connection) throws SQLException {
        return Sql.select(connection, SELECT, MarkerRow::of, service).stream().findFirst();
    }

    /** Creates the row if there is none. */
    MarkerRow lock(Connection transaction) throws SQLException {
        Sql.select(transaction, TIMEOUTS, row -> true);
        var rows = Sql.select(transaction, SELECT + " for update", MarkerRow::of, service);
        if (rows.isEmpty()) {
            Sql.update(transaction, CREATE, service, MARGIN.toSeconds());
            rows = Sql.select(transaction, SELECT + " for update", MarkerRow::of, service);
        }
        return rows.getFirst();
    }

    /** Also removes a gap that {@code ignored_until} has dismissed. */
    void advance(Connection transaction, MarkerRow row, Marker next, @Nullable UUID onBroker, Instant completeUntil)
            throws SQLException {
        UUID gap = row.gap() == null ? null : row.gap().id();
        UUID broker = next.broker();
        Sql.update(transaction, ADVANCE, next.id(), onBroker, gap, completeUntil, broker, broker, service);
    }

    /** Like {@link #advance}, for an instance that leaves the broker's marker as it is. */
    void noteForeign(Connection transaction, MarkerRow row, Marker found, Instant completeUntil) throws SQLException {
        UUID gap = row.gap() == null ? null : row.gap().id();
        Sql.update(transaction, WAIT, found.id(), gap, completeUntil, service);
    }

    void set(Connection transaction, String assignments, @Nullable Object value) throws SQLException {
        Sql.update(transaction, UPDATE + assignments + " where service = ?", value, service);
    }

    /** Locks the row, and returns its gap unless that is closed or has grown. */
    @Nullable
    OpenGap lock(Connection transaction, UUID id) throws SQLException {
        OpenGap gap = lock(transaction).gap();
        return gap != null && gap.id().equals(id) ? gap : null;
    }

    /** Stores and returns the state that follows that of the locked row. */
    @Nullable
    OpenGap apply(Connection transaction, @Nullable OpenGap before, GapRules.Input input) throws SQLException {
        OpenGap gap = GapRules.next(before, input);
        if (gap == null) {
            set(transaction, "gap_id = ?::uuid", null);
        } else if (!gap.equals(before)) {
            var queues = Sql.array("text", gap.queues(), it -> it);
            Sql.update(
                    transaction,
                    WRITE,
                    gap.id(),
                    gap.cause(),
                    gap.noticedAt(),
                    gap.isUndone(),
                    gap.broker(),
                    queues,
                    gap.approvedBy(),
                    gap.offset(),
                    service);
            if (gap.hold() != Hold.NONE) {
                set(transaction, "held_gap = gap_id, holds_queues = ?", gap.hold() == Hold.ALL);
            } else if (before != null && before.hold() != Hold.NONE) {
                set(transaction, "held_gap = ?::uuid", null);
            }
        }
        return gap;
    }

    /** Delivered events are not given up, because the next loss can remove them from their queue again. */
    void dismiss(Connection transaction, OpenGap gap) throws SQLException {
        String assignments = """
                gap_id = null, ignored_until = greatest(ignored_until, ?::timestamptz),
                checked_at = greatest(checked_at, gap_noticed_at)""";
        set(transaction, assignments, gap.state() == OpenGap.State.DELIVERED ? null : gap.noticedAt());
    }

    void audit(Connection transaction, String action, String target, String actor) throws SQLException {
        String insert = """
                insert into /*warren.*/warren_console_audit (at, id, action, target, actor)
                values (now(), gen_random_uuid(), ?, ?, ?)""";
        Sql.update(transaction, insert, action, target, actor);
    }
}
