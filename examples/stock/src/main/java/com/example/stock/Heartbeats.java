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
    private final Operators operators;

    Heartbeats(WarrenTemplate warren, Operators operators) {
        this.warren = warren;
        this.operators = operators;
    }

    @Override
    public void onApplicationEvent(ServerStartupEvent event) {
        var server = event.getSource();
        // Otherwise a secured shop forwards only an operator's requests, and a checkout could not read the articles.
        warren.warren().registry().checksTokens(operators.checksTokens());
        // With the console's path, the shop's page shows this service's spans and failed events to operators.
        var links = Map.of("console", "/warren");
        warren.warren().registry().announce(server.getHost(), server.getPort(), "1.0", List.of(), links);
    }
}
