package dev.warren.edge.testing;

import dev.warren.edge.discovery.LiveInstances;
import dev.warren.messaging.registry.Instance;
import dev.warren.messaging.registry.Instance.State;
import dev.warren.messaging.registry.Profile;
import io.micronaut.context.annotation.Replaces;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/** Who is alive, as far as the tiny service hears: whom a test adds. */
@Singleton
@Replaces(LiveInstances.class)
public final class Announced implements LiveInstances {

    private static final Instant STARTED = Instant.parse("2026-01-31T12:00:00Z");

    private final List<Instance> live = new CopyOnWriteArrayList<>();

    @Override
    public List<Instance> all() {
        return live;
    }

    /** The same instance, as if it had registered over HTTP and declared that it checks tokens. */
    public static Instance foreign(Instance it) {
        return with(it, new Profile(true, true, List.of(), List.of(), List.of(), Map.of()).withChecksTokens(true));
    }

    public static Instance with(Instance it, Profile profile) {
        return new Instance(
                it.service(),
                it.id(),
                it.address(),
                it.port(),
                it.version(),
                it.startedAt(),
                it.routes(),
                it.lastSeen(),
                it.state(),
                profile);
    }

    /** One on this machine that is up. */
    public static Instance instance(String service, int port, String... routes) {
        return instance(service, "127.0.0.1", port, routes);
    }

    public static Instance instance(String service, String address, int port, String... routes) {
        var id = UUID.randomUUID();
        return new Instance(service, id, address, port, "0", STARTED, List.of(routes), STARTED, State.UP);
    }
}
