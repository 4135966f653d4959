package dev.warren.system.bench;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Connection;
import dev.warren.local.Await;
import dev.warren.local.LocalException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** The CloudEvents that every contestant consumes in one round of a scenario. An event has the id of its order. */
record OrderMessages(List<UUID> orders, Instant time) {

    static final String EXCHANGE = "order.events";
    static final String TYPE = "order.placed.v1";

    private static final int PERSISTENT = 2;

    /** Makes the body 300 bytes long. */
    private static final String ITEM = "x".repeat(242);

    static OrderMessages random(int count) {
        return new OrderMessages(Stream.generate(UUID::randomUUID).limit(count).toList(), Instant.now());
    }

    /** Blocks until the broker has confirmed all messages. */
    void publish(Connection broker) throws IOException {
        try (var channel = broker.createChannel()) {
            channel.confirmSelect();
            for (UUID order : orders) {
                String body = "{\"order\":\"%s\",\"item\":\"%s\"}".formatted(order, ITEM);
                channel.basicPublish(EXCHANGE, TYPE, properties(order), body.getBytes(StandardCharsets.UTF_8));
            }
            channel.waitForConfirmsOrDie(Await.LIMIT.toMillis());
        } catch (TimeoutException e) {
            throw new IOException("The broker did not confirm %s messages in time".formatted(orders.size()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while waiting for the broker's confirms", e);
        }
    }

    private BasicProperties properties(UUID order) {
        return new BasicProperties.Builder()
                .messageId(order.toString())
                .type(TYPE)
                .contentType("application/json")
                .deliveryMode(PERSISTENT)
                .headers(Map.ofEntries(
                        Map.entry("cloudEvents:specversion", "1.0"),
                        Map.entry("cloudEvents:id", order.toString()),
                        Map.entry("cloudEvents:source", "/shop"),
                        Map.entry("cloudEvents:type", TYPE),
                        Map.entry("cloudEvents:subject", order.toString()),
                        Map.entry("cloudEvents:sequence", "1"),
                        Map.entry("cloudEvents:time", time.toString())))
                .build();
    }

    /** @throws LocalException {@code NOT_STORED_ONCE} unless there is exactly one row for each order, and no other */
    void requireStoredOnce(String contestant, List<UUID> rows) {
        var missing = new HashSet<>(orders);
        int surplus = 0;
        for (UUID row : rows) {
            if (!missing.remove(row)) {
                surplus++;
            }
        }
        if (!missing.isEmpty() || surplus > 0) {
            throw new LocalException(
                    "NOT_STORED_ONCE",
                    "%s was sent %s messages; missing rows: %s, duplicate or unknown rows: %s"
                            .formatted(contestant, orders.size(), missing.size(), surplus));
        }
    }
}
