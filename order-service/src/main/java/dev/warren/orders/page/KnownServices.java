package dev.warren.orders.page;

import dev.warren.Warren;
import dev.warren.messaging.registry.Instance;
import dev.warren.messaging.registry.Registry;
import io.micronaut.scheduling.annotation.Scheduled;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Remembers the services that have run, because the registry forgets one as soon as it deregisters. Thread-safe. */
@Singleton
class KnownServices {

    /** Bounds the memory, like the registry's own limit. */
    private static final int MOST = 2_000;

    private final Warren warren;
    private final Map<String, Instance> latest = new TreeMap<>();

    KnownServices(Warren warren) {
        this.warren = warren;
    }

    /** Also runs while no page is open, so that a page that is opened later knows what has stopped. */
    @Scheduled(fixedDelay = "1s")
    synchronized void update() {
        Registry registry = warren.registry();
        for (Instance instance : registry.instances()) {
            if (latest.size() < MOST || latest.containsKey(instance.service())) {
                latest.put(instance.service(), instance);
            }
        }
        // The registry keeps these itself, and their dismissal must not leave them behind as stopped.
        registry.missing().forEach(it -> latest.remove(it.service()));
    }

    /** Returns the latest instance of each service that is running or has deregistered, by name. */
    synchronized List<Instance> all() {
        update();
        return List.copyOf(latest.values());
    }

    /** Has no lasting effect on a service that is running. */
    synchronized void forget(String service) {
        latest.remove(service);
    }
}
