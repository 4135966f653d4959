package dev.warren.orders.feed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.orders.RunningOrderService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Positions in the journal, as pages and the feed give and take them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class EventPagesIT {

    private static final String SENT = "notification.sent.v1";

    @AutoClose
    private final RunningOrderService service = RunningOrderService.start(Map.of());

    private String position = "";

    @BeforeAll
    void an_empty_journal_has_a_position_from_which_no_event_is_missed() throws Exception {
        JsonNode empty = await().until(() -> service.get("/orders/events"), it -> it.status() == 200)
                .json();
        assertThat(empty.get("items")).isEmpty();
        position = empty.get("position").asText();
        assertThat(positionOfQuietFeed("")).isEqualTo(position);

        String id = publish(SENT);

        assertThat(read("", 1)).containsExactly(id);
        assertThat(service.get("/orders/events").json(200).at("/items/0/id").asText())
                .isEqualTo(id);
    }

    @Test
    void pages_return_each_matching_event_once_although_most_entries_do_not_match() throws Exception {
        var expected =
                new ArrayList<>(Stream.generate(() -> publish(SENT)).limit(5).toList());
        service.publishMany("notification.failed.v1", 2_100);
        service.publish(
                "notification.events", new BasicProperties.Builder().type(SENT).build(), new byte[1]);
        expected.add(publish(SENT));

        assertThat(read("&types=notification.sent&limit=2", 6)).isEqualTo(expected);

        JsonNode last = service.get("/orders/events?after=" + position).json(200);
        assertThat(last).hasToString("{\"items\":[],\"position\":\"%s\",\"more\":false}".formatted(position));
    }

    @Test
    void a_quiet_feed_gives_a_position_that_the_feed_and_the_pages_accept() throws Exception {
        String quiet = positionOfQuietFeed("&positions=true");
        String id = publish(SENT);

        try (var resumed = FeedClient.of(service.uri(), "?types=" + SENT, null, quiet)) {
            resumed.awaitIds(List.of(id));
            assertThat(resumed.types()).containsExactly(SENT);
            position = quiet;
            assertThat(read("", 1)).containsExactly(id);
            assertThat(position).isEqualTo(resumed.lastId());
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1_000_000})
    void a_position_of_another_journal_is_gone(long offset) {
        service.get("/orders/events?after=" + offset + "-" + UUID.randomUUID()).problem(410, "POSITION_NOT_RETAINED");
    }

    @Test
    void a_malformed_position_is_refused() {
        service.get("/orders/events?after=7").problem(400, "INVALID_VALUE");
    }

    /** Returns the id of an event with data, which is all that some clients look at. */
    private String positionOfQuietFeed(String query) throws InterruptedException {
        try (var feed = FeedClient.of(service.uri(), "?types=order.fulfilled" + query)) {
            await().until(() -> !feed.positions.isEmpty());
            return feed.positions.getFirst().id();
        }
    }

    /** Reads pages from the current position until it has this many events. */
    private List<String> read(String query, int count) {
        var ids = new ArrayList<String>();
        await().until(() -> {
            JsonNode page =
                    service.get("/orders/events?after=" + position + query).json(200);
            page.get("items").forEach(it -> ids.add(it.get("id").asText()));
            position = page.get("position").asText();
            return ids.size() >= count;
        });
        return ids;
    }

    private String publish(String type) {
        String id = UUID.randomUUID().toString();
        service.say(type, id, UUID.randomUUID().toString(), "{}".getBytes(UTF_8));
        return id;
    }
}
