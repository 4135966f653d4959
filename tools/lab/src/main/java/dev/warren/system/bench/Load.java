package dev.warren.system.bench;

import java.time.Duration;

/** @param perSecond the rate of an open loop; 0 for a closed loop, in which a client sends again after each response */
record Load(String name, int perSecond, int orders) {

    static final String CLOSED = "closed loop";

    /** The rate through the database proxies. At this rate orders do not overlap, so batches do not hide round trips. */
    static final int PROXIED_RATE = 10;

    static Load closed(String name, int orders) {
        return new Load(name, 0, orders);
    }

    static Load open(int perSecond, Duration duration) {
        return new Load(perSecond + " orders/s", perSecond, Math.toIntExact(perSecond * duration.toSeconds()));
    }

    /** Returns when order {@code n} is due. The result and {@code now} are nanoseconds since the first order. */
    long due(int n, long now) {
        return perSecond == 0 ? now : n * 1_000_000_000L / perSecond;
    }
}
