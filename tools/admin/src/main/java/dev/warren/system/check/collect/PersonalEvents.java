package dev.warren.system.check.collect;

import static dev.warren.system.check.collect.Coverage.timeOf;

import dev.warren.system.check.Ledger.Account;
import dev.warren.system.check.Traffic.Event;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Reconstructs the events with personal data, which the journal does not keep. They are the sequence numbers of an
 * account that the journal lacks. An event's id is derived from its content, except for the time in its first 48 bits,
 * so it is looked up among the ids that the services have stored. If none matches, no service has received the event.
 */
final class PersonalEvents {

    private static final String PUBLISHER = "user-service";
    private static final long RANDOM_HIGH = 0xfffL;
    private static final long RANDOM_LOW = 0x3fff_ffff_ffff_ffffL;

    /** An id without its time, version and variant. */
    private record Hash(long high, long low) {
        static Hash of(UUID id) {
            return new Hash(id.getMostSignificantBits() & RANDOM_HIGH, id.getLeastSignificantBits() & RANDOM_LOW);
        }
    }

    private record Version(UUID user, long sequence) {}

    private PersonalEvents() {}

    /** Returns the events that the journal lacks, with ids that have no time. */
    static List<Event> of(List<Account> accounts, List<Event> journal) {
        Set<Version> kept = new HashSet<>();
        journal.stream()
                .filter(event -> event.type().startsWith("user."))
                .forEach(event -> kept.add(new Version(event.subject(), event.sequence())));
        var events = new ArrayList<Event>();
        for (Account account : accounts) {
            for (long sequence = 1; sequence <= account.sequence(); sequence++) {
                if (!kept.contains(new Version(account.userId(), sequence))) {
                    String type = sequence == 1 ? "user.registered.v1" : "user.updated.v1";
                    Hash hash = hash(type, account.userId(), sequence);
                    var id = new UUID(0x7000L | hash.high(), 1L << 63 | hash.low());
                    events.add(new Event(id, type, account.userId(), sequence, timeOf(id), null, null, null, null));
                }
            }
        }
        return events;
    }

    /**
     * Returns the same events with their complete ids.
     *
     * @param met every id that a service has handled, parked or not published yet
     */
    static List<Event> named(List<Event> events, Stream<UUID> met) {
        Map<Hash, UUID> ids = new HashMap<>();
        met.forEach(id -> ids.put(Hash.of(id), id));
        return events.stream()
                .map(event -> {
                    UUID id = timeOf(event.id()).equals(Instant.EPOCH) ? ids.get(Hash.of(event.id())) : null;
                    return id == null
                            ? event
                            : new Event(
                                    id,
                                    event.type(),
                                    event.subject(),
                                    event.sequence(),
                                    timeOf(id),
                                    null,
                                    null,
                                    null,
                                    null);
                })
                .toList();
    }

    private static Hash hash(String type, UUID user, long sequence) {
        try {
            var digest = MessageDigest.getInstance("SHA-256");
            digest.update(PUBLISHER.getBytes(StandardCharsets.UTF_8));
            digest.update(type.getBytes(StandardCharsets.UTF_8));
            digest.update(ByteBuffer.allocate(3 * Long.BYTES)
                    .putLong(user.getMostSignificantBits())
                    .putLong(user.getLeastSignificantBits())
                    .putLong(sequence)
                    .array());
            var bits = ByteBuffer.wrap(digest.digest());
            return new Hash(bits.getLong() & RANDOM_HIGH, bits.getLong() & RANDOM_LOW);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this JVM", e);
        }
    }
}
