package com.example.receipts;

import com.rabbitmq.client.*;
import io.micronaut.json.JsonMapper;
import io.micronaut.rabbitmq.annotation.*;
import jakarta.inject.Inject;
import java.sql.SQLTransientConnectionException;
import java.util.concurrent.CompletionException;
import org.slf4j.LoggerFactory;

@RabbitListener
class OrderListener {
    @Inject Receipts handler;
    @Inject JsonMapper json;

    /** A return acknowledges the message. An exception requeues it, or would drop it without reQueue. */
    @Queue(value = "receipts.events", reQueue = true, prefetch = 1)
    void receive(byte[] body, BasicProperties properties, Channel channel) throws Exception {
        if (properties.getHeaders() != null && properties.getHeaders().containsKey("warren-replay")) {
            return; // Replayed history must have no effect.
        }
        try {
            // The body is parsed here, because a parameter that Micronaut cannot bind would be requeued forever.
            switch (properties.getType()) {
                case "order.confirmed.v1" ->
                    handler.issue(json.readValue(body, Receipts.OrderConfirmed.class), properties.getMessageId());
                default -> throw new IllegalArgumentException("No handler for " + properties.getType());
            }
        } catch (SQLTransientConnectionException | CompletionException outage) {
            throw outage; // The database or the broker has failed, so the message waits in its queue.
        } catch (Exception failure) {
            LoggerFactory.getLogger(getClass()).error("Parking the message {}", properties.getMessageId(), failure);
            channel.confirmSelect();
            channel.basicPublish("receipts.own", "receipts.events.dead", (AMQP.BasicProperties) properties, body);
            channel.waitForConfirmsOrDie(30_000);
        }
    }
}
