package dev.warren.edge.gateway;

import dev.warren.edge.gateway.Forwarding.Outcome;
import dev.warren.internal.support.MonotonicClock;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreaker.State;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig.SlidingWindowType;
import io.github.resilience4j.circuitbreaker.event.CircuitBreakerOnStateTransitionEvent;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A circuit breaker for each service. While it is open, callers get 503 at once instead of waiting for a timeout.
 * Never blocks. Thread-safe.
 */
@Singleton
final class Breakers {

    private static final Logger log = LoggerFactory.getLogger(Breakers.class);

    private static final int WINDOW = 20;
    private static final int MINIMUM_CALLS = 10;

    private final CircuitBreakerConfig configuration;
    private final MeterRegistry meters;
    private final Map<String, CircuitBreaker> breakers = new ConcurrentHashMap<>();

    Breakers(Clock clock, MeterRegistry meters) {
        this.meters = meters;
        configuration = CircuitBreakerConfig.custom()
                .slidingWindow(WINDOW, MINIMUM_CALLS, SlidingWindowType.COUNT_BASED)
                .failureRateThreshold(50)
                .waitDurationInOpenState(Duration.ofSeconds(2))
                .permittedNumberOfCallsInHalfOpenState(1)
                .recordResult(Boolean.FALSE::equals)
                .clock(new MonotonicClock(clock))
                .build();
    }

    /** If this returns true, the request may be forwarded, and {@link #ended} must follow. */
    boolean tryAcquire(String service) {
        return of(service).tryAcquirePermission();
    }

    /** Lets another request be the probe of a half-open breaker. */
    void release(String service) {
        of(service).releasePermission();
    }

    void ended(String service, Outcome outcome) {
        switch (outcome) {
            case ANSWERED -> of(service).onResult(0, TimeUnit.NANOSECONDS, true);
            case BROKEN, TIMEOUT -> of(service).onResult(0, TimeUnit.NANOSECONDS, false);
            // No caller waited for the service in vain.
            case UNAVAILABLE, IMPATIENT, ABORTED -> release(service);
        }
    }

    private CircuitBreaker of(String service) {
        return breakers.computeIfAbsent(service, name -> {
            CircuitBreaker breaker = CircuitBreaker.of(name, configuration);
            breaker.getEventPublisher().onStateTransition(Breakers::logTransition);
            Gauge.builder("warren.gateway.available", breaker, it -> it.getState() == State.CLOSED ? 1 : 0)
                    .description("1 while the circuit breaker of the service is closed, 0 while"
                            + " it is open and requests are rejected")
                    .tag("service", name)
                    .register(meters);
            return breaker;
        });
    }

    private static void logTransition(CircuitBreakerOnStateTransitionEvent change) {
        switch (change.getStateTransition()) {
            case CLOSED_TO_OPEN ->
                log.warn(
                        "Circuit breaker opened for {} because too many requests got no response. Requests"
                                + " are rejected with status 503 until a probe request succeeds.",
                        change.getCircuitBreakerName());
            case HALF_OPEN_TO_CLOSED ->
                log.info(
                        "Circuit breaker closed for {}; the service is responding again",
                        change.getCircuitBreakerName());
            default ->
                log.debug("Circuit breaker for {}: {}", change.getCircuitBreakerName(), change.getStateTransition());
        }
    }
}
