package dev.warren.edge.services;

import dev.warren.messaging.registry.Instance;
import dev.warren.messaging.registry.Profile;
import io.micronaut.core.annotation.Introspected;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * An instance as callers see it.
 *
 * @param ready whether it wants to be called
 * @param foreign whether it was registered by HTTP or found in Kubernetes, and is no edge
 * @param documents links to its {@code openapi} and {@code asyncapi}, where it has them
 */
@Introspected
@Schema(name = "ServicesController.LiveInstance")
public record LiveInstance(
        String name,
        UUID id,
        String address,
        int port,
        String version,
        Instant startedAt,
        Instant lastSeen,
        Instance.State state,
        boolean ready,
        boolean foreign,
        List<String> routes,
        List<String> publishes,
        List<String> consumes,
        List<String> answers,
        Map<String, String> documents) {

    public static LiveInstance of(Instance it) {
        Profile told = it.profile();
        return new LiveInstance(
                it.service(),
                it.id(),
                it.address(),
                it.port(),
                it.version(),
                it.startedAt(),
                it.lastSeen(),
                it.state(),
                told.ready(),
                told.foreign(),
                it.routes(),
                told.publishes(),
                told.consumes(),
                told.answers(),
                told.documents());
    }
}
