package dev.warren.messaging.recovery;

import dev.warren.messaging.database.Sql;
import dev.warren.messaging.recovery.Gap.Cause;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The statements for one service's row in {@code warren_markers}. The caller owns the transaction. */
record MarkerTable(String service) {

    /** Covers deliveries that are not acknowledged, which the broker takes back after 30 minutes, and clocks. */
    static final Duration MARGIN = Duration.ofHours(1);

    /** A restore or a fail-over needs another server process, or writes the inbox to another file. */
    private static final String SERVER = """
            concat_ws(' ', extract(epoch from pg_postmaster_start_time()), current_database(),
                      pg_relation_filenode(/*warren.*/'inbox'::regclass))""";

    private static final String COLUMNS = """
            written, confirmed, server <> %s as has_moved, ignored_until > checked_at as is_dismissed, complete_until,
            ignored_until, gap_id, gap_cause, gap_noticed_at, gap_undone, gap_broker, gap_queues, gap_approved_by,
            gap_offset""".formatted(SERVER);

    private static final String SELECT = "select " + COLUMNS + " from /*warren.*/warren_markers where service = ?";
    private static final String UPDATE = "update /*warren.*/warren_markers set ";
    private static final String OF_GAP = " where service = ? and gap_id = ?";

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
            written = (?::uuid || written)[1:32], confirmed = ?::uuid, server = %s,
            gap_id = case when ignored_until > checked_at then null else gap_id end,
            complete_until = case when ? and gap_id is null then now() - ? * interval '1 second' else complete_until end,
            checked_at = greatest(now(), ignored_until)
            where service = ?""".formatted(SERVER);

    private static final String OPEN = UPDATE + """
            gap_id = gen_random_uuid(), gap_cause = ?::text, gap_undone = ?, gap_broker = ?::uuid, gap_noticed_at = now(),
            gap_queues = ?::text[], gap_approved_by = null, gap_offset = -1,
            complete_until = least(complete_until, ?::timestamptz)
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

    /** @param isComplete whether the service's queues are empty and no gap is being opened */
    void advance(Connection transaction, UUID next, @Nullable UUID onBroker, boolean isComplete) throws SQLException {
        Sql.update(transaction, ADVANCE, next, onBroker, isComplete, MARGIN.toSeconds(), service);
    }

    void confirmMarker(Connection transaction, UUID onBroker) throws SQLException {
        Sql.update(transaction, UPDATE + "confirmed = ? where service = ?", onBroker, service);
    }

    /**
     * Opens a gap, or widens the one that the locked row has. An earlier approval does not cover the new part.
     *
     * @param broker the one whose marker has led to the finding, or null
     * @param lost the queues that were found to be replaced
     */
    void open(
            Connection transaction,
            MarkerRow row,
            MarkerRow.Finding finding,
            Instant since,
            @Nullable UUID broker,
            Set<String> lost)
            throws SQLException {
        var open = row.gap();
        Cause cause = Stream.concat(
                        Stream.ofNullable(finding.cause()), Stream.ofNullable(open == null ? null : open.cause()))
                .max(Comparator.naturalOrder())
                .orElse(null);
        boolean isUndone = finding.isUndone() || (open != null && open.isUndone());
        UUID newBroker = open == null ? null : open.broker();
        if (finding.cause() == Cause.NEW_BROKER || (newBroker != null && finding.cause() == Cause.RESTORED)) {
            newBroker = broker;
        }
        var queues = new HashSet<String>();
        if (finding.cause() == Cause.QUEUE_REPLACED
                && !isUndone
                && (open == null || !open.queues().isEmpty())) {
            queues.addAll(lost);
            queues.addAll(open == null ? Set.of() : open.queues());
        }
        Sql.update(transaction, OPEN, cause, isUndone, newBroker, Sql.array("text", queues, it -> it), since, service);
    }

    void setNoticedAt(Connection transaction, Instant time) throws SQLException {
        Sql.update(transaction, UPDATE + "gap_noticed_at = ? where service = ?", time, service);
    }

    boolean confirmGap(Connection transaction, UUID gap) throws SQLException {
        return change(transaction, "gap_cause = ?", gap, Cause.RESTORED);
    }

    boolean approve(Connection transaction, UUID gap, @Nullable String actor) throws SQLException {
        return change(transaction, "gap_approved_by = ?::text", gap, actor);
    }

    boolean delivered(Connection transaction, UUID gap, long offset) throws SQLException {
        return change(transaction, "gap_offset = ?", gap, offset);
    }

    boolean close(Connection transaction, UUID gap) throws SQLException {
        return Sql.update(transaction, UPDATE + "gap_id = null" + OF_GAP, service, gap) == 1;
    }

    boolean dismiss(Connection transaction, UUID gap) throws SQLException {
        String set = """
                gap_id = null, ignored_until = greatest(ignored_until, gap_noticed_at),
                checked_at = greatest(checked_at, gap_noticed_at)""";
        return Sql.update(transaction, UPDATE + set + OF_GAP, service, gap) == 1;
    }

    private boolean change(Connection transaction, String set, UUID gap, @Nullable Object value) throws SQLException {
        return Sql.update(transaction, UPDATE + set + OF_GAP, value, service, gap) == 1;
    }

    void audit(Connection transaction, String action, UUID gap, String actor) throws SQLException {
        String insert = """
                insert into /*warren.*/warren_console_audit (at, id, action, target, actor)
                values (now(), gen_random_uuid(), ?, ?, ?)""";
        Sql.update(transaction, insert, action, "gap " + gap, actor);
    }
}
