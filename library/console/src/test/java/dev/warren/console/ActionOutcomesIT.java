package dev.warren.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.console.Depot.Counted;
import dev.warren.console.Depot.Placed;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the API reports where an action has not had the effect that an operator may expect. */
@Tag("slow")
class ActionOutcomesIT {

    @AutoClose
    private final Depot depot = new Depot();

    private Depot.Instance it;

    @BeforeEach
    void start() throws Exception {
        it = depot.start();
    }

    @Test
    void a_skipped_event_is_handled_only_under_a_new_id_even_if_its_redrive_came_first() throws Exception {
        it.publish(Stream.of(new Counted("a", false), new Counted("a", true)));
        depot.awaitParked(1);
        await().until(() -> depot.count("held_events") == 1);
        String letter = firstLetter();
        depot.isRepaired.set(true);
        depot.execute("update dead_letters set status = 'REDRIVEN'");

        it.post("held/%s/skip".formatted(it.get(letter).get("messageId").asText()));

        assertThat(it.post(letter + "/forecast").get("summary").asText()).startsWith("0 of 1");
        assertThat(refusal(letter + "/redrive", "")).contains("DUPLICATE_ID", "new message id");
        it.post(letter
                + "/edit?version=%s&messageId=%s".formatted(it.get(letter).get("version"), UUID.randomUUID()));
        it.post(letter + "/redrive");
        await().until(() -> it.get(letter).get("status").asText().equals("HANDLED"));
    }

    @Test
    void an_invalid_edit_is_refused_and_valid_ones_can_be_reverted() throws Exception {
        it.publish(Stream.of(new Placed("A-1", "no pen")));
        depot.awaitParked(1);
        String letter = firstLetter();
        JsonNode before = it.get(letter);

        for (String change : new String[] {
            "'body': ''", "'body': '{'", "'body': '{} x'", "'messageId': 'abc'", "'headers': {'': 'x'}"
        }) {
            assertThat(refusal(letter + "/edit", "{'version': 1, %s}".formatted(change)))
                    .contains("INVALID_EDIT");
        }
        it.post(letter + "/edit?version=1&body=%7B%7D&messageId=" + UUID.randomUUID());
        JsonNode edited = it.post(letter + "/edit?version=2&type=depot.other.v1");
        JsonNode reverted = it.post(letter + "/revert");

        for (String part : new String[] {"body", "messageId", "type", "headers"}) {
            assertThat(edited.get("original").get(part))
                    .isEqualTo(reverted.get(part))
                    .isEqualTo(before.get(part))
                    .isNotEqualTo(edited.get(part));
        }
    }

    @Test
    void a_forecast_has_one_line_for_each_cause_and_a_bulk_redrive_names_its_paused_handler() throws Exception {
        it.publish(IntStream.range(0, 3).mapToObj(n -> new Placed("A-" + n, "no shelf for A-" + n)));
        depot.awaitParked(3);
        assertThat(it.post("dead-letters/forecast").get("failing").toString()).endsWith("no shelf for …\":3}");
        String token = it.get("dead-letters/selection").get("token").asText();
        it.post("handlers/pause?name=pack");

        String id = it.post("dead-letters/redrive?selection=" + token).get("id").asText();

        await().until(() ->
                it.get("dead-letters/groups").at("/redrives/0/outcome").asText().startsWith("handler pack is paused"));
        assertThat(refusal("dead-letters/redrive?selection=" + token, "")).contains("REDRIVE_RUNNING", id);
        depot.isRepaired.set(true);
        it.post("handlers/resume?name=pack");
        await().until(() -> it.get("dead-letters/redrives/" + id).get("handled").asInt() == 3);
    }

    @Test
    void a_database_that_does_not_answer_is_reported_and_no_change_waits_for_it() throws Exception {
        var taken = new ArrayList<Connection>();
        while (taken.size() < depot.database.getMaximumPoolSize()) {
            taken.add(depot.database.getConnection());
        }

        JsonNode overview = it.get("overview");
        String pause = refusal("handlers/pause?name=pack", "");

        for (Connection connection : taken) {
            connection.close();
        }
        assertThat(overview.at("/health/database").asText()).startsWith("no response");
        assertThat(pause).contains("DATABASE_UNAVAILABLE");
        await().until(() -> it.get("overview").at("/health/database").asText().equals("up"));
        assertThat(it.get("overview").at("/health/handlers/pack").asText()).isEqualTo("up");
    }

    private String firstLetter() throws Exception {
        return "dead-letters/" + it.get("dead-letters").at("/items/0/id").asText();
    }

    private String refusal(String route, String json) throws Exception {
        Client.Response response = it.client().post("/api/" + route, json.replace('\'', '"'));
        assertThat(response.status()).as(response.body()).isGreaterThanOrEqualTo(400);
        return response.body();
    }
}
