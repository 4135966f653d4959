package dev.warren.internal.runtime;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The meters of one instance in a registry that other instances may share. A registry keeps only the first meter with a
 * given name and tags, so each instance has its own value of the tag {@code service}. An additional tag would not do,
 * because Prometheus requires the same tag keys for one name. Thread-safe.
 */
public final class InstanceMeters {
    private static final Logger log = LoggerFactory.getLogger(InstanceMeters.class);
    private static final List<InstanceMeters> open = new ArrayList<>();

    private final MeterRegistry shared;
    private final String tag;
    private final CompositeMeterRegistry own = new CompositeMeterRegistry();

    private InstanceMeters(MeterRegistry shared, String tag) {
        this.shared = shared;
        this.tag = tag;
        own.config().commonTags("service", tag);
        own.add(shared);
    }

    /** Takes the first free value of {@code service}, {@code service@vhost}, {@code service@vhost#2} and so on. */
    public static InstanceMeters open(MeterRegistry shared, String service, String vhost) {
        synchronized (open) {
            List<String> taken = using(shared).stream().map(it -> it.tag).toList();
            String tag = service;
            for (int number = 1; taken.contains(tag); number++) {
                tag = service + "@" + vhost + (number == 1 ? "" : "#" + number);
            }
            if (!tag.equals(service)) {
                log.info(
                        "Another instance of {} uses the meter registry, so this one has the tag service={}",
                        service,
                        tag);
            }
            var meters = new InstanceMeters(shared, tag);
            open.add(meters);
            return meters;
        }
    }

    private static List<InstanceMeters> using(MeterRegistry shared) {
        return open.stream().filter(it -> it.shared.equals(shared)).toList();
    }

    /** Returns the registry in which the instance creates its meters. */
    public CompositeMeterRegistry registry() {
        return own;
    }

    /** Removes the meters from the shared registry, and frees the tag. A second call does nothing. */
    public void close() {
        synchronized (open) {
            if (!open.remove(this)) {
                return;
            }
            // The console's statistics stay readable.
            own.getRegistries().stream()
                    .filter(it -> !it.equals(shared))
                    .toList()
                    .forEach(own::remove);
            own.clear();
            own.remove(shared);
            // In warren.registry.instances the tag names the service that is counted, so all instances have the same
            // gauges. Adding the registry again creates those that were just removed.
            using(shared).forEach(other -> other.own.remove(shared).add(shared));
        }
    }
}
