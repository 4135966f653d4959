package dev.warren.system.timings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.rabbitmq.client.AMQP;
import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeoutException;

/** Creates dead letters in order-service: repetitions of an order's events whose body is cut off. */
final class BrokenMessages {

    /** Only the letters that are timed have this type, so that a filter separates them from the stored ones. */
    private static final String REPAIRABLE = "payment.captured";

    private final IsolatedShop shop;
    private final ShopClient client;
    private final JsonNode stored;
    private final JsonNode repairable;

    BrokenMessages(IsolatedShop shop, ShopClient client, String order) {
        this.shop = shop;
        this.client = client;
        String events = "/orders/events?order=" + order + "&types=";
        stored = client.get(events + "user.credit-reserved").requiredAt("/items/0");
        repairable = client.get(events + REPAIRABLE).requiredAt("/items/0");
    }

    /** Returns the ID of the last dead letter. */
    String park(int count) throws IOException, TimeoutException {
        return park(stored, count);
    }

    /** Returns the ID of a new dead letter that has been corrected, so that its redrive succeeds. */
    String repaired() throws IOException, TimeoutException {
        String letter = park(repairable, 1);
        var edit = JsonNodeFactory.instance
                .objectNode()
                .put("body", repairable.get("data").toString());
        edit.set("version", client.get("/dead-letters/" + letter).get("version"));
        client.call(200, "PUT /dead-letters/" + letter, edit.toString());
        return letter;
    }

    /** Like {@link #repaired}, once no bulk redrive runs, because only one may. Returns the letter's type. */
    String repairedAlone() throws IOException, TimeoutException {
        await("select 'none' as id where not exists (select from redrives where status = 'RUNNING')");
        repaired();
        return repairableType();
    }

    String repairableType() {
        return repairable.get("type").asText();
    }

    private String park(JsonNode event, int count) throws IOException, TimeoutException {
        String id = "";
        try (var connection = shop.servers.broker().administrator().newConnection();
                var channel = connection.createChannel()) {
            for (int n = 0; n < count; n++) {
                id = UUID.randomUUID().toString();
                channel.basicPublish(
                        "", "order-service.events", properties(event, id), "{".getBytes(StandardCharsets.UTF_8));
            }
        }
        return await("select id::text from dead_letters where message_id = '%s'".formatted(id));
    }

    /** Returns the column {@code id} of a query, as soon as it has a row. */
    private String await(String query) {
        if (!Await.until(ShopClient.TIMEOUT, () -> !ids(query).isEmpty())) {
            throw new LocalException("NOT_MEASURED", "this query returns no row: " + query);
        }
        return ids(query).getFirst();
    }

    private List<String> ids(String query) {
        try (var connection = shop.servers.database().postgres().connectAsSuperuser("orders")) {
            return Sql.select(connection, query, row -> row.text("id"));
        } catch (SQLException e) {
            throw new LocalException("DATABASE_UNREADABLE", query + ": " + e.getMessage(), e);
        }
    }

    private static AMQP.BasicProperties properties(JsonNode event, String id) {
        var headers = new HashMap<String, Object>();
        event.forEachEntry((name, value) -> {
            if (!name.equals("data") && !name.equals("datacontenttype")) {
                headers.put("cloudEvents:" + name, name.equals("id") ? id : value.asText());
            }
        });
        return new AMQP.BasicProperties.Builder()
                .messageId(id)
                .type(event.get("type").asText())
                .contentType("application/json")
                .deliveryMode(2)
                .headers(headers)
                .build();
    }
}
