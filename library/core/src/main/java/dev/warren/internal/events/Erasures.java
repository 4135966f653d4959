package dev.warren.internal.events;

import com.fasterxml.uuid.Generators;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.codec.Encodings;
import dev.warren.internal.support.Privacy;
import dev.warren.messaging.database.Sql;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Erases persons. Their dead letters and their delayed and held events are deleted, and later dead letters are not
 * stored; an audit row remains for each. A message that cannot be read may have lost its subject, so the person's id
 * counts anywhere in it, within the {@link Privacy.Scope}. Stateless; the caller owns the transaction.
 */
public record Erasures(Privacy privacy) {

    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** Kept for good: a message that comes back months later must find it. */
    private static final String REMEMBER = """
            insert into /*warren.*/erased_subjects (subject, erased_at) values (?, ?)
            on conflict (subject) do update set erased_at = excluded.erased_at
            where erased_subjects.erased_at < excluded.erased_at""";

    private static final String ERASED =
            "select subject, erased_at from /*warren.*/erased_subjects where subject = any(?)";

    private static final String NOT_KEPT = """
            insert into /*warren.*/dead_letter_audit (dead_letter_id, message_id, action, by_whom, at)
            values (?, ?, 'ERASED', ?, ?)""";

    /** From now on nothing that may hold personal data of the subjects is kept. */
    public void erase(Connection transaction, Collection<UUID> subjects, Instant now) throws SQLException {
        erasePublished(transaction, subjects.stream().distinct().collect(Collectors.toMap(it -> it, it -> now)), now);
    }

    /** @param subjects each with the time at which its erasure was published */
    public void erasePublished(Connection transaction, Map<UUID, Instant> subjects, Instant now) throws SQLException {
        if (subjects.isEmpty()) {
            return;
        }
        // In one order, so that two transactions cannot deadlock.
        for (var subject : new TreeMap<>(subjects).entrySet()) {
            Instant stated = subject.getValue();
            // The publisher's clock may be a little ahead, and all handlers of one erasure must get the same time.
            Instant publishedAt = stated.isAfter(Instant.EPOCH) && stated.isBefore(now.plusSeconds(60)) ? stated : now;
            // A service can publish an erasure and handle it several times. What it published since then must stay.
            if (Sql.update(transaction, REMEMBER, subject.getKey(), publishedAt) > 0) {
                new ErasedWaitingEvents(this).erase(transaction, subject.getKey(), publishedAt, now);
            }
            new ErasedLetters(privacy).begin(transaction, subject.getKey(), publishedAt, now);
        }
        // A saga's data may hold the person's UUID as a text, and then its instance is stored under the hash.
        List<UUID> persons = subjects.keySet().stream()
                .flatMap(it -> Subjects.isDerived(it) ? Stream.of(it) : Stream.of(it, Subjects.id(it.toString())))
                .distinct()
                .toList();
        ErasedSagas.expire(transaction, privacy.scope(), Sql.ids(persons), now);
    }

    /** Returns when each of these subjects was last erased, if it was. */
    public static Map<UUID, Instant> times(Connection connection, Collection<UUID> subjects) throws SQLException {
        return Sql.select(
                        connection,
                        ERASED,
                        row -> Map.entry(row.id("subject"), row.time("erased_at")),
                        Sql.ids(subjects))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns whether a message that contains an erased id is about the erased person. */
    public boolean covers(UUID person, Instant erasedAt, @Nullable String type, byte[] properties, byte[] body) {
        return privacy.scope().includesMessage(person, type, properties, body)
                && !privacy.scope().isOfNewOwner(person, erasedAt, properties, body);
    }

    /** Like {@link #covers}, for a message that contains the id or has one of the {@link #typesToRead}. */
    boolean finds(UUID person, Instant erasedAt, @Nullable String type, byte[] properties, byte[] body) {
        return (!Subjects.isDerived(person) || persons(type, properties, body).contains(person))
                && covers(person, erasedAt, type, properties, body);
    }

    /** A message can be about a person without containing the id, if that is the hash of a text. */
    static Sql.Values typesToRead(Privacy privacy, UUID person) {
        return Sql.array("text", Subjects.isDerived(person) ? privacy.scope().listedTypes() : Set.of(), it -> it);
    }

    private Set<UUID> persons(@Nullable String type, byte[] properties, byte[] body) {
        Set<UUID> ids = ids(properties, body);
        privacy.scope().person(type, properties, body).ifPresent(ids::add);
        return ids;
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
     * Returns whether a message must not be kept, and records that in an audit row. Call it only while erasures are
     * {@linkplain #holdOff held off}.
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
        if (times(transaction, persons(type, properties, body)).entrySet().stream()
                .noneMatch(it -> covers(it.getKey(), it.getValue(), type, properties, body))) {
            return false;
        }
        audit(transaction, messageId, now);
        return true;
    }

    /** Records the erasure of a message that is no dead letter. */
    void audit(Connection transaction, String messageId, Instant now) throws SQLException {
        UUID letter = Generators.timeBasedEpochGenerator().generate();
        Sql.update(transaction, NOT_KEPT, letter, messageId, privacy.erasedBy().orElseThrow(), now);
    }

    /** Returns a message in a form in which an erasure finds its ids. */
    public static Delivery searchable(Delivery delivery) {
        return withPlainIds(delivery.with(ForeignSubjects.identified(delivery.properties(), delivery.body())));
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
