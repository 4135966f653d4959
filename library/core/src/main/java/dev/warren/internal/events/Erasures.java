package dev.warren.internal.events;

import static java.util.Objects.requireNonNull;

import com.fasterxml.uuid.Generators;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.codec.Encodings;
import dev.warren.internal.support.Privacy;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Erases persons. Their dead letters and their delayed and held events are deleted, later dead letters are not stored,
 * and earlier events reach no handler; an audit row remains for each. The person's id counts as a message's subject and
 * anywhere in its data, within the {@link Privacy.Scope}. Stateless; the caller owns the transaction.
 */
public record Erasures(Privacy privacy) {

    private static final Logger log = LoggerFactory.getLogger(Erasures.class);

    /**
     * Kept for good: a message that comes back months later must find it. What this transaction has already published,
     * such as a farewell, must still be handled. Its rows are new and have never been claimed. An erasure without a time
     * keeps an earlier cutoff, because that may come from another handler of it, which has since published a clean-up.
     */
    private static final String REMEMBER = """
            insert into /*warren.*/erased_subjects (subject, erased_at, drops_before)
            values (?, ?, least(?::timestamptz, (
                select min(said_at) from /*warren.*/outbox
                where claimed_at > now() - interval '1 minute' and claimed_at = said_at and age(xmin) <= 0)))
            on conflict (subject) do update
            set erased_at = excluded.erased_at,
                drops_before = case
                    when ?::boolean then greatest(erased_subjects.drops_before, excluded.drops_before)
                    else coalesce(erased_subjects.drops_before, excluded.drops_before) end
            where erased_subjects.erased_at < excluded.erased_at""";

    private static final String CUTOFFS = """
            select subject, erased_at, drops_before from /*warren.*/erased_subjects
            where subject = any(?) and drops_before is not null""";

    private static final String ERASED =
            "select subject, erased_at from /*warren.*/erased_subjects where subject = any(?)";

    private static final String NOT_KEPT = """
            insert into /*warren.*/dead_letter_audit (dead_letter_id, message_id, action, by_whom, at)
            values (?, ?, 'ERASED', ?, ?)""";

    /** Ends the reason of a dead letter that is {@link Fate#SPARED}. */
    public static final String SPARED_REASON = " (This message is about an erased person, but a saga may depend on it."
            + " Redrive it, or discard it if the saga has ended)";

    /** What becomes of a new dead letter. */
    public enum Fate {
        STORED,
        /** It is about an erased person, but is stored because a saga may depend on it. */
        SPARED,
        ERASED
    }

    private record Cutoff(UUID key, Instant erasedAt, Instant dropsBefore) {}

    /** From now on nothing that may hold personal data of the subjects is kept. */
    public void erase(Connection transaction, Collection<UUID> subjects, Instant now) throws SQLException {
        erase(transaction, subjects, "", now);
    }

    /** @param tenant as {@link ErasedTenants} reads it from the erasing event */
    public void erase(Connection transaction, Collection<UUID> subjects, String tenant, Instant now)
            throws SQLException {
        Map<UUID, Instant> times = subjects.stream().distinct().collect(Collectors.toMap(it -> it, it -> now));
        erasePublished(transaction, times, tenant, now);
    }

