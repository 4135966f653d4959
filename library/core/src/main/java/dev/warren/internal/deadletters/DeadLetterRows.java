package dev.warren.internal.deadletters;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.events.Correlation;
import dev.warren.internal.events.ForeignSubjects;
import dev.warren.internal.jdbc.GaugeCount;
import dev.warren.internal.jdbc.Guests;
import dev.warren.internal.jdbc.OriginalNames;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Audit;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.DeadLetter.Status;
import dev.warren.messaging.deadletters.Filter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The table of dead letters. Stateless; the caller owns the transaction. */
public final class DeadLetterRows {

    /** A restore is stored as an edit with this note, because the table and the previous release allow no such action. */
    static final String RESTORE_NOTE = "Restored after it was discarded";

    /** The SQL expression for the {@link Audit.Action} of a row of the audit log. */
    public static final String ACTION_SQL =
            "case when action = 'EDITED' and note = '" + RESTORE_NOTE + "' then 'RESTORED' else action end";

    private static final UUID ABOVE_ALL = new UUID(-1, -1);

    private static final String REOPEN = """
            insert into /*warren.*/dead_letters (id, message_id, body_hash, type, reason, handler, attempts,
                                      first_failed_at, last_failed_at, status, version, properties, body)
            values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            on conflict (message_id, body_hash) do update
            set reason = excluded.reason, handler = excluded.handler, properties = excluded.properties,
                attempts = greatest(dead_letters.attempts, excluded.attempts),
                last_failed_at = excluded.last_failed_at, status = 'PARKED', version = dead_letters.version + 1""";

    /** A copy that arrives twice changes nothing; a failure after a redrive, or after anything else, opens the row again. */
    private static final String STORE = REOPEN + " where excluded.last_failed_at > dead_letters.last_failed_at";

    /** Leaves out the rows of other services in shared tables. A redrive would send them to this service's queue. */
    static final String IS_OWN = "split_part(handler, '/', 1) <> all(array(select " + OriginalNames.SQL
            + " from /*warren.*/warren_services where warren_services.name <> ?)) and ";

    /** Selects only as much of the body as the caller asks for. */
    private static final String SELECT = """
            select id, message_id, type, reason, handler, attempts, first_failed_at, last_failed_at, status, version, properties,
                   substring(body, 1, %s) as shown, octet_length(body) as size
            from /*warren.*/dead_letters where\s""" + IS_OWN;

    private static final String ORIGINAL = """
            select id, original_message_id as message_id, original_type as type, reason, handler, attempts, first_failed_at,
                   last_failed_at, status, version, original_properties as properties,
                   substring(original_body, 1, ?) as shown, octet_length(original_body) as size
            from /*warren.*/dead_letters where %s id = ? and original_body is not null""".formatted(IS_OWN);

    private static final String KEEP_ORIGINAL = """
            update /*warren.*/dead_letters
            set original_message_id = message_id, original_type = type, original_properties = properties, original_body = body
            where id = ? and original_body is null""";

    /** Their properties may have 128 KiB each. */
    private static final int ROWS_AT_ONCE = 16;

    /** Ids that are no UUID never get there. */
    private static final String IS_IN_INBOX = """
            exists (
                select from /*warren.*/inbox where inbox.message_id = case
                    when starts_with(handler, ?) then %s
                    when dead_letters.message_id ~ '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$'
                    then dead_letters.message_id::uuid end)""".formatted(Recipient.INBOX_ID_SQL);

    /** Of two dead letters with one message id, only the first that is redriven would reach the handler. */
    private static final String IS_DUPLICATE = """
            select from /*warren.*/dead_letters where id = ? and (%s or (length(message_id) = 36 and exists (
                select from /*warren.*/dead_letters as other
                where other.message_id = dead_letters.message_id and other.handler = dead_letters.handler
                  and other.status = 'REDRIVEN')))""".formatted(IS_IN_INBOX);

    /** What was sent back and is in the inbox was handled. So was an unpublished event that has left the outbox. */
    private static final String SETTLE = """
            update /*warren.*/dead_letters set status = 'HANDLED', version = version + 1
            where %s status = 'REDRIVEN' and case when handler = ?
                then not exists (select from /*warren.*/outbox where outbox.id = dead_letters.id) else %s end""".formatted(IS_OWN, IS_IN_INBOX);

    private static final String DISCARD = """
            with discarded as (
                update /*warren.*/dead_letters
                set status = 'DISCARDED', version = version + 1, indexed_version = indexed_version + 1
                where id = any(?) and status = 'PARKED' returning id, message_id, handler),
            audited as (
                insert into /*warren.*/dead_letter_audit (dead_letter_id, message_id, action, by_whom, note, at)
                select id, message_id, 'DISCARDED', ?, ?, ? from discarded)
            select handler, message_id from discarded""";

    private final Participant participant;
    private final UnpublishedEvents unpublished;

    public DeadLetterRows(Participant participant) {
        this.participant = participant;
        this.unpublished = new UnpublishedEvents(participant);
    }

