package dev.warren.internal.decider;

import dev.warren.internal.consume.ProbingBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.event.CircuitBreakerOnStateTransitionEvent;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A circuit breaker for the system that a service's effects call. It opens when at least {@value #DOWN_PERCENT} % of
 * the last {@value #WINDOW} calls (and no fewer than {@value #LEAST}) met an outage. It then permits one probe per
 * interval, and closes when a probe is answered. Each change is logged once. Thread-safe.
 */
public final class Dependency {

    private static final Logger log = LoggerFactory.getLogger(Dependency.class);

    /** High, because one that does half of its work still gets all of it done by asking again. */
    private static final int DOWN_PERCENT = 80;

    private static final int WINDOW = 20;
    private static final int LEAST = 10;

    private final ProbingBreaker permits;
    private final CircuitBreaker breaker;
    private final Supplier<Optional<String>> problem;
    private volatile boolean answeredLast = true;

    Dependency(String name, Duration probeInterval, Clock clock, Supplier<Optional<String>> problem) {
        this.problem = problem;
        permits = new ProbingBreaker(
                name,
                CircuitBreakerConfig.custom()
                        .slidingWindowSize(WINDOW)
                        .minimumNumberOfCalls(LEAST)
                        .failureRateThreshold(DOWN_PERCENT)
                        .recordResult(Boolean.FALSE::equals),
                probeInterval,
                clock);
        breaker = permits.breaker();
        breaker.getEventPublisher().onStateTransition(Dependency::logTransition);
    }

    public String name() {
        return breaker.getName();
    }

    public boolean isUp() {
        return breaker.getState() == CircuitBreaker.State.CLOSED;
    }

    /** Describes it for health. A quiet system takes long to open the breaker, so the first failure is reported too. */
    public String describe() {
        if (!isUp()) {
            return "down: calls are suspended and messages stay queued until an automatic probe succeeds";
        }
        return problem.get()
                .map("failing: "::concat)
                .orElse(answeredLast ? "up" : "failing: the last call got no response");
    }

    /** Takes the right to make one call, to be given back by {@link #called} or {@link #notCalled}. */
    boolean mayBeCalled() {
        return permits.tryAcquirePermission();
    }

    /** @param answered false for an outage */
    void called(boolean answered) {
        answeredLast = answered;
        breaker.onResult(0, TimeUnit.NANOSECONDS, answered);
    }

    /** Returns a permit that was not used, or whose call shows nothing about the dependency. */
    void notCalled() {
        breaker.releasePermission();
    }

    boolean awaitsProbe() {
        return !isUp() && permits.permitsCall();
    }

    private static void logTransition(CircuitBreakerOnStateTransitionEvent change) {
        switch (change.getStateTransition()) {
            case CLOSED_TO_OPEN ->
                log.warn(
                        "{} is down. Calls to it are suspended and messages stay"
                                + " queued until an automatic probe succeeds",
                        change.getCircuitBreakerName());
            case HALF_OPEN_TO_CLOSED -> log.info("{} is up again; calls to it resume", change.getCircuitBreakerName());
            default ->
                log.debug("Circuit breaker of {}: {}", change.getCircuitBreakerName(), change.getStateTransition());
        }
    }
}
