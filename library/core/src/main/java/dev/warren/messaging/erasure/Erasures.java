package dev.warren.messaging.erasure;

import static org.apiguardian.api.API.Status.INTERNAL;

import com.fasterxml.uuid.Generators;
import dev.warren.messaging.Privacy;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.encoding.Encodings;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Whose personal data is to be forgotten. Their dead letters go with it, those that are there and those that come later; an audit row
 * stays of each. A message is somebody's if it may hold personal data and their id stands anywhere in it: what cannot be read
 * may have lost its subject.
 *
 * <p>Stateless; the caller owns the transaction.
 */
@API(status = INTERNAL)
public record Erasures(Privacy privacy) {

    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /** Kept for good: a message that comes back months later must find it. */
    private static final String REMEMBER = """
            insert into /*warren.*/erased_subjects (subject, erased_at) select *, ? from unnest(?::uuid[]) as ids order by 1
            on conflict do nothing""";

    /** What people have noted about a letter may be personal as well. */
    private static final String FORGET = """
            with forgotten as (
                delete from /*warren.*/dead_letters using unnest(?::uuid[]) as erased (subject)
                where coalesce(type, '') <> all(?::text[])
                and (position(convert_to(subject::text, 'UTF8') in body) > 0
                     or position(convert_to(subject::text, 'UTF8') in properties) > 0)
                returning id, message_id),
            silenced as (
                update /*warren.*/dead_letter_audit set note = null
                where note is not null and dead_letter_id in (select id from forgotten))
            insert into /*warren.*/dead_letter_audit (dead_letter_id, message_id, action, by_whom, at)
            select id, message_id, 'ERASED', ?, ? from forgotten""";

    /** An active saga must still finish or compensate, so it is only marked, and expires when it ends. */
    private static final String EXPIRE_SAGAS = """
            with expired as (
                update /*warren.*/warren_sagas set erased = true, expires_at = case when step is null then ?::timestamptz end
                where subject = any(?) or key = any(?::uuid[]::text[]) returning saga, key)
            update /*warren.*/warren_saga_audit set key = '', note = null where (saga, key) in (select * from expired)""";

    private static final String NOT_KEPT = """
            insert into /*warren.*/dead_letter_audit (dead_letter_id, message_id, action, by_whom, at)
            select ?, ?, 'ERASED', ?, ? where exists (select from /*warren.*/erased_subjects where subject = any(?))""";

    /** From now on nothing that may hold personal data of the subjects is kept. */
    public void erase(Connection transaction, Collection<UUID> subjects, Instant now) throws SQLException {
        if (subjects.isEmpty()) {
            return;
        }
        var ids = Sql.ids(subjects);
        var impersonal = new Sql.Values("text", privacy.impersonal().toArray());
        Sql.update(transaction, REMEMBER, now, ids);
        Sql.update(transaction, FORGET, ids, impersonal, privacy.erasedBy().orElseThrow(), now);
        Sql.update(transaction, EXPIRE_SAGAS, now, ids, ids);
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
        var named = ids(properties, body);
        UUID letter = Generators.timeBasedEpochGenerator().generate();
        String erasedBy = privacy.erasedBy().orElseThrow();
        return Sql.update(transaction, NOT_KEPT, letter, messageId, erasedBy, now, Sql.ids(named)) > 0;
    }

    /** A message as it is to be kept: as it came, or as JSON if its encoding hides an id from an erasure, as CBOR's strings in chunks do. */
    public static Delivery searchable(Delivery delivery) {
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