    /** @param mayBeRepeat whether the same failure can arrive twice, as it can from the dead-letter queue */
    void store(Connection transaction, DeadLetter letter, boolean mayBeRepeat) throws SQLException {
        Sql.update(
                transaction,
                mayBeRepeat ? STORE : REOPEN,
                letter.id(),
                letter.messageId(),
                hash(letter, letter.body()),
                letter.type(),
                letter.reason(),
                letter.handler(),
                letter.attempts(),
                letter.firstFailedAt(),
                letter.lastFailedAt(),
                letter.status(),
                letter.version(),
                WireProperties.write(letter.properties()),
                letter.body());
    }

    /** Gives an unpublished event that an older release has stored the label by which {@link #settle} finds it. */
    void labelUnpublished(Connection transaction, DeadLetter letter) throws SQLException {
        Sql.update(
                transaction,
                "update /*warren.*/dead_letters set handler = ?, body_hash = ? where id = ? and handler = ?",
                unpublished.label(),
                Recipient.of(participant, unpublished.label()).bodyHash(letter.body()),
                letter.id(),
                participant.name());
    }

    void settle(Connection transaction) throws SQLException {
        Sql.update(transaction, SETTLE, participant.name(), unpublished.label(), hashedLabels());
    }

    /**
     * Parks the redriven dead letters again that may have been lost: those of one handler unless that is null, and of
     * some types unless they are empty. An unpublished event that is not settled is still in the outbox.
     */
    public void parkRedriven(Connection transaction, @Nullable String handler, Set<String> types) throws SQLException {
        settle(transaction);
        String park = "update /*warren.*/dead_letters set status = 'PARKED', version = version + 1 where " + IS_OWN
                + "status = 'REDRIVEN' and handler <> ? and handler = coalesce(?::text, handler) and (? or type = any(?))";
        Sql.update(
                transaction,
                park,
                participant.name(),
                unpublished.label(),
                handler,
                types.isEmpty(),
                new Sql.Values("text", types.toArray()));
    }

    Optional<DeadLetter> find(Connection connection, UUID id, int shown) throws SQLException {
        return select(connection, shown, "id = ?", DeadLetterRows::whole, id).stream()
                .findFirst();
    }

    /** Returns whether the inbox would drop a dead letter's message instead of passing it to the handler. */
    boolean isDuplicate(Connection connection, UUID id) throws SQLException {
        return !Sql.select(connection, IS_DUPLICATE, row -> true, id, hashedLabels())
                .isEmpty();
    }

    Optional<DeadLetter> original(Connection connection, UUID id, int shown) throws SQLException {
        return Sql.selectBytes(connection, ORIGINAL, 0, DeadLetterRows::whole, shown, participant.name(), id).stream()
                .findFirst();
    }

    /** Returns how the labels begin whose inbox ids are derived from the message ids. */
    private String hashedLabels() {
        return Guests.include(participant) ? OriginalNames.of(participant) : Recipient.labelPrefix(participant);
    }

    /** Reads a dead letter with its whole body, and locks it until the transaction ends. */
    Optional<DeadLetter> lock(Connection transaction, UUID id) throws SQLException {
        return select(transaction, Integer.MAX_VALUE, "id = ? for update", DeadLetterRows::whole, id).stream()
                .findFirst();
    }

    /** Without their messages, however large those are: their correlation ids are all that is kept of them. */
    List<DeadLetter> list(Connection transaction, Filter filter, Optional<UUID> below, int limit) throws SQLException {
        var values = matching(filter);
        values.add(below.orElse(ABOVE_ALL));
        values.add(limit);
        String page = condition(filter) + " and id < ? order by id desc limit ?";
        return select(transaction, 0, page, DeadLetterRows::listed, values.toArray());
    }

    private List<DeadLetter> select(
            Connection connection, int shown, String condition, Sql.Reader<DeadLetter> reader, Object... values)
            throws SQLException {
        return Sql.selectBytes(connection, SELECT.formatted(shown) + condition, ROWS_AT_ONCE, reader, own(values));
    }

    /** Returns the values for {@link #IS_OWN} and the condition after it. */
    private Object[] own(Object... values) {
        return Stream.concat(Stream.of(participant.name()), Stream.of(values)).toArray();
    }

    List<UUID> ids(Connection connection, Filter filter) throws SQLException {
        String select = "select id from /*warren.*/dead_letters where " + IS_OWN + condition(filter) + " order by id";
        return Sql.select(
                connection, select, row -> row.id("id"), own(matching(filter).toArray()));
    }

    /** Counts up to {@link GaugeCount#MOST}. Only a plain index scan is sure to stop there. */
    long count(Connection connection, Status status) throws SQLException {
        Sql.select(
                connection,
                "select set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true), set_config('jit', 'off', true)",
                row -> true);
        String count =
                "select count(*) from (select from /*warren.*/dead_letters where %s status = ? limit %s) as found"
                        .formatted(IS_OWN, GaugeCount.MOST);
        return Sql.select(connection, count, row -> row.number("count"), own(status))
                .getFirst();
    }

