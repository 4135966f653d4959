package com.example.shop;

import dev.warren.spring.WarrenTemplate;
import java.util.List;
import java.util.Map;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.stereotype.Component;

/** Starts the heartbeats that list this instance in the service registry. */
@Component
@ConditionalOnProperty(name = "warren.enabled", matchIfMissing = true)
class Heartbeats implements ApplicationListener<ApplicationReadyEvent> {

    private final WarrenTemplate warren;

    Heartbeats(WarrenTemplate warren) {
        this.warren = warren;
    }

    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
        var settings = event.getApplicationContext().getEnvironment();
        // A test may run without a web server.
        Integer port = settings.getProperty("local.server.port", Integer.class);
        if (port != null) {
            String host = settings.getProperty("server.address", "127.0.0.1");
            // With the console's path, the shop's page shows this service's spans and failed events to operators.
            var links = Map.of("console", "/warren");
            warren.warren().registry().announce(host, port, "1.0", List.of(), links);
        }
    }
}
