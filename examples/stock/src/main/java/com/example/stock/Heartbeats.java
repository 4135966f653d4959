package com.example.stock;

import dev.warren.micronaut.WarrenTemplate;
import io.micronaut.context.annotation.Requires;
import io.micronaut.context.event.ApplicationEventListener;
import io.micronaut.runtime.server.event.ServerStartupEvent;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;

/** Starts the heartbeats that list this instance in the service registry. */
@Singleton
@Requires(property = "warren.enabled", notEquals = "false")
class Heartbeats implements ApplicationEventListener<ServerStartupEvent> {

    private final WarrenTemplate warren;

    Heartbeats(WarrenTemplate warren) {
        this.warren = warren;
    }

    @Override
    public void onApplicationEvent(ServerStartupEvent event) {
        var server = event.getSource();
        // With the console's path, the shop's page shows this service's spans and failed events to operators.
        var links = Map.of("console", "/warren");
        warren.warren().registry().announce(server.getHost(), server.getPort(), "1.0", List.of(), links);
    }
}
