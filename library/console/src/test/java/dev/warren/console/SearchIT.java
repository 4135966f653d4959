package dev.warren.console;

import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.console.Depot.Counted;
import dev.warren.console.Depot.Invoiced;
import dev.warren.console.Depot.OrderId;
import dev.warren.console.Depot.Placed;
import dev.warren.console.Depot.Reminder;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SearchIT {

    @AutoClose
    private final Depot depot = new Depot();

    @Test
    void one_id_finds_everything_that_the_service_holds_for_it() throws Exception {
        Depot.Instance it = depot.start();
        for (String order : List.of("4711", "4712")) {
            it.publish(Stream.of(
                    new Placed(order, "no pen"),
                    new Invoiced(new OrderId(order)),
                    new Counted(order, false),
                    new Counted(order, true)));
            it.warren()
                    .transact(tx -> it.warren()
                            .publishAt(Instant.now().plus(ofDays(1)), tx, new Reminder(Long.parseLong(order))));
            it.sell(order);
            sendPlain("import-" + order, "{\"order\": \"%s\", \"quantity\": 1}".formatted(order));
            sendPlain("broken-" + order, "{\"quantity\": \"many\", \"order\": \"%s\"}".formatted(order));
        }
        depot.awaitParked(8);

        await().untilAsserted(() -> assertThat(it.get("search?q=4711").get("waiting"))
                .extracting(row ->
                        row.get("kind").asText() + " " + row.get("subject").asText())
                .containsExactlyInAnyOrder("RETRY 4711", "HELD 4711", "DELAYED 4711"));
        JsonNode found = it.getIndexed("search?q=4711");
        assertThat(found.get("deadLetters").findValuesAsText("subject"))
                .containsExactlyInAnyOrder("4711", "4711", "4711", "null");
        assertThat(found.get("sagas").findValuesAsText("key")).containsExactly("4711");
        assertThat(it.getIndexed("search?q=import-4712").get("deadLetters").findValuesAsText("subject"))
                .containsExactly("4712");
        assertThat(it.getIndexed("search?q=471").findValues("id")).isEmpty();

        for (JsonNode row : found.get("waiting")) {
            String kind = row.get("kind").asText();
            JsonNode page = it.get((kind.equals("HELD") ? "held/" : "scheduled/")
                    + row.get("id").asText());
            assertThat(page.get("body").asText()).contains("4711");
            assertThat(page.at("/headers/cloudEvents:type")).isEqualTo(row.get("type"));
            assertThat(page.get("why").asText())
                    .contains(
                            Map.of("RETRY", "the printer is offline", "HELD", "previous event", "DELAYED", "scheduled")
                                    .get(kind));
            assertThat(it.getIndexed("search?q=" + row.get("messageId").asText())
                            .findValues("id"))
                    .contains(row.get("id"));
            assertThat(it.get(kind.equals("HELD") ? "held" : "scheduled?kind=" + kind)
                            .findValuesAsText("subject"))
                    .containsExactlyInAnyOrder("4711", "4712");
        }
        String missing = it.get("held").at("/items/0/event").asText();
        assertThat(it.getIndexed("search?q=" + missing)
                        .at("/deadLetters/0/reason")
                        .asText())
                .contains("unreadable");
    }

    @Test
    void an_event_that_the_broker_has_not_confirmed_is_found_and_cannot_be_cancelled() throws Exception {
        Depot.Instance it = depot.start();
        UUID id = it.warren()
                .transact(tx -> it.warren().publishAt(Instant.now().plus(ofDays(1)), tx, new Reminder(4711)));
        depot.execute(
                "update outbox set said_at = now() - interval '1 hour', claimed_at = now() + interval '100 seconds'");

        assertThat(it.getIndexed("search?q=4711").at("/waiting/0/kind").asText())
                .isEqualTo("UNSENT");
        assertThat(it.get("scheduled?kind=UNSENT").findValuesAsText("subject")).containsExactly("4711");
        assertThat(it.client()
                        .post("/api/scheduled/%s/cancel".formatted(id), "")
                        .status())
                .isEqualTo(404);
    }

    @Test
    void an_edited_or_unreadable_dead_letter_keeps_a_true_subject() throws Exception {
        Depot.Instance it = depot.start();
        it.publish(Stream.of(new Placed("A-1", "no pen")));
        sendPlain("import", "{\"order\": \"B-1\", \"quantity\": 1}");
        depot.awaitParked(2);

        edit(it, "A-1", "{\"order\": \"A-1\", \"failure\": []}");
        edit(it, "B-1", "{\"order\": \"B-2\", \"quantity\": 1}");

        assertThat(it.get("dead-letters").findValuesAsText("subject")).containsExactlyInAnyOrder("A-1", "B-2");
        assertThat(it.getIndexed("search?q=B-1").get("deadLetters")).isEmpty();
        assertThat(it.getIndexed("search?q=B-2").get("deadLetters")).hasSize(1);
    }

    private static void edit(Depot.Instance it, String order, String body) throws IOException {
        String id = it.getIndexed("search?q=" + order).at("/deadLetters/0/id").asText();
        it.post("dead-letters/%s/edit?version=1&body=%s"
                .formatted(id, URLEncoder.encode(body, StandardCharsets.UTF_8)));
    }

    private void sendPlain(String id, String json) throws Exception {
        var broker = new ConnectionFactory();
        broker.setUri(depot.vhost.amqpUri());
        try (var connection = broker.newConnection()) {
            var properties = new BasicProperties.Builder().messageId(id).build();
            connection
                    .createChannel()
                    .basicPublish("amq.topic", "imports", properties, json.getBytes(StandardCharsets.UTF_8));
        }
    }
}