    Map<UUID, Status> statuses(Connection connection, List<UUID> ids) throws SQLException {
        return Sql.select(
                        connection,
                        "select id, status from /*warren.*/dead_letters where id = any(?)",
                        row -> Map.entry(row.id("id"), row.constant(Status.class, "status")),
                        Sql.ids(ids))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    void set(Connection transaction, UUID id, Status status) throws SQLException {
        Sql.update(
                transaction,
                "update /*warren.*/dead_letters set status = ?, version = version + 1 where id = ?",
                status,
                id);
    }

    /** Discards and audits those that are parked, and returns their message ids by handler. */
    Map<String, List<String>> discard(Connection transaction, List<UUID> ids, Audit.Entry entry) throws SQLException {
        return Sql.select(
                        transaction,
                        DISCARD,
                        row -> Map.entry(row.text("handler"), row.text("message_id")),
                        Sql.ids(ids),
                        entry.actor(),
                        entry.note(),
                        entry.at())
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, TreeMap::new, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    /** Keeps the first version of the message. Returns false if another row is the same message. */
    boolean replace(
            Connection transaction,
            DeadLetter letter,
            String messageId,
            @Nullable String type,
            BasicProperties properties,
            byte[] body)
            throws SQLException {
        Sql.update(transaction, KEEP_ORIGINAL, letter.id());
        byte[] hash = hash(letter, body);
        int replaced = Sql.update(
                transaction,
                """
                update /*warren.*/dead_letters
                set message_id = ?, type = ?, properties = ?, body = ?, body_hash = ?, version = version + 1
                where id = ? and not exists (
                    select from /*warren.*/dead_letters other where other.message_id = ? and other.body_hash = ? and other.id <> ?)""",
                messageId,
                type,
                WireProperties.write(ForeignSubjects.identified(properties, body)),
                body,
                hash,
                letter.id(),
                messageId,
                hash,
                letter.id());
        return replaced == 1;
    }

    void audit(Connection transaction, DeadLetter letter, Audit.Entry entry) throws SQLException {
        Sql.update(
                transaction,
                """
                insert into /*warren.*/dead_letter_audit (dead_letter_id, message_id, action, by_whom, note, at)
                values (?, ?, ?, ?, ?, ?)""",
                letter.id(),
                letter.messageId(),
                entry.action(),
                entry.byWhom(),
                entry.note(),
                entry.at());
    }

    static List<Audit.Entry> auditLog(DataSource database, UUID letter) throws SQLException {
        return Sql.select(
                database,
                "select %s as action, by_whom, note, at from /*warren.*/dead_letter_audit where dead_letter_id = ? order by id"
                        .formatted(ACTION_SQL),
                row -> new Audit.Entry(
                        row.constant(Audit.Action.class, "action"),
                        row.text("by_whom"),
                        row.text("note"),
                        row.time("at")),
                letter);
    }

    private byte[] hash(DeadLetter letter, byte[] body) {
        return Recipient.of(participant, letter.handler()).bodyHash(body);
    }

    /** Has only the parts that the filter sets, because a cached plan could use no index for an optional part. */
    private static String condition(Filter filter) {
        return "true"
                + (filter.status().isPresent() ? " and status = ?" : "")
                + (filter.type().isPresent() ? " and type = ?" : "")
                + (filter.reason().isPresent() ? " and position(lower(?) in lower(reason)) > 0" : "");
    }

    /** Returns the values for {@link #condition}. */
    private static List<Object> matching(Filter filter) {
        var values = new ArrayList<>();
        filter.status().ifPresent(values::add);
        filter.type().ifPresent(values::add);
        filter.reason().ifPresent(values::add);
        return values;
    }

    private static DeadLetter whole(Row row) throws SQLException {
        var properties = WireProperties.read(row.bytes("properties"));
        // Earlier releases have stored this header on whole, unpublished events too.
        boolean isGuarded = MessageSize.wholeBody(properties).equals(Optional.of(row.number("size")));
        return letter(
                row, isGuarded ? UnpublishedEvents.without(properties, List.of(MessageSize.WHOLE_BODY)) : properties);
    }

    private static DeadLetter listed(Row row) throws SQLException {
        String correlation = Correlation.shown(WireProperties.read(row.bytes("properties")));
        return letter(
                row, new BasicProperties.Builder().correlationId(correlation).build());
    }

    private static DeadLetter letter(Row row, BasicProperties properties) throws SQLException {
        return new DeadLetter(
                row.id("id"),
                row.text("message_id"),
                row.text("type"),
                row.text("reason"),
                row.text("handler"),
                row.number("attempts"),
                row.time("first_failed_at"),
                row.time("last_failed_at"),
                row.constant(Status.class, "status"),
                (int) row.number("version"),
                properties,
                row.bytes("shown"),
                row.number("size"));
    }
}
