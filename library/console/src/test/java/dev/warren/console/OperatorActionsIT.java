package dev.warren.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.console.Depot.Invoiced;
import dev.warren.console.Depot.OrderId;
import dev.warren.console.Depot.Placed;
import dev.warren.console.Depot.Reminder;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OperatorActionsIT {

    private static Depot depot;
    private static Depot.Instance it;

    @BeforeAll
    static void start() throws Exception {
        depot = new Depot();
        it = depot.start();
    }

    @AfterAll
    static void stop() throws Exception {
        depot.close();
    }

    @Test
    void a_waiting_retry_starts_now_but_a_delayed_event_does_not() throws Exception {
        it.publish(Stream.of(new Invoiced(new OrderId("A-1"))));
        String first = awaitRetryAfterAttempt(1);
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        UUID delayed =
                it.warren().transact(transaction -> it.warren().publishAt(tomorrow, transaction, new Reminder(1)));

        it.post("scheduled/%s/retry".formatted(first));

        awaitRetryAfterAttempt(2);
        for (Object other : new Object[] {first, delayed}) {
            assertThat(it.client()
                            .post("/api/scheduled/%s/retry".formatted(other), "")
                            .status())
                    .isEqualTo(404);
        }
        assertThat(depot.count("warren_console_audit where action = 'RETRIED'")).isOne();
    }

    @Test
    void a_delayed_event_is_sent_now_with_the_current_time_and_is_audited_with_its_subject() throws Exception {
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        UUID delayed = it.warren()
                .transact(transaction -> it.warren().publishAt(tomorrow, transaction, new Placed("D-1", "no tape")));

        it.post("scheduled/%s/send".formatted(delayed));

        String letter = "dead-letters/"
                + await().until(() -> it.get("dead-letters?reason=tape").at("/items/0/id"), JsonNode::isTextual)
                        .asText();
        assertThat(Instant.parse(it.get(letter).at("/headers/cloudEvents:time").asText()))
                .isBefore(tomorrow.minus(Duration.ofHours(1)));
        assertThat(depot.count("warren_console_audit where action = 'SENT_EARLY' and target ~ 'about D-1'"))
                .isOne();
        depot.execute("delete from dead_letters");
    }

    private static String awaitRetryAfterAttempt(int attempt) {
        return await().until(
                        () -> it.get("search?q=A-1").at("/waiting/0"),
                        found -> found.path("kind").asText().equals("RETRY")
                                && found.path("why").asText().startsWith("Attempt " + attempt))
                .get("id")
                .asText();
    }

    @Test
    void a_discarded_dead_letter_is_restored_to_its_group_once() throws Exception {
        it.publish(Stream.of(new Placed("B-1", "no box")));
        depot.awaitParked(1);
        String letter =
                "dead-letters/" + it.get("dead-letters").at("/items/0/id").asText();
        it.post(letter + "/discard?reason=mistake");

        JsonNode restored = it.post(letter + "/restore");

        assertThat(restored.get("status").asText()).isEqualTo("PARKED");
        assertThat(restored.at("/auditLog/1/action").asText()).isEqualTo("RESTORED");
        assertThat(it.client().get("/api/activity?limit=1").body()).contains("RESTORED", "about B-1");
        assertThat(it.getIndexed("dead-letters/groups").at("/items/0/count").asInt())
                .isOne();
        assertThat(it.client().post("/api/" + letter + "/restore", "").body()).contains("is PARKED, not DISCARDED");
    }

    @Test
    void parked_sagas_show_their_reasons_in_the_list_and_in_the_selection() throws Exception {
        it.sell("C-1");
        it.sell("C-2");
        await().until(() ->
                depot.count("warren_sagas where status = 'PARKED' and progress::text not like '%RUNNING%'") == 2);

        assertThat(it.get("sagas/waiting?saga=sale&status=PARKED&step=ship").findValuesAsText("reason"))
                .hasSize(2)
                .allMatch(reason -> reason.contains("the carrier refuses the login"));
        assertThat(it.get("sagas/parked/selection?saga=sale&step=ship")
                        .get("causes")
                        .toString())
                .endsWith("the carrier refuses the login\":2}");
    }
}
