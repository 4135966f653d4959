package dev.warren.events;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The ID of a notification. IDs sort by their string form, as PostgreSQL sorts {@code uuid} values.
 *
 * @since 0.1.0
 */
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
     * Derives the ID of a notification from its order. The same arguments always give the same ID, which prevents
     * duplicate notifications. The ID is the order's ID with its 74 random bits shifted left by three and the kind in
     * the three freed bits, so the notifications of one order sort close together.
     *
     * @param kind the kind of notification, from 0 to 7
     * @param serial distinguishes several notifications of one kind; must be less than 2^20
     */
    public static NotificationId of(OrderId order, int kind, long serial) {
        long high = order.value().getMostSignificantBits();
        long low = order.value().getLeastSignificantBits() & LOW_RANDOM;
        long movedHigh = (high << KIND_BITS | low >>> (Long.bitCount(LOW_RANDOM) - KIND_BITS)) & HIGH_RANDOM;
        long movedLow = (low << KIND_BITS ^ serial << SERIAL_AT) & LOW_RANDOM | kind;
        return new NotificationId(new UUID(high & ~HIGH_RANDOM | movedHigh, VARIANT | movedLow));
    }

    /** Returns whether this ID was derived from the given order by {@link #of}. */
    public boolean isAbout(OrderId order) {
        UUID first = of(order, 0, 0).value;
        return first.getMostSignificantBits() == value.getMostSignificantBits()
                && ((first.getLeastSignificantBits() ^ value.getLeastSignificantBits()) & ~KIND_AND_SERIAL) == 0;
    }

    /**
     * Parses an ID from its string form.
     *
     * @throws InvalidFieldException if the text is not a lowercase UUID of 36 characters
     */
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
