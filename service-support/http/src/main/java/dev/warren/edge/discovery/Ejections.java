package dev.warren.edge.discovery;

import dev.warren.internal.support.MonotonicClock;
import dev.warren.messaging.registry.Instance;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The instances that the {@link Balancer} avoids after a failure. The time doubles with each consecutive failure, and
 * the first success ends it. Thread-safe.
 */
@Singleton
public final class Ejections {

    private static final Logger log = LoggerFactory.getLogger(Ejections.class);

    /** So many entries can only come from instances that are long gone. */
    private static final int CLEANUP_SIZE = 1_000;

    private record Ejection(int failures, Instant until) {}

    private final BalancingSettings settings;
    private final MeterRegistry meters;
    private final Clock clock;
    private final Map<UUID, Ejection> ejections = new ConcurrentHashMap<>();

    Ejections(BalancingSettings settings, MeterRegistry meters, Clock clock) {
        this.settings = settings;
        this.meters = meters;
        this.clock = new MonotonicClock(clock);
        Gauge.builder("warren.gateway.ejected", this, Ejections::count)
                .description("Instances that are currently ejected from load balancing after a failure")
                .register(meters);
    }

    /** Ejects the instance, unless it is ejected already: the calls that were in flight tell nothing new. */
    public void failed(Instance instance, String reason) {
        if (isEjected(instance.id())) {
            return;
        }
        if (ejections.size() >= CLEANUP_SIZE) {
            ejections.keySet().removeIf(id -> !isEjected(id));
        }
        ejections.compute(instance.id(), (id, last) -> ejection(last == null ? 1 : last.failures() + 1));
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

    public void succeeded(Instance instance) {
        // There is rarely anything to remove, and a lookup takes no lock.
        if (ejections.containsKey(instance.id()) && ejections.remove(instance.id()) != null) {
            log.info("Instance {} {} is responding again", instance.service(), instance.id());
        }
    }

    boolean isEjected(UUID instance) {
        Ejection ejection = ejections.get(instance);
        return ejection != null && clock.instant().isBefore(ejection.until());
    }

    private long count() {
        return ejections.keySet().stream().filter(this::isEjected).count();
    }

    private Ejection ejection(int failures) {
        long doubled = settings.ejection().toMillis() << Math.min(failures - 1, 20);
        long millis = Math.min(doubled, settings.longestEjection().toMillis());
        return new Ejection(failures, clock.instant().plusMillis(millis));
    }
}
