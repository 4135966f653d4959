package dev.warren.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;

/** The rate limits of a run, and lower bounds for the times of the calls, which a slow machine cannot violate. */
record RateLimits(FeatureSet features, Observations observations) {

    /** The handler may be called once in this time. */
    static final Duration HANDLER_PERIOD = Duration.ofMillis(200);

    static final int EFFECT_CALLS = 4;
    static final Duration EFFECT_PERIOD = Duration.ofSeconds(1);

    /**
     * Returns whether each limit has had more calls to spread than it permits at once.
     *
     * @throws AssertionError if a call was too early
     */
    boolean haveDelayedCalls() {
        boolean handlerWasDelayed = false;
        boolean effectWasDelayed = false;
        for (InstanceCalls instance : observations.instances) {
            handlerWasDelayed |= checkHandler(instance.handlerTimes());
            effectWasDelayed |= checkEffect(instance.effectTimes());
        }
        return handlerWasDelayed && (effectWasDelayed || !features.acts(Feature.SAGA));
    }

    /** Each thread may have got its permission long before it reached the handler, so one call for each is exempt. */
    private boolean checkHandler(List<Long> times) {
        int threads = features.has(Feature.CONCURRENCY) ? ParcelService.THREADS : 1;
        for (int first = 0; first < times.size(); first++) {
            for (int last = first + threads + 1; last < times.size(); last++) {
                assertThat(Duration.ofNanos(times.get(last) - times.get(first)))
                        .as("RATE_LIMIT: the time of %s calls of the handler", last - first + 1)
                        .isGreaterThanOrEqualTo(HANDLER_PERIOD.multipliedBy(last - first - threads));
            }
        }
        return times.size() >= threads + 3;
    }

    private boolean checkEffect(List<Long> times) {
        for (int i = 0; i < times.size(); i++) {
            assertThat(Duration.ofNanos(times.get(i) - observations.firstSagaStart.get()))
                    .as("RATE_LIMIT: the time until call %s of the saga's effect", i + 1)
                    .isGreaterThanOrEqualTo(EFFECT_PERIOD.multipliedBy(i / EFFECT_CALLS));
        }
        return times.size() > EFFECT_CALLS;
    }
}
