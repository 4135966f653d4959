package dev.warren.internal.publish;

import dev.warren.internal.amqp.MessageSize;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The SQL of the table {@code outbox}, and the states of its rows. {@code said_at} is the time at which a message is due.
 * Any instance may claim a row once {@code claimed_at} is older than the claim age.
 *
 * <ul>
 *   <li>A published event begins as {@link #FRESH}, and a retry or a delayed event as {@link #SCHEDULED}.
 *   <li>A sweep that takes the row makes it {@link #CLAIMED}.
 *   <li>If the broker refuses the message, the claim is moved ahead to its next attempt.
 *   <li>The broker's confirm deletes it.
 * </ul>
 *
 * A predicate with a parameter takes the current time, unless it states another.
 */
public final class OutboxTable {

    /** The instance that has stored it is sending it. */
    static final String FRESH = "claimed_at = said_at";

    /** Its claim expires exactly when it is due. */
    static final String SCHEDULED = "claimed_at < said_at";

    /** It may have been published before. */
    static final String CLAIMED = "claimed_at > said_at";

    /** It is {@link #FRESH} or {@link #CLAIMED}. */
    static final String UNSENT = "claimed_at >= said_at";

    /** A refused message is claimed up to a minute ahead, so a later claim means that the clock was set back. */
    static final String CLAIMED_IN_FUTURE = "claimed_at > ?::timestamptz + interval '70 seconds' and " + UNSENT;

    /** A delayed or recurring event that was not sent yet. Retries go through the service's own exchange. */
    private static final String DELAYED = SCHEDULED + " and exchange not like '%.own'";

    static final String DUE = "said_at <= ?";

    public static final String WAITING = "said_at > ?";

    /** A retry, or another copy of a consumed message. The parameter is the service's own exchange. */
    public static final String COPY = "exchange = ?";

    /** Its id is name-based (version 3). */
    public static final String RECURRING = "get_byte(uuid_send(id), 6) >> 4 = 3";

    /** The second column keeps the planner from preferring the index of all claims. */
    public static final String UNSENT_INDEX = "(claimed_at, said_at) where " + UNSENT;

    /** The id of a retry begins with the time of its creation, in milliseconds. */
    private static final String CREATED_SECONDS =
            "('x' || encode(uuid_send(id), 'hex'))::bit(48)::bigint / 1000::float8";

    private static final String TABLE = "/*warren.*/outbox";
    private static final String INSERT_INTO =
            "insert into " + TABLE + " (id, exchange, routing_key, properties, body, said_at, claimed_at) ";

    static final String INSERT_NEW = INSERT_INTO + "values (?, ?, ?, ?, ?, ?, ?)";

    /** An event that is published again while it still waits is the same row. */
    static final String INSERT_ONE = INSERT_NEW + " on conflict (id) do nothing";

    static final String INSERT_MANY = INSERT_INTO
            + "select *, ?, ? from unnest(?::uuid[], ?::text[], ?::text[], ?::bytea[], ?::bytea[]) on conflict (id) do nothing";

    static final String INSERT_IF =
            INSERT_INTO + "select ?::uuid, ?::text, ?::text, ?::bytea, ?::bytea, ?::timestamptz, ?::timestamptz where ";

    static final String DELETE = "delete from " + TABLE + " where id = any(?)";
    static final String CANCEL = "delete from " + TABLE + " where id = ? and " + WAITING + " returning id";
    static final String REMOVE =
            "delete from " + TABLE + " where id = ? returning id, exchange, routing_key, properties, body";

    /**
     * An array is evaluated once, whereas "in" may repeat its query for each row of a table that the planner takes for
     * empty. A body above the limit is not read, because it is never published.
     */
    static final String CLAIM = """
            with chosen as (
                select id, is_repeat from (
                    select id, is_repeat, size, sum(size) filter (where size > %1$s) over (order by claimed_at, id) as large
                    from (select id, claimed_at, %3$s as is_repeat,
                                 least(octet_length(body), %2$s) + octet_length(properties) as size
                          from /*warren.*/outbox where claimed_at >= ? and claimed_at < ?
                          order by claimed_at limit ? for update skip locked) as waiting
                ) as sized where size <= %1$s or large <= ?)
            update /*warren.*/outbox set claimed_at = ? where id = any (array(select id from chosen))
            returning id, exchange, routing_key, properties, said_at, octet_length(body) as size,
                case when octet_length(body) > %2$s then ''::bytea else body end as body,
                id = any (array(select id from chosen where is_repeat)) as is_repeat""".formatted(MessageSize.SMALL, MessageSize.LARGEST_BODY, CLAIMED);

    static final String CLAIM_FRESH = """
            update /*warren.*/outbox set claimed_at = now() where id = any(array(
                select id from /*warren.*/outbox where id = any(?) and %s for update skip locked))
            returning id""".formatted(FRESH);

    static final String COMMITTED =
            "select id, said_at > now() - ? * interval '1 ms' as is_fresh from " + TABLE + " where id = any(?)";

    static final String RENEW_CLAIMS = """
            update /*warren.*/outbox set claimed_at = ? where id = any (array(
                select id from /*warren.*/outbox where id = any(?) and claimed_at < ? for update skip locked))""";

    /** The jitter varies the message that probes a destination, so that one that is always refused blocks no other. */
    static final String POSTPONE = """
            update /*warren.*/outbox
            set claimed_at = greatest(?::timestamptz, said_at + interval '1 millisecond') + random() * interval '1 second'
            where id = any(?)""";

    static final String CORRECT_FUTURE_CLAIMS = """
            update /*warren.*/outbox set said_at = least(said_at, ?), claimed_at = ? where id = any (array(
                select id from /*warren.*/outbox where %s for update skip locked))""".formatted(CLAIMED_IN_FUTURE);

    /**
     * The first row, which may be due only within the claim age, and then the due rows. {@link #withoutDelayed} does not
     * apply to the first row, so that the sweep keeps polling while events are held.
     */
    static final String BACKLOG =
            """
            select count(*) filter (where is_counted) as messages, min(said_at) as oldest, min(claimed_at) as first_claim
            from ((select said_at, claimed_at, false as is_counted from /*warren.*/outbox as earliest
                   where claimed_at between ? and statement_timestamp() order by claimed_at limit 1)
                  union all
                  (select said_at, claimed_at, true from %s limit ?)) as backlog""".formatted(due("statement_timestamp()", "statement_timestamp() - ? * interval '1 ms'", "?"));

    /** Takes the latest claim, and the time at which the message was due. */
    static final String FIRST_DUE =
            "select claimed_at from " + TABLE + " where claimed_at <= ? and " + DUE + " order by claimed_at limit 1";

    /** Takes the values of {@link #dueAt}. */
    private static final String DUE_ROWS = due("?", "?", "'-infinity'");

    static final String COUNT_DUE = "select count(*) as messages from " + DUE_ROWS;

    /** The oldest retry and the oldest other message, by the service's own exchange and its dead-letter queue. */
    static final String OLDEST_DUE = """
            select distinct on (kind) kind, said_at as since, exchange, routing_key
            from (select case when %s and routing_key <> ? then 'RETRIES' else 'UNSENT' end as kind, *
                  from (select * from %s limit 10000) as sample) as kinds
            order by kind, said_at""".formatted(COPY, DUE_ROWS);

    /** Finds any due message if the first further parameter is true, and otherwise a due copy for some queues. */
    public static final String ANY_DUE =
            "select from " + DUE_ROWS + " where ? or (" + COPY + " and routing_key = any(?)) limit 1";

    public static final String ANY_COPY_SOON = "select from " + TABLE
            + " where claimed_at < now() + interval '2 minutes' and " + COPY + " order by claimed_at limit 1";

    /** Leaves out the delayed events that a gap holds. */
    public static final String COUNT_DUE_AND_COPIES = """
            select count(*) as messages from /*warren.*/outbox where (%s or %s) and not (%s and exists (
                select from /*warren.*/warren_markers where held_gap = gap_id and ignored_until > checked_at is not true))
            """.formatted(DUE, COPY, DELAYED);

    /** The claims of the retries that are due within a minute are a range of the index. */
    static final String RETRIES_BY_DELAY = """
            select case when delay < 1.5 then 1 when delay < 10.5 then 10 when delay < 60.5 then 60 else 0 end as seconds,
                   count(*) as messages
            from (select date_part('epoch', said_at) - %s as delay from /*warren.*/outbox
                  where claimed_at between ? and ? and %s and %s and routing_key = ?) as waiting
            group by 1""".formatted(CREATED_SECONDS, WAITING, COPY);

    static final String COUNT_COPIES =
            "select count(*) as messages from " + TABLE + " where " + COPY + " and routing_key = ?";

    /** Locks some of the copies for one queue that were created since a time, in seconds. */
    public static final String LOCK_COPIES = """
            select id, properties from /*warren.*/outbox
            where %s and routing_key = ? and %s >= ? limit ? for update skip locked""".formatted(COPY, CREATED_SECONDS);

    public static final String REDIRECT = "update " + TABLE + " set routing_key = ?, properties = ? where id = ?";

    public static final String PAGE_OF_COPIES =
            "select id, properties from " + TABLE + " where " + COPY + " and id > ? order by id limit 1000";

    public static final String LOCK_RECURRING = """
            select id, properties, said_at from /*warren.*/outbox
            where %s and %s
            order by said_at, id for update""".formatted(WAITING, RECURRING);

    public static final String DELETE_ONE = "delete from " + TABLE + " where id = ?";

    /** A constant of {@code ScheduledEvents.Kind}, by the current time and the service's own exchange. */
    private static final String KIND =
            "case when %s then 'UNSENT' when %s then 'RETRY' when %s then 'RECURRING' else 'DELAYED' end"
                    .formatted(DUE, COPY, RECURRING);

    public static final String PAGE_OF_KIND = """
            select id, properties, said_at, claimed_at from /*warren.*/outbox
            where %s = ? and claimed_at between ? and ? and (claimed_at, id) > (?, ?)
            order by claimed_at, id limit ?""".formatted(KIND);

    public static final String CANCEL_DELAYED = "delete from " + TABLE + " where id = ? and " + KIND + " = 'DELAYED'";

    public static final String RETRY_NOW =
            "update " + TABLE + " set id = ?, said_at = ?, claimed_at = ? where id = ? and " + KIND + " = 'RETRY'";

    private OutboxTable() {}

    /**
     * Selects the due rows, without reading a scheduled one that still waits. Those whose claim has expired come from the
     * index of all claims, and the others from {@link #UNSENT_INDEX}. The order lets both scans begin behind the entries
     * of deleted rows.
     */
    private static String due(String now, String expired, String lowestClaim) {
        return """
                ((select said_at, claimed_at, exchange, routing_key
                  from /*warren.*/outbox where claimed_at between %3$s and %2$s and said_at <= %1$s order by claimed_at)
                 union all
                 (select said_at, claimed_at, exchange, routing_key from /*warren.*/outbox
                  where claimed_at > %2$s and claimed_at < %1$s::timestamptz + interval '2 minutes' and said_at <= %1$s
                    and %4$s order by claimed_at, said_at)) as due""".formatted(now, expired, lowestClaim, UNSENT);
    }

    /** Hides the delayed events from a statement's scans of a range of claims. */
    static String withoutDelayed(String sql) {
        return sql.replace("outbox where claimed_at", "outbox where not (" + DELAYED + ") and claimed_at");
    }

    /** Returns the parameters with which a statement selects the messages that are due at a time. */
    public static List<Object> dueAt(Instant time, Instant now, Duration claimAge) {
        Instant expired = now.minus(claimAge);
        return List.of(expired, time, expired, now, time);
    }
}