    /** @param subjects each with the time at which its erasure was published, or the epoch if that is unknown */
    public void erasePublished(Connection transaction, Map<UUID, Instant> subjects, String tenant, Instant now)
            throws SQLException {
        if (subjects.isEmpty()) {
            return;
        }
        // In one order, so that two transactions cannot deadlock.
        for (var subject : new TreeMap<>(subjects).entrySet()) {
            Instant stated = subject.getValue();
            // The publisher's clock may be a little ahead, and all handlers of one erasure must get the same time.
            boolean hasTime = stated.isAfter(Instant.EPOCH) && stated.isBefore(now.plusSeconds(60));
            Instant publishedAt = hasTime ? stated : now;
            // A clean-up that this service publishes next has its own clock's time, in whole milliseconds.
            Instant cutoff = (publishedAt.isBefore(now) ? publishedAt : now).truncatedTo(ChronoUnit.MILLIS);
            List<UUID> keys = ErasedTenants.keysOfErasure(subject.getKey(), tenant);
            boolean isNew = Sql.update(transaction, REMEMBER, keys.getFirst(), publishedAt, cutoff, hasTime) > 0;
            for (UUID key : keys.subList(1, keys.size())) {
                Sql.update(transaction, REMEMBER, key, publishedAt, cutoff, hasTime);
            }
            // A service can publish an erasure and handle it several times. What it published since then must stay.
            if (isNew) {
                new ErasedWaitingEvents(this, tenant).erase(transaction, subject.getKey(), publishedAt, now);
            }
            new ErasedLetters(privacy).begin(transaction, subject.getKey(), publishedAt, now);
        }
        // A saga's data may hold the person's UUID as a text, and then its instance is stored under the hash.
        List<UUID> persons = subjects.keySet().stream()
                .flatMap(it -> Subjects.isDerived(it) ? Stream.of(it) : Subjects.idsOf(it).stream())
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

    /** Like {@link #covers}, for a message that may have the id only in another header, or not at all. */
    boolean finds(UUID person, Instant erasedAt, @Nullable String type, byte[] properties, byte[] body) {
        return persons(type, properties, body).contains(person) && covers(person, erasedAt, type, properties, body);
    }

    /**
     * Returns whether an event is about a person who has been erased since it was published.
     *
     * @param properties in AMQP's encoding
     */
    public boolean hasOvertaken(
            Connection transaction, Instant publishedAt, String type, byte[] properties, byte[] body)
            throws SQLException {
        var message = StoredMessage.of(properties, body);
        if (isForSaga(type, message)) {
            return false;
        }
        Map<String, String> headers = ApplicationHeaders.of(message.properties());
        String tenant = ErasedTenants.of(headers);
        Map<UUID, UUID> persons = byKey(persons(type, properties, body), tenant);
        if (!tenant.isEmpty()) {
            // Earlier releases have stored the erasure of one tenant's member without the tenant.
            persons.entrySet()
                    .removeIf(it ->
                            Subjects.isDerived(it.getValue()) && it.getKey().equals(it.getValue()));
        } else if (headers.keySet().stream().anyMatch(ApplicationHeaders::mayBeTenant)) {
            persons.values().removeIf(Subjects::isDerived);
        }
        if (persons.isEmpty()) {
            return false;
        }
        List<Cutoff> cutoffs = Sql.select(
                transaction,
                CUTOFFS,
                row -> new Cutoff(row.id("subject"), row.time("erased_at"), row.time("drops_before")),
                Sql.ids(persons.keySet()));
        return cutoffs.stream()
                .anyMatch(it -> publishedAt.isBefore(it.dropsBefore())
                        && covers(requireNonNull(persons.get(it.key())), it.erasedAt(), type, properties, body));
    }

    /** Returns the persons of a message by the keys of the erasures that would reach it. */
    private static Map<UUID, UUID> byKey(Set<UUID> persons, String tenant) {
        var byKey = new HashMap<UUID, UUID>();
        for (UUID person : persons) {
            ErasedTenants.keysOfMessage(person, tenant).forEach(key -> byKey.put(key, person));
        }
        return byKey;
    }

    /**
     * Returns whether a saga may depend on a message. The saga may run in another service, and a compensation is still
     * owed after its saga has ended, so the state of the instance cannot decide that. A decider does not declare its
     * replies, so any event with a cause may be one. A participant may reply from the handler of an event of its own.
     */
    public boolean isForSaga(String handler, @Nullable String type, StoredMessage message) {
        return message.isCommandOrReply(type)
                || (type != null && privacy.scope().continuesSaga(handler, type))
                || (privacy.scope().isDecider(handler) && message.hasCause())
                || message.repliesStillOwed().stream().anyMatch(privacy.scope()::publishes);
    }

    boolean isForSaga(@Nullable String type, StoredMessage message) {
        return isForSaga(message.handler(), type, message);
    }

    /** Like {@link #isForSaga}, for the dead letter of an erased person, which an operator must then resolve. */
    boolean sparesDeadLetter(String messageId, @Nullable String type, byte[] properties, byte[] body) {
        boolean isSpared = isForSaga(type, StoredMessage.of(properties, body));
        if (isSpared) {
            log.warn(
                    "The dead letter of {} {} is about an erased person, but is kept because a saga may depend on it."
                            + " Redrive or discard it. Its retention, or another erasure of the person, then deletes it",
                    type,
                    messageId);
        }
        return isSpared;
    }

    /** A message can be about a person without containing the id, if that is the hash of a text. */
    static Sql.Values typesToRead(Privacy privacy, UUID person) {
        return Sql.array("text", Subjects.isDerived(person) ? privacy.scope().listedTypes() : Set.of(), it -> it);
    }

    private Set<UUID> persons(@Nullable String type, byte[] properties, byte[] body) {
        var message = StoredMessage.of(properties, body);
        var ids = new HashSet<UUID>(message.subjects());
        ids.addAll(message.idsInData());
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
     * Decides whether a dead letter is kept, and writes an audit row if it is not. Call it only while erasures are
     * {@linkplain #holdOff held off}.
     *
     * @param properties in AMQP's encoding
     */
    public Fate fate(
            Connection transaction,
            String messageId,
            @Nullable String type,
            byte[] properties,
            byte[] body,
            Instant now)
            throws SQLException {
        if (privacy.erasedBy().isEmpty() || type != null && privacy.isImpersonal(type)) {
            return Fate.STORED;
        }
        String tenant = ErasedTenants.of(StoredMessage.of(properties, body).properties());
        Map<UUID, UUID> persons = byKey(persons(type, properties, body), tenant);
        if (times(transaction, persons.keySet()).entrySet().stream()
                .noneMatch(it ->
                        covers(requireNonNull(persons.get(it.getKey())), it.getValue(), type, properties, body))) {
            return Fate.STORED;
        }
        if (sparesDeadLetter(messageId, type, properties, body)) {
            return Fate.SPARED;
        }
        audit(transaction, messageId, now);
        return Fate.ERASED;
    }

    /** Records the erasure of a message that is no dead letter. */
    public void audit(Connection transaction, String messageId, Instant now) throws SQLException {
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
                .filter(json -> !StoredMessage.ids(delivery.body()).containsAll(StoredMessage.ids(json)))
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
}
