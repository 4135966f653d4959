package dev.warren.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.console.Depot.Counted;
import dev.warren.console.Depot.Placed;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class BulkActionsIT {

    @AutoClose
    private final Depot depot = new Depot();

    @Test
    void the_largest_groups_come_first_and_their_labels_hold_for_every_member() throws Exception {
        Depot.Instance it = depot.start();
        it.publish(Stream.of("a", "b", "c", "d", "e").map(name -> new Placed(name, "no shelf " + name)));
        it.publish(IntStream.range(0, 7)
                .mapToObj(n -> new Placed("A-" + n, "HTTP %s for A-%s".formatted(n < 4 ? 503 : 404, n))));
        depot.awaitParked(12);

        assertThat(it.getIndexed("dead-letters/groups?limit=2").get("items"))
                .extracting(group ->
                        group.get("count") + " " + group.get("reason").asText().replaceFirst(".*: ", ""))
                .containsExactly("4 HTTP 503 for …", "3 HTTP 404 for …");
    }

    @Test
    void a_bulk_action_affects_exactly_what_was_counted_also_beyond_a_thousand() throws Exception {
        Depot.Instance it = depot.start();
        it.publish(Stream.of(new Placed("first", "no pen")));
        depot.awaitParked(1);
        depot.execute("""
                insert into dead_letters
                select lpad(to_hex(n), 32, '0')::uuid, n, body_hash, type, reason, handler, 1, now(), now(), status, 1, properties, body
                from dead_letters, generate_series(1, 1200) as n""");
        String group = await().until(
                        () -> it.get("dead-letters/groups").at("/items/0"),
                        top -> top.path("count").asInt() == 1201)
                .get("key")
                .asText();
        String outdated =
                it.get("dead-letters/selection?group=" + group).get("token").asText();
        it.post("dead-letters/%s/discard?reason=test".formatted(new UUID(0, 7)));

        assertThat(it.client()
                        .post("/api/dead-letters/redrive?group=%s&selection=%s".formatted(group, outdated), "")
                        .body())
                .contains("SELECTION_CHANGED");

        JsonNode selection = it.get("dead-letters/selection?group=" + group);
        it.publish(Stream.of(new Placed("later", "no pen")));
        depot.awaitParked(1201);
        JsonNode result = it.post("dead-letters/discard?reason=obsolete&group=%s&selection=%s"
                .formatted(group, selection.get("token").asText()));

        assertThat(result.get("discarded").asInt())
                .isEqualTo(selection.get("count").asInt())
                .isEqualTo(1200);
        assertThat(depot.count("dead_letter_audit where note = 'obsolete'")).isEqualTo(1200);
        assertThat(it.get("dead-letters?group=" + group).findValuesAsText("subject"))
                .containsExactly("later");
    }

    @Test
    void discarding_a_group_releases_the_ordered_events_behind_it() throws Exception {
        Depot.Instance it = depot.start();
        it.publish(Stream.of(
                new Counted("a", false), new Counted("a", true), new Counted("b", false), new Counted("b", true)));
        depot.awaitParked(2);
        await().until(() -> depot.count("held_events") == 2);

        it.post("dead-letters/discard?reason=lost&group="
                + it.getIndexed("dead-letters/groups").at("/items/0/key").asText());

        assertThat(depot.count("held_events")).isZero();
        await().until(() -> depot.count("inbox") == 2);
    }

    @Test
    void unanswered_steps_after_the_pivot_are_skipped_singly_or_by_group() throws Exception {
        depot.isCarrierSilent.set(true);
        Depot.Instance it = depot.start();
        it.sell("A-1");
        await().until(() -> depot.count("warren_sagas where status = 'PARKED'") == 1);
        assertThat(it.get("sagas/instance?saga=sale&key=A-1").get("steps").findValuesAsText("maySkip"))
                .containsExactly("false", "true", "true");
        assertThat(it.get("sagas/instance?saga=sale&key=A-1").get("mayCancel").asBoolean())
                .isFalse();
        assertThat(it.client()
                        .post("/api/sagas/cancel?saga=sale&key=A-1&reason=why", "")
                        .body())
                .contains("has sent its pivot pay");

        it.post("sagas/skip?saga=sale&key=A-1&step=ship%5Bpen%5D&reason=by+post");
        await().until(() -> depot.count("warren_sagas where status = 'PARKED'") == 1);
        it.post("sagas/parked/skip?saga=sale&step=ship&reason=by+post");

        assertThat(depot.count("warren_sagas where status = 'COMPLETED'")).isOne();
        assertThat(it.get("sagas/instance?saga=sale&key=A-1").get("steps").findValuesAsText("status"))
                .containsExactly("COMPLETED", "SKIPPED", "SKIPPED");
    }

    @Test
    void parked_sagas_are_repaired_by_group_in_each_of_their_parked_steps() throws Exception {
        Depot.Instance it = depot.start();
        String bothParked = "warren_sagas where status = 'PARKED' and progress::text not like '%RUNNING%'";
        it.sell("A-1");
        it.sell("A-2");
        await().until(() -> depot.count(bothParked) == 2);
        String token = it.get("sagas/parked/selection?saga=sale&step=ship")
                .get("token")
                .asText();
        it.sell("A-3");
        await().until(() -> depot.count(bothParked) == 3);
        depot.isRepaired.set(true);

        assertThat(it.post("sagas/parked/retry?saga=sale&step=ship&selection=" + token)
                        .get("repaired")
                        .asInt())
                .isEqualTo(2);

        await().until(() -> depot.count("warren_sagas where status = 'COMPLETED'") == 2);
        JsonNode afterPivot = it.post("sagas/parked/cancel?saga=sale&step=ship&reason=why");
        assertThat(afterPivot.get("repaired").asInt()).isZero();
        assertThat(afterPivot.get("refused")).hasSize(1);
        it.post("sagas/parked/skip?saga=sale&step=ship&reason=by+post");
        assertThat(depot.count("warren_sagas where status = 'COMPLETED'")).isEqualTo(3);
        assertThat(depot.count("warren_saga_audit where action = 'SKIP' and key = 'A-3'"))
                .isEqualTo(2);
    }
}
