package dev.warren.system.bench.contest;

import com.fasterxml.uuid.Generators;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Connection;
import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** The CloudEvents that every contestant consumes in one round of a scenario. An event has the id of its order. */
record OrderMessages(List<UUID> orders, Instant time, boolean isOrdered) {

    static final String EXCHANGE = "order.events";
    static final String TYPE = "order.placed.v1";

    private static final int PERSISTENT = 2;

    /** Makes the body 300 bytes long. */
    private static final String ITEM = "x".repeat(242);

    private static final int SUBJECTS = 1_000;

    /** The ids begin with the time, as those of Warren's publisher do. */
    static OrderMessages random(int count, boolean isOrdered) {
        var ids = Generators.timeBasedEpochGenerator();
        return new OrderMessages(Stream.generate(ids::generate).limit(count).toList(), Instant.now(), isOrdered);
    }

    /** Blocks until the broker has confirmed all messages. */
    void publish(Connection broker) throws IOException {
        try (var channel = broker.createChannel()) {
            channel.confirmSelect();
            for (int i = 0; i < orders.size(); i++) {
                UUID order = orders.get(i);
                String body = "{\"order\":\"%s\",\"item\":\"%s\"}".formatted(order, ITEM);
                channel.basicPublish(EXCHANGE, TYPE, properties(i), body.getBytes(StandardCharsets.UTF_8));
            }
            channel.waitForConfirmsOrDie(Await.LIMIT.toMillis());
        } catch (TimeoutException e) {
            throw new IOException("The broker did not confirm %s messages in time".formatted(orders.size()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while waiting for the broker's confirms", e);
        }
    }

    private BasicProperties properties(int position) {
        UUID order = orders.get(position);
        var headers = new HashMap<String, Object>(Map.of(
                "cloudEvents:specversion",
                "1.0",
                "cloudEvents:id",
                order.toString(),
                "cloudEvents:source",
                "/shop",
                "cloudEvents:type",
                TYPE,
                "cloudEvents:subject",
                orders.get(isOrdered ? position % SUBJECTS : position).toString(),
                "cloudEvents:sequence",
                "1",
                "cloudEvents:time",
                time.toString()));
        if (isOrdered) {
            headers.put(
                    "cloudEvents:predecessors",
                    position < SUBJECTS ? "" : TYPE + "=" + orders.get(position - SUBJECTS));
        }
        return new BasicProperties.Builder()
                .messageId(order.toString())
                .type(TYPE)
                .contentType("application/json")
                .deliveryMode(PERSISTENT)
                .headers(headers)
                .build();
    }

    /** @throws LocalException {@code NOT_IN_ORDER} if an ordered event was stored before its predecessor */
    void requireOrder(String contestant, List<UUID> rows) {
        var positions = new HashMap<UUID, Integer>();
        rows.forEach(row -> positions.put(row, positions.size()));
        for (int i = SUBJECTS; isOrdered && i < orders.size(); i++) {
            if (positions.getOrDefault(orders.get(i), 0) < positions.getOrDefault(orders.get(i - SUBJECTS), 0)) {
                throw new LocalException(
                        "NOT_IN_ORDER",
                        "%s handled event %s before its predecessor".formatted(contestant, orders.get(i)));
            }
        }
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
