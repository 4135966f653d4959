package com.example.receipts;

import module java.base;
import io.micronaut.context.event.ShutdownEvent;
import io.micronaut.runtime.event.annotation.EventListener;
import io.micronaut.runtime.server.EmbeddedServer;
import io.micronaut.scheduling.annotation.Scheduled;
import jakarta.inject.*;

@Singleton
class Heartbeats {
    @Inject Clients.Registry registry;
    @Inject EmbeddedServer server;
    private final String instance = UUID.randomUUID().toString(), startedAt = Instant.now().toString();
    private final AtomicLong sequence = new AtomicLong();

    @Scheduled(initialDelay = "1s", fixedDelay = "5s")
    void beat() {
        send("registry.heartbeat.v1", Map.of("instanceId", instance, "service", "receipts", "version", "1.0",
                "address", server.getHost(), "port", server.getPort(), "startedAt", startedAt, "interval", "PT5S"));
    }

    @EventListener
    void leave(ShutdownEvent event) {
        send("registry.left.v1", Map.of("instanceId", instance, "service", "receipts"));
    }

    private void send(String type, Map<String, Object> data) {
        String id = UUID.randomUUID().toString();
        registry.publish(type, id, Clients.cloudEvent(type, id, sequence.incrementAndGet(), Map.of()), data)
                .orTimeout(5, TimeUnit.SECONDS).join();
    }
}
