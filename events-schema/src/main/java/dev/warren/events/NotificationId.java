package dev.warren.events;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.UUID;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Identifies a notification. Ordered as its text, which is also PostgreSQL's order of {@code uuid}. */
@API(status = STABLE)
public record NotificationId(UUID value) implements Comparable<NotificationId> {

    // UUIDv7 (RFC 9562, 5.7): 48 bits of time, the version, 12 random bits; the variant, 62 random bits.
    private static final long HIGH_RANDOM = 0xfffL;
    private static final long LOW_RANDOM = 0x3fff_ffff_ffff_ffffL;
    private static final long VARIANT = 0x8000_0000_0000_0000L;
    private static final int KIND_BITS = 3;
    /** Far from the last bits, in which the orders of one millisecond differ. */
    private static final int SERIAL_AT = 40;

    private static final long KIND_AND_SERIAL = 0xf_ffffL << SERIAL_AT | 7;

    public NotificationId {
        Checks.present("value", value);
    }

    /**
     * The one id that a notification can have, so there cannot be two of them. It is the order's id with its 74 random bits moved up by three
     * and the kind in the three that this frees: the notifications of an order stand together, where their order stands.
     *
     * @param kind 0 to 7
     * @param serial tells several of a kind apart, below 2^20
     */
    public static NotificationId of(OrderId order, int kind, long serial) {
        long high = order.value().getMostSignificantBits();
        long low = order.value().getLeastSignificantBits() & LOW_RANDOM;
        long movedHigh = (high << KIND_BITS | low >>> (Long.bitCount(LOW_RANDOM) - KIND_BITS)) & HIGH_RANDOM;
        long movedLow = (low << KIND_BITS ^ serial << SERIAL_AT) & LOW_RANDOM | kind;
        return new NotificationId(new UUID(high & ~HIGH_RANDOM | movedHigh, VARIANT | movedLow));
    }

    /** Whether it was made {@link #of} this order. */
    public boolean isAbout(OrderId order) {
        UUID first = of(order, 0, 0).value;
        return first.getMostSignificantBits() == value.getMostSignificantBits()
                && ((first.getLeastSignificantBits() ^ value.getLeastSignificantBits()) & ~KIND_AND_SERIAL) == 0;
    }

    /** @throws InvalidFieldException if the text is no UUID in its canonical form: 36 characters, lower case */
    public static NotificationId parse(@Nullable String text) {
        return new NotificationId(Uuids.parse("NotificationId", text));
    }

    @Override
    public int compareTo(NotificationId other) {
        return Uuids.compare(value, other.value);
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
