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
 * The events that the journal must not keep. An account's sequence tells how many events there were, the journal which of them it
 * has; the others are personal. The id of each follows from what it is, but for the time in its first 48 bits: it is found
 * among the ids that somebody has met, and if nobody has met it, it was heard by nobody.
 */
final class PersonalEvents {

    private static final String SPEAKER = "user-service";
    private static final long RANDOM_HIGH = 0xfffL;
    private static final long RANDOM_LOW = 0x3fff_ffff_ffff_ffffL;

    /** What is left of an id without its time, version and variant. */
    private record Hash(long high, long low) {
        static Hash of(UUID id) {
            return new Hash(id.getMostSignificantBits() & RANDOM_HIGH, id.getLeastSignificantBits() & RANDOM_LOW);
        }
    }

    private record Version(UUID user, long sequence) {}

    private PersonalEvents() {}

    /** Those that the journal does not have, under ids that lack their time. */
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
     * The same events, with the ids under which somebody has met them.
     *
     * @param met every id that somebody has handled, parked or not published yet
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
            digest.update(SPEAKER.getBytes(StandardCharsets.UTF_8));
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
