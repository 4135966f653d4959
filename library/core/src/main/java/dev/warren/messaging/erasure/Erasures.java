package dev.warren.messaging.erasure;

import static org.apiguardian.api.API.Status.INTERNAL;

import com.fasterxml.uuid.Generators;
import dev.warren.messaging.Privacy;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.encoding.Encodings;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Erases persons. Their dead letters are deleted and later ones are not stored; an audit row remains for each. A message
 * that cannot be read may have lost its subject, so the person's id counts anywhere in it, within the
 * {@link Privacy.Scope}. Stateless; the caller owns the transaction.
 */
@API(status = INTERNAL)
public record Erasures(Privacy privacy) {

    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** Kept for good: a message that comes back months later must find it. */
    private static final String REMEMBER = """
            insert into /*warren.*/erased_subjects (subject, erased_at) select *, ? from unnest(?::uuid[]) as ids order by 1
            on conflict do nothing""";

    private static final int ROWS_AT_ONCE = 16;

    /** The scope reads a message only for an id that was derived from a text (UUID version 3). */
    private static final String LETTERS = """
            select id, subject, type, handler, message_id, properties,
                case when get_byte(uuid_send(subject), 6) >> 4 = 3 then body else '' end as body
            from /*warren.*/dead_letters, unnest(?::uuid[]) as erased (subject)
            where coalesce(type, '') <> all(?::text[])
            and exists (
                select from (values (subject::text), (upper(subject::text collate "C"))) as written (id)
                where position(convert_to(written.id, 'UTF8') in body) > 0
                   or position(convert_to(written.id, 'UTF8') in properties) > 0)""";

    /** An operator's notes about a dead letter may be personal as well. */
    private static final String FORGET = """
            with forgotten as (delete from /*warren.*/dead_letters where id = any(?) returning id, message_id),
            silenced as (
                update /*warren.*/dead_letter_audit set note = null
                where note is not null and dead_letter_id in (select id from forgotten))
            insert into /*warren.*/dead_letter_audit (dead_letter_id, message_id, action, by_whom, at)
            select id, message_id, 'ERASED', ?, ? from forgotten""";

    private static final String ERASED = "select subject from /*warren.*/erased_subjects where subject = any(?)";

    private static final String NOT_KEPT = """
            insert into /*warren.*/dead_letter_audit (dead_letter_id, message_id, action, by_whom, at)
            values (?, ?, 'ERASED', ?, ?)""";

    private record Letter(UUID id, String handler, String messageId, boolean isOrdered) {}

    /** From now on nothing that may hold personal data of the subjects is kept. */
    public void erase(Connection transaction, Collection<UUID> subjects, Instant now) throws SQLException {
        if (subjects.isEmpty()) {
            return;
        }
        var ids = Sql.ids(subjects);
        var impersonal = new Sql.Values("text", privacy.impersonal().toArray());
        Sql.update(transaction, REMEMBER, now, ids);
        List<Letter> letters =
                Sql.selectBytes(transaction, LETTERS, ROWS_AT_ONCE, this::letter, ids, impersonal).stream()
                        .flatMap(Optional::stream)
                        .toList();
        if (!letters.isEmpty()) {
            Sql.update(
                    transaction,
                    FORGET,
                    Sql.array("uuid", letters, Letter::id),
                    privacy.erasedBy().orElseThrow(),
                    now);
        }
        for (Letter letter : letters) {
            if (letter.isOrdered()) {
                ErasedEvents.finish(transaction, letter.handler(), letter.messageId(), now);
            }
        }
        ErasedSagas.expire(transaction, privacy.scope(), ids, now);
    }

    private Optional<Letter> letter(Row row) throws SQLException {
        byte[] properties = row.bytes("properties");
        return privacy.scope().includesMessage(row.id("subject"), row.text("type"), properties, row.bytes("body"))
                ? Optional.of(new Letter(
                        row.id("id"), row.text("handler"), row.text("message_id"), ErasedEvents.isOrdered(properties)))
                : Optional.empty();
    }

    /**
     * Keeps erasures out until the transaction ends: of a letter that is being stored and an erasure that does not see it yet, one
     * waits for the other.
     */
    public void holdOff(Connection transaction) throws SQLException {
        if (privacy.erasedBy().isPresent()) {
            try (var lock = transaction.prepareStatement("lock table /*warren.*/erased_subjects in share mode")) {
                lock.execute();
            }
        }
    }

    /**
     * Whether a message must not be kept, of which an audit row then tells. Only while erasures are {@linkplain #holdOff held off}.
     *
     * @param properties in AMQP's encoding
     */
    public boolean mustForget(
            Connection transaction,
            String messageId,
            @Nullable String type,
            byte[] properties,
            byte[] body,
            Instant now)
            throws SQLException {
        if (privacy.erasedBy().isEmpty() || type != null && privacy.isImpersonal(type)) {
            return false;
        }
        if (Sql.select(transaction, ERASED, row -> row.id("subject"), Sql.ids(ids(properties, body))).stream()
                .noneMatch(person -> privacy.scope().includesMessage(person, type, properties, body))) {
            return false;
        }
        UUID letter = Generators.timeBasedEpochGenerator().generate();
        Sql.update(transaction, NOT_KEPT, letter, messageId, privacy.erasedBy().orElseThrow(), now);
        return true;
    }

    /** Returns a message in a form in which an erasure finds its ids. */
    public static Delivery searchable(Delivery delivery) {
        var properties = ForeignSubjects.identified(delivery.properties(), delivery.body());
        return withPlainIds(new Delivery(delivery.channel(), delivery.envelope(), properties, delivery.body()));
    }

    /** Converts a body to JSON if its encoding hides an id, as CBOR's strings in chunks do. */
    private static Delivery withPlainIds(Delivery delivery) {
        return Encodings.asJson(delivery.properties(), delivery.body())
                .filter(json -> !ids(delivery.body()).containsAll(ids(json)))
                .map(json -> new Delivery(
                        delivery.channel(),
                        delivery.envelope(),
                        delivery.properties()
                                .builder()
                                .contentType(Encodings.JSON)
                                .build(),
                        json))
                .orElse(delivery);
    }

    private static Set<UUID> ids(byte[]... parts) {
        var named = new HashSet<UUID>();
        for (byte[] part : parts) {
            // Its stream of results would copy the text.
            for (var match = ID.matcher(new Latin1(part, 0, part.length)); match.find(); ) {
                named.add(UUID.fromString(match.group()));
            }
        }
        return named;
    }

    /** Every byte is a character here, so that nothing is lost in what is no text, and nothing is copied of what is large. */
    private record Latin1(byte[] bytes, int from, int length) implements CharSequence {

        @Override
        public char charAt(int index) {
            return (char) (bytes[from + index] & 0xff);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return new Latin1(bytes, from + start, end - start);
        }

        @Override
        public String toString() {
            return new String(bytes, from, length, StandardCharsets.ISO_8859_1);
        }
    }
}
