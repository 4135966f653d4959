package dev.warren.internal.consume;

import dev.warren.internal.support.MonotonicClock;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A Resilience4j circuit breaker that permits one probe for each interval while it is open. This class times the probes,
 * because Spring Cloud's BOM selects versions of Resilience4j that cannot be given a clock. Thread-safe.
 */
public final class ProbingBreaker {
    private static final Duration NEVER = Duration.ofDays(365_000);

    private final CircuitBreaker breaker;
    private final Clock clock;
    private volatile @Nullable Instant probeAt;

    /** @param opening states when the breaker opens */
    public ProbingBreaker(String name, CircuitBreakerConfig.Builder opening, Duration probeInterval, Clock clock) {
        this.clock = new MonotonicClock(clock);
        breaker = CircuitBreaker.of(
                name,
                opening.waitDurationInOpenState(NEVER)
                        .permittedNumberOfCallsInHalfOpenState(1)
                        .build());
        breaker.getEventPublisher().onStateTransition(change -> {
            if (change.getStateTransition().getToState() == CircuitBreaker.State.OPEN) {
                probeAt = this.clock.instant().plus(probeInterval);
            }
        });
    }

    /** Returns the breaker, which has the state and takes the results of calls. */
    public CircuitBreaker breaker() {
        return breaker;
    }

    /** Replaces the breaker's own method, which would never permit a probe. */
    public boolean tryAcquirePermission() {
        if (probeAt != null) {
            permitProbeIfDue();
        }
        return breaker.tryAcquirePermission();
    }

    /** Returns whether a call would be permitted now. */
    public boolean permitsCall() {
        boolean permitted = tryAcquirePermission();
        if (permitted) {
            breaker.releasePermission();
        }
        return permitted;
    }

    /** Ends the current interval of an open breaker. */
    synchronized void probeNow() {
        probeAt = Instant.MIN;
    }

    private synchronized void permitProbeIfDue() {
        Instant due = probeAt;
        if (due != null && clock.instant().isAfter(due)) {
            probeAt = null;
            breaker.transitionToHalfOpenState();
        }
    }
}
