package dev.warren.system.tour;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.local.errors.LocalException;
import dev.warren.system.http.Edge;
import dev.warren.users.UserService;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeoutException;

/**
 * Publishes invalid copies of the events of cancelled orders, whose amount is a number instead of a text. They go only
 * to user-service, which has handled the originals, so a corrected copy changes nothing.
 *
 * @param broker connects as a user who may write to every queue
 */
public record Damage(ConnectionFactory broker) {

    static final String TYPE = "order.cancelled.v1";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration CONFIRMED = Duration.ofSeconds(10);
    private static final int COPIES = 3;

    /**
     * Publishes invalid copies for up to three of the newest cancelled orders. Returns their number when the broker has
     * confirmed them.
     *
     * @param user whose orders; empty for any user's
     * @throws LocalException {@code NOTHING_CANCELLED} if there is no such order
     */
    public int ofNewest(Edge gateway, Optional<UUID> user) throws IOException, TimeoutException {
        String whose = user.map(it -> "&userId=" + it).orElse("");
        List<JsonNode> cancelled = gateway.get("/orders?status=CANCELLED&limit=" + COPIES + whose)
                .expect(200)
                .get("items")
                .valueStream()
                .toList();
        if (cancelled.isEmpty()) {
            throw new LocalException(
                    "NOTHING_CANCELLED",
                    "--damage needs a cancelled order, but none was found. Complete the"
                            + " first three steps of the tour on the live page, or cancel an order.");
        }
        return of(cancelled).size();
    }

    /** Returns the ids of the damaged copies, one for each of the orders, when the broker has confirmed them. */
    public Set<String> of(List<JsonNode> cancelled) throws IOException, TimeoutException {
        var messages = new HashSet<String>();
        try (var connection = broker.newConnection("tour");
                var channel = connection.createChannel()) {
            channel.confirmSelect();
            for (JsonNode order : cancelled) {
                String id = UUID.randomUUID().toString();
                channel.basicPublish(
                        "",
                        UserService.DESCRIPTION.participant().queue(),
                        true,
                        properties("/tour", TYPE, id, order.get("id").asText()),
                        body(order));
                messages.add(id);
            }
            channel.waitForConfirmsOrDie(CONFIRMED.toMillis());
            return messages;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LocalException("INTERRUPTED", "interrupted while waiting for the broker's publisher confirm", e);
        }
    }

    private static byte[] body(JsonNode order) throws IOException {
        var total = Map.of(
                "amount",
                new BigDecimal(order.at("/total/amount").asText()),
                "currency",
                order.at("/total/currency").asText());
        return JSON.writeValueAsBytes(Map.of(
                "orderId",
                order.get("id"),
                "userId",
                order.get("userId"),
                "total",
                total,
                "reason",
                order.get("reason")));
    }

    /**
     * Returns valid properties, as a publisher outside the shop would set them.
     *
     * @param source the publisher, such as {@code /tour}
     */
    public static BasicProperties properties(String source, String type, String id, String order) {
        var now = Instant.now();
        var headers = new HashMap<String, Object>();
        headers.put("cloudEvents:specversion", "1.0");
        headers.put("cloudEvents:id", id);
        headers.put("cloudEvents:source", source);
        headers.put("cloudEvents:type", type);
        headers.put("cloudEvents:subject", order);
        headers.put("cloudEvents:time", now.toString());
        headers.put("cloudEvents:correlationid", order);
        headers.put("cloudEvents:sequence", "1");
        return new BasicProperties.Builder()
                .messageId(id)
                .type(type)
                .contentType("application/json")
                .timestamp(Date.from(now))
                .correlationId(order)
                .deliveryMode(2)
                .headers(headers)
                .build();
    }
}
