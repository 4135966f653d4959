package dev.warren.edge.discovery;

import dev.warren.edge.discovery.Balancer.Strategy;
import dev.warren.internal.support.MonotonicClock;
import dev.warren.internal.support.Settings;
import dev.warren.messaging.registry.Instance;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.bind.annotation.Bindable;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The instances that can be asked, best first. Whoever asks one tells how it went, so that one that fails is left alone for a while.
 * Never blocks. Thread-safe.
 */
@Singleton
public final class Instances {

    private static final Logger log = LoggerFactory.getLogger(Instances.class);

    private final LiveInstances live;
    private final Balancer balancer;
    private final Ejections ejections;
    private final MeterRegistry meters;
    private final Clock clock;

    Instances(LiveInstances live, BalancingSettings settings, MeterRegistry meters, Clock clock) {
        this.live = live;
        this.ejections = new Ejections(settings.ejection(), settings.longestEjection());
        this.balancer = new Balancer(settings.strategy(), ejections);
        this.meters = meters;
        this.clock = new MonotonicClock(clock);
        Gauge.builder("warren.gateway.ejected", ejections, it -> it.count(this.clock.instant()))
                .description("Instances that are currently ejected from load balancing after a failure")
                .register(meters);
    }

    /** All that are alive, of all services. */
    public List<Instance> all() {
        return live.all();
    }

    /** All of one service that are alive. */
    public List<Instance> of(String service) {
        return live.all().stream()
                .filter(instance -> instance.service().equals(service))
                .toList();
    }

    /**
     * The one to ask next.
     *
     * @param eligible which of them come into question
     * @return empty if none of them is alive
     */
    public Optional<Instance> next(String service, Predicate<Instance> eligible) {
        return next(service, eligible, () -> null);
    }

    /** The same for a caller, who keeps its instance if the strategy is {@code same-caller}. */
    public Optional<Instance> next(String service, Predicate<Instance> eligible, Supplier<@Nullable String> caller) {
        List<Instance> left = live.all().stream()
                .filter(instance -> instance.service().equals(service))
                .filter(eligible)
                .toList();
        return balancer.next(left, caller, clock.instant());
    }

    /** An instance counts as busy with a call until that completes. */
    public void calling(Instance instance, CompletionStage<?> call) {
        balancer.calling(instance.id(), call);
    }

    /** To be called when an instance answered as one that works. */
    public void succeeded(Instance instance) {
        if (ejections.succeeded(instance.id())) {
            log.info("Instance {} {} is responding again", instance.service(), instance.id());
        }
    }

    /**
     * To be called when an instance could not be reached, did not answer in time, or said that it cannot answer.
     *
     * @param reason for the log
     */
    public void failed(Instance instance, String reason) {
        if (ejections.failed(instance.id(), clock.instant())) {
            log.warn(
                    "Instance {} {} at {}:{} {}; other instances are preferred temporarily",
                    instance.service(),
                    instance.id(),
                    instance.address(),
                    instance.port(),
                    reason);
            Counter.builder("warren.gateway.ejections")
                    .description("Times that an instance was ejected from load balancing after a failure")
                    .tag("service", instance.service())
                    .register(meters)
                    .increment();
        }
    }

    /**
     * Load balancing across the instances of a service, under {@code warren.gateway.balancing}.
     *
     * @param strategy How an instance is chosen: {@code round-robin}, {@code random}, {@code least-busy} or
     *     {@code same-caller}.
     * @param ejection How long the gateway avoids an instance after its first failure, 10 ms to 1 min. The time doubles
     *     with each consecutive failure.
     * @param longestEjection The upper limit of the ejection time, up to 10 min.
     */
    @ConfigurationProperties("warren.gateway.balancing")
    record BalancingSettings(
            @Bindable(defaultValue = "round-robin") Strategy strategy,
            @Bindable(defaultValue = "1s") Duration ejection,
            @Bindable(defaultValue = "30s") Duration longestEjection) {

        BalancingSettings {
            Settings.between(
                    "warren.gateway.balancing.ejection", ejection, Duration.ofMillis(10), Duration.ofMinutes(1));
            Settings.between(
                    "warren.gateway.balancing.longest-ejection", longestEjection, ejection, Duration.ofMinutes(10));
        }
    }
}
