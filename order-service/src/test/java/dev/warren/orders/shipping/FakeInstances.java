package dev.warren.orders.shipping;

import dev.warren.edge.discovery.LiveInstances;
import dev.warren.messaging.registry.Instance;
import dev.warren.messaging.registry.Profile;
import io.micronaut.context.annotation.Primary;
import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A registry with a current payment-service, and a {@code stock} that consumes neither shipments nor returns. */
@Singleton
@Primary
@Requires(property = FakeInstances.SETTING)
public final class FakeInstances implements LiveInstances {

    public static final String SETTING = "test.fake-instances";

    private final List<Instance> instances = List.of(
            instance("payment-service", "order.cancelled.v1", "order.items-returned.v1"),
            instance("stock", "order.cancelled.v1", "order.fulfilled.v1"));

    static Instance instance(String service, String... consumes) {
        var profile = new Profile(true, false, List.of(), List.of(consumes), List.of(), Map.of());
        return new Instance(
                service,
                UUID.randomUUID(),
                "127.0.0.1",
                0,
                "1",
                Instant.EPOCH,
                List.of(),
                Instant.now(),
                Instance.State.UP,
                profile);
    }

    @Override
    public List<Instance> all() {
        return instances;
    }
}
