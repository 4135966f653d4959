package com.example.receipts;

import module java.base;
import io.micronaut.rabbitmq.annotation.*;

/** A future completes with the broker's confirm. Add no void method: its unclaimed confirm would count for another. */
class Clients {
    @RabbitClient("receipts.events")
    @RabbitProperty(name = "deliveryMode", value = "2")
    interface Events {
        CompletableFuture<Void> publish(@Binding String type, String messageId,
                @RabbitHeaders Map<String, Object> headers, Receipts.ReceiptIssued data);
    }

    @RabbitClient("registry")
    interface Registry {
        CompletableFuture<Void> publish(@Binding String type, String messageId,
                @RabbitHeaders Map<String, Object> headers, Map<String, Object> data);
    }

    static Map<String, Object> cloudEvent(String type, String id, long sequence, Map<String, String> more) {
        var attributes = new HashMap<String, String>(more);
        attributes.putAll(Map.of("specversion", "1.0", "id", id, "source", "/receipts", "type", type,
                "time", Instant.now().toString(), "sequence", Long.toString(sequence)));
        return attributes.keySet().stream().collect(Collectors.toMap(name -> "cloudEvents:" + name, attributes::get));
    }
}
