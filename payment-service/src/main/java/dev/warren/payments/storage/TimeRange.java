package dev.warren.payments.storage;

import dev.warren.edge.paging.Days;
import java.time.Instant;
import java.util.UUID;

/** The times on a range of days, from {@code start} up to but not including {@code end}. */
public record TimeRange(Instant start, Instant end) {

    private static final Instant NO_END = Instant.parse("9999-12-31T00:00:00Z");

    public static TimeRange of(Days days) {
        return new TimeRange(
                days.first() == null ? Instant.EPOCH : timeOf(days.first()),
                days.end() == null ? NO_END : timeOf(days.end()));
    }

    /** The first 48 bits of such an id are milliseconds. */
    private static Instant timeOf(UUID id) {
        return Instant.ofEpochMilli(id.getMostSignificantBits() >>> 16);
    }
}
