package dev.warren.internal.recovery;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The broker's half of the marker.
 *
 * @param broker the same in all markers since the broker has had one
 * @param journalSince from this time on, the journal is known not to have been deleted
 * @param consumed what the service consumes, for tools that can reach only the broker
 */
public record Marker(UUID id, UUID broker, Instant journalSince, List<Consumed> consumed) {

    static final String JOURNAL_SINCE = "warren-journal-since";

    public record Consumed(String queue, String type, Instant since) {}

    /** Returns when the id of a marker or a broker was created, or the epoch for the random ids of earlier releases. */
    static Instant timeOf(UUID id) {
        return id.version() == 7 ? Instant.ofEpochMilli(id.getMostSignificantBits() >>> 16) : Instant.EPOCH;
    }

    Set<String> queues() {
        return consumed.stream().map(Consumed::queue).collect(Collectors.toSet());
    }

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
                Headers.of(delivery.properties()).get(JOURNAL_SINCE) instanceof Long it
                        ? Instant.ofEpochMilli(it)
                        : Instant.MAX,
                new String(delivery.body(), StandardCharsets.UTF_8)
                        .lines()
                        .map(line -> line.split("\t", -1))
                        .map(cells -> new Consumed(cells[2], cells[1], Instant.parse(cells[0])))
                        .toList());
    }
}
