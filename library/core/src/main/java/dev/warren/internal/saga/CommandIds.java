package dev.warren.internal.saga;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The message ids of a saga's commands, and the idempotency keys of its calls. Every attempt of a request has the same
 * id, and any service can tell that a saga has created it. The format is permanent.
 *
 * <p>An id is a UUID of version 8: the 48 bits of the instance's start time, 54 bits of a hash, and a checksum.
 */
public final class CommandIds {

    private static final long TIME = 0xffff_ffff_ffff_0000L;
    private static final long VERSION_7 = 0x7000L;
    private static final long VERSION_8 = 0x8000L;
    private static final int CHECKSUM_BITS = 20;
    private static final long CHECKSUM = (1L << CHECKSUM_BITS) - 1;
    private static final Pattern FORM =
            Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}-8[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}");

    private CommandIds() {}

    /**
     * @param instance a UUID of version 7
     * @param round 0 for the step's action, from 1 for its compensations, and below 0 for an action after a refusal
     */
    public static UUID of(UUID instance, String step, int round) {
        long hash = mix(mix(instance.getMostSignificantBits()) ^ instance.getLeastSignificantBits());
        for (int i = 0; i < step.length(); i++) {
            hash = mix(hash ^ step.charAt(i));
        }
        hash = mix(hash ^ ~round);
        long high = (instance.getMostSignificantBits() & TIME) | VERSION_8 | (hash & 0x0fffL);
        return withChecksum(high, Long.MIN_VALUE | hash >>> 2);
    }

    /** Returns the id of the instance that a message starts. It is the same when the message is handled again. */
    static UUID ofInstance(UUID inboxId, Instant publishedAt, String saga, String key) {
        UUID hash = UUID.nameUUIDFromBytes((inboxId + " " + saga + " " + key).getBytes(StandardCharsets.UTF_8));
        long high = (publishedAt.getEpochSecond() * 1000) << 16 | VERSION_7 | (hash.getMostSignificantBits() & 0x0fffL);
        return new UUID(high, hash.getLeastSignificantBits());
    }

    /** Returns whether a command is of an instance that has started in the same millisecond as this one. */
    static boolean hasStartTime(UUID command, UUID instance) {
        return ((command.getMostSignificantBits() ^ instance.getMostSignificantBits()) & TIME) == 0;
    }

    /** Returns the id if it is that of any saga's command, and otherwise null. */
    public static @Nullable UUID parse(@Nullable String text) {
        if (text == null || !FORM.matcher(text).matches()) {
            return null;
        }
        UUID id = UUID.fromString(text);
        return id.equals(withChecksum(id.getMostSignificantBits(), id.getLeastSignificantBits())) ? id : null;
    }

    private static UUID withChecksum(long high, long low) {
        long content = low & ~CHECKSUM;
        return new UUID(high, content | (mix(mix(high) ^ content) & CHECKSUM));
    }

    /** The finalizer of SplitMix64. A digest would be a large part of the cost of a step. */
    private static long mix(long value) {
        long mixed = (value ^ value >>> 30) * 0xbf58_476d_1ce4_e5b9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94d0_49bb_1331_11ebL;
        return mixed ^ mixed >>> 31;
    }
}
