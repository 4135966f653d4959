package dev.warren.internal.consume;

import dev.warren.internal.support.Settings;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How a handler or an effect protects the system that it calls.
 *
 * @param calls the most in each period; 0 for no rate limit
 * @param declaration the same object for all handlers that share the rate limit, or null if it is not shared
 */
public record Limits(
        int calls,
        Duration period,
        boolean hasCircuitBreaker,
        @Nullable Object declaration) {

    public static final Limits NONE = new Limits(0, Duration.ZERO, false);

    /** A longer period could keep a received message beyond the broker's consumer timeout. */
    private static final Duration LONGEST_PERIOD = Duration.ofMinutes(1);

    public Limits(int calls, Duration period, boolean hasCircuitBreaker) {
        this(calls, period, hasCircuitBreaker, null);
    }

    /** Returns limits whose rate is shared by the handlers of all events that one declaration stands for. */
    public Limits sharedBy(Object handlers) {
        return calls == 0 ? this : new Limits(calls, period, hasCircuitBreaker, handlers);
    }

    public Limits withRate(int most, Duration each) {
        Settings.between("The calls of a rate limit", most, 1, 1_000_000);
        Settings.between("The period of a rate limit", each, Duration.ofMillis(1), LONGEST_PERIOD);
        return new Limits(most, each, hasCircuitBreaker);
    }

    public Limits withCircuitBreaker() {
        return new Limits(calls, period, true);
    }

    public boolean isEmpty() {
        return equals(NONE);
    }

    /** Returns how many messages may wait in memory: those of a minute, and enough to open the circuit breaker. */
    public long mostWaiting() {
        return calls == 0
                ? Integer.MAX_VALUE
                : Math.max(Breaker.FAILURES + 2L, calls * LONGEST_PERIOD.dividedBy(period));
    }
}
