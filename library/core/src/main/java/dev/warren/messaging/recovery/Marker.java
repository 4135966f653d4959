package dev.warren.messaging.recovery;

import dev.warren.messaging.broker.Delivery;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * The broker's half of the marker.
 *
 * @param broker the same in all markers since the broker has had one
 * @param consumed what the service consumes, for tools that can reach only the broker
 */
@ApiStatus.Internal
public record Marker(UUID id, UUID broker, List<Consumed> consumed) {

    public record Consumed(String queue, String type, Instant since) {}

    byte[] body() {
        return consumed.stream()
                .map(it -> it.since() + "\t" + it.type() + "\t" + it.queue())
                .collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.UTF_8);
    }

    static Marker of(Delivery delivery) {
        return new Marker(
                UUID.fromString(delivery.properties().getMessageId()),
                UUID.fromString(delivery.properties().getCorrelationId()),
                new String(delivery.body(), StandardCharsets.UTF_8)
                        .lines()
                        .map(line -> line.split("\t", -1))
                        .map(it -> new Consumed(it[2], it[1], Instant.parse(it[0])))
                        .toList());
    }
}
