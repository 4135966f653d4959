package com.example.stock;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.Warren;
import dev.warren.local.TestClient;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.micronaut.WarrenTemplate;
import io.micronaut.context.ApplicationContext;
import io.micronaut.runtime.server.EmbeddedServer;
import java.util.HashMap;
import java.util.Map;

/** The running service, on a real broker and database that the test kit finds or starts. */
record Instance(ApplicationContext beans, TestClient http) implements AutoCloseable {

    static Instance start(TestDatabase database, TestVhost broker, Map<String, Object> more) {
        var settings = new HashMap<String, Object>(database.settings());
        settings.put("rabbitmq.uri", broker.amqpUri().toString());
        settings.put("micronaut.server.port", -1);
        // A replay does not wait for events that are scheduled for later.
        settings.put("stock.recheck-delay", "0s");
        settings.putAll(more);
        var server = ApplicationContext.run(EmbeddedServer.class, settings);
        return new Instance(server.getApplicationContext(), new TestClient(server.getURI()));
    }

    Warren warren() {
        return beans.getBean(WarrenTemplate.class).warren();
    }

    TestClient.Answer set(String sku, Object onHand, String... headers) {
        return http.send("PUT", "/articles/" + sku, "{\"onHand\": " + onHand + "}", headers);
    }

    TestClient.Answer untrack(String sku) {
        return http.send("PUT", "/articles/" + sku, "{\"tracked\": false}");
    }

    int deliver(String sku, String key, Object quantity) {
        String body = "{\"quantity\": " + quantity + "}";
        return http.send("POST", "/articles/" + sku + "/deliveries", body, "Idempotency-Key", key).status();
    }

    int correct(Object order, String state) {
        return http.send("PUT", "/reservations/" + order, "{\"state\": \"" + state + "\"}").status();
    }

    String units(String sku) {
        JsonNode article = http.get("/articles/" + sku).json(200);
        return article.get("available") + " of " + article.get("onHand") + " available";
    }

    @Override
    public void close() {
        beans.close();
    }
}
