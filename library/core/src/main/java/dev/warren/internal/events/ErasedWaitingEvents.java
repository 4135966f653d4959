package dev.warren.internal.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.internal.support.Privacy;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the delayed and held events of an erased person. Stateless; the caller owns the transaction. */
record ErasedWaitingEvents(Erasures erasures, String tenant) {

    private static final Logger log = LoggerFactory.getLogger(ErasedWaitingEvents.class);

    private static final int ROWS_AT_ONCE = 16;

    private static final String HAS_ID = """
            position(? in body) > 0 or position(? in body) > 0 or position(? in properties) > 0""";

    /**
     * Leaves out retries, recurring events, and what this transaction has published. The age of a row is not enough for
     * that, because the search index updates rows, so the time in its id must be recent too. A plain JSON message has no
     * subject, so only its class can tell.
     */
    private static final String DELAYED = """
            select id::text, properties, body from /*warren.*/outbox
            where claimed_at < said_at and exchange not like '%%.own' and get_byte(uuid_send(id), 6) >> 4 = 7
              and not (age(xmin) <= 0 and ('x' || encode(uuid_send(id), 'hex'))::bit(48)::bigint / 1000::float8
                                          > date_part('epoch', now()) - 1)
              and (%s or (? and position('cloudEvents:subject' in properties) = 0))""".formatted(HAS_ID);

    private static final String HELD =
            "select message_id as id, properties, body from /*warren.*/held_events where %s or ?".formatted(HAS_ID);

    private static final String DELETE_DELAYED =
            "delete from /*warren.*/outbox where id = ?::uuid and claimed_at < said_at";

    /**
     * The id of a held event is its inbox id. Events before it may be unfinished, so the row has no time yet: the next
     * event is held until the sweep has found out what it must wait for.
     */
    private static final String SKIP_HELD = """
            with erased as (delete from /*warren.*/held_events where message_id = ? returning message_id)
            insert into /*warren.*/inbox select message_id::uuid, 'infinity' from erased on conflict do nothing""";

    private record Found(String row, String messageId) {}

    void erase(Connection transaction, UUID person, Instant publishedAt, Instant now) throws SQLException {
        for (Found delayed : find(transaction, DELAYED, person, publishedAt)) {
            if (Sql.update(transaction, DELETE_DELAYED, delayed.row()) > 0) {
                erasures.audit(transaction, delayed.messageId(), now);
            }
        }
        for (Found held : find(transaction, HELD, person, publishedAt)) {
            // An ordered event has a UUID of version 7, which begins with the time of its publication.
            boolean isEarlier =
                    UUID.fromString(held.messageId()).getMostSignificantBits() >>> 16 < publishedAt.toEpochMilli();
            if (isEarlier && Sql.update(transaction, SKIP_HELD, held.row()) > 0) {
                erasures.audit(transaction, held.messageId(), now);
            }
        }
    }

    private List<Found> find(Connection transaction, String query, UUID person, Instant publishedAt)
            throws SQLException {
        byte[] lower = person.toString().getBytes(UTF_8);
        byte[] upper = person.toString().toUpperCase(Locale.ROOT).getBytes(UTF_8);
        Sql.Reader<Optional<Found>> reader = row -> ofPerson(row, person, publishedAt);
        return Sql.selectBytes(
                        transaction, query, ROWS_AT_ONCE, reader, lower, upper, lower, Subjects.isDerived(person))
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Found> ofPerson(Row row, UUID person, Instant publishedAt) throws SQLException {
        byte[] stored = row.bytes("properties");
        var message = StoredMessage.of(stored, row.bytes("body"));
        String type = String.valueOf(message.properties().getType());
        Privacy privacy = erasures.privacy();
        if (privacy.isImpersonal(type)
                || privacy.endsWith(type)
                || erasures.isForSaga(type, message)
                || !erasures.finds(person, publishedAt, type, stored, message.body())) {
            return Optional.empty();
        }
        String messageId = message.properties().getMessageId();
        String owner = ErasedTenants.of(message.properties());
        if (ErasedTenants.isLimited(person, tenant) && !owner.isEmpty() && !owner.equals(tenant)) {
            log.warn(
                    "The waiting event {} {} is kept, because a person with its id was erased in another tenant."
                            + " If it is the same person, publish the erasing event again without the header tenant",
                    type,
                    messageId);
            return Optional.empty();
        }
        return Optional.of(new Found(row.text("id"), messageId));
    }
}
