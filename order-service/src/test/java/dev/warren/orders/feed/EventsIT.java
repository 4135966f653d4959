package dev.warren.orders.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.fixtures.EventSource.Event;
import dev.warren.local.TestClient;
import dev.warren.orders.RunningOrderService;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** The feed as its readers see it, with a window so small that many of them have to catch up. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(600)
@Tag("slow")
class EventsIT {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** For the tests that fill the journal with megabytes, which every later catch-up would read. */
    private static final int LAST = Order.DEFAULT + 1;

    private static final String USER = "019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62";

    @AutoClose
    private final RunningOrderService service = RunningOrderService.start(
            2,
            Map.of(
                    "edge.feed.memory",
                    100_000,
                    "edge.feed.heartbeat",
                    "200ms",
                    "edge.feed.patience",
                    "3s",
                    // Otherwise who is slow is seen some megabytes later.
                    "micronaut.server.netty.child-options.so-sndbuf",
                    32_768));

    @Test
    void an_order_is_seen_as_it_is_placed_as_a_structured_cloud_event() throws Exception {
        try (var all = FeedClient.of(service.uri(), "")) {
            String order = place();
            await().until(() -> !ofOrder(all, order).isEmpty());
            var event = ofOrder(all, order).getFirst();
            JsonNode cloudEvent = JSON.readTree(event.data());
            assertThat(event.type()).isEqualTo(cloudEvent.get("type").asText()).startsWith("order.placed.v");
            assertThat(event.id()).endsWith("-" + cloudEvent.get("id").asText());
            assertThat(JSON.convertValue(cloudEvent, Map.class))
                    .containsEntry("specversion", "1.0")
                    .containsEntry("source", "/order-service")
                    .containsEntry("subject", order)
                    .containsEntry("correlationid", order)
                    .containsEntry("datacontenttype", "application/json");
            assertThat(cloudEvent.get("traceparent").asText()).startsWith("00-");
            assertThat(cloudEvent.at("/data/userId").asText()).isEqualTo(USER);
            JsonNode health = new TestClient(service.uri()).get("/health").json();
            assertThat(health.at("/details/feed/details/journal").asText()).isEqualTo("read");
        }
    }

    @Test
    void nobody_keeps_or_collects_the_answer_on_its_way() {
        var answer = service.client().begin("/events", "Accept-Encoding", "gzip, br");
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.header("Content-Type")).startsWith("text/event-stream");
        assertThat(answer.header("Cache-Control")).isEqualTo("no-store");
        assertThat(answer.header("X-Accel-Buffering")).isEqualTo("no");
        assertThat(answer.header("Content-Encoding")).isNull();
    }

    @Test
    void a_new_client_can_begin_with_the_latest_events_that_it_selects() throws Exception {
        String order = UUID.randomUUID().toString();
        String query = "?recent=2&order=" + order;
        try (var first = FeedClient.of(service.uri(), query)) {
            await().until(() -> first.types().equals(List.of("live")));
            var ids = new ArrayList<String>();
            for (int i = 0; i < 3; i++) {
                ids.add(say("notification.sent.v1", order));
                say("notification.sent.v1", UUID.randomUUID().toString());
            }
            first.awaitIds(ids);

            try (var second = FeedClient.of(service.uri(), query);
                    var resumed = FeedClient.of(service.uri(), query, null, first.lastId())) {
                ids.add(say("notification.failed.v1", order));

                second.awaitIds(ids.subList(1, 4));
                assertThat(second.types().indexOf("live")).isEqualTo(2);
                resumed.awaitIds(ids.subList(3, 4));
            }
        }
        service.client().get("/events?recent=1001").problem(400, "INVALID_VALUE");
    }

    @Test
    void types_subject_and_order_select() throws Exception {
        String order = UUID.randomUUID().toString();
        try (var exact = FeedClient.of(service.uri(), "?types=order.fulfilled.v1");
                var anyVersion = FeedClient.of(service.uri(), "?types=payment.captured,notification.failed.v1");
                var nouns = FeedClient.of(service.uri(), "?types=notification.*");
                var subject = FeedClient.of(service.uri(), "?subject=" + order);
                var ofOrder = FeedClient.of(service.uri(), "?order=" + order)) {
            String failed = say("notification.failed.v1", UUID.randomUUID().toString());
            String sent = say("notification.sent.v1", order);
            String sentForAnother =
                    say("notification.sent.v1", UUID.randomUUID().toString());

            nouns.awaitIds(List.of(failed, sent, sentForAnother));
            anyVersion.awaitIds(List.of(failed));
            ofOrder.awaitIds(List.of(sent));
            assertThat(subject.ids()).isEmpty();
            assertThat(exact.ids()).isEmpty();
        }
    }

    @Test
    void whoever_comes_back_has_missed_nothing_and_is_given_nothing_twice_from_any_instance() throws Exception {
        String order = UUID.randomUUID().toString();
        var said = new ArrayList<String>();
        List<String> lastIds;
        try (var all = FeedClient.of(service.uri(), "?order=" + order)) {
            for (int i = 0; i < 300; i++) {
                said.add(say("notification.sent.v1", order));
                if (i % 10 == 9) {
                    // The relay was not sure.
                    sayAgain("notification.sent.v1", order, said.get(i - 5));
                }
            }
            all.awaitIds(said);
            lastIds = all.events.stream().map(it -> it.id()).toList();
        }
        for (int last : List.of(0, 7, 100, 250, 298, 299)) {
            for (URI instance : service.uris()) {
                try (var back = FeedClient.of(instance, "?order=" + order, null, lastIds.get(last))) {
                    back.awaitIds(said.subList(last + 1, 300));
                    assertThat(back.types()).doesNotContain("reset");
                }
            }
        }
    }

    @Test
    void a_reader_goes_on_when_the_broker_has_cut_every_connection() throws Exception {
        String order = UUID.randomUUID().toString();
        var said = new ArrayList<String>();
        try (var all = FeedClient.of(service.uri(), "?order=" + order)) {
            for (int cut = 0; cut < 3; cut++) {
                said.add(say("notification.sent.v1", order));
                service.cutConnections();
                said.add(say("notification.sent.v1", order));
            }
            all.awaitIds(said);
            assertThat(all.interruptions).isEmpty();
        }
    }

    @Test
    void whoever_was_nowhere_that_is_kept_is_told_and_begins_with_what_is() throws Exception {
        String order = UUID.randomUUID().toString();
        String first;
        try (var live = FeedClient.of(service.uri(), "?order=" + order)) {
            first = say("notification.sent.v1", order);
            live.awaitIds(List.of(first));
        }
        // Both at once: the second is looked for until it is clear that nothing comes any more.
        try (var before = FeedClient.of(service.uri(), "?order=" + order, null, "0-" + UUID.randomUUID());
                var behind = FeedClient.of(service.uri(), "?order=" + order, null, "999999999-" + UUID.randomUUID())) {
            for (FeedClient back : List.of(before, behind)) {
                await().until(() -> back.ids().contains(first));
                assertThat(back.types().getFirst()).isEqualTo("reset");
                assertThat(back.events.getFirst().data()).contains("\"code\":\"NOT_KEPT\"");
                assertThat(back.types()).containsOnlyOnce("reset");
            }
        }
    }

    @Test
    void whoever_waits_for_little_keeps_its_place_all_the_same() throws Exception {
        try (var quiet = FeedClient.of(service.uri(), "?positions=false&order=" + UUID.randomUUID())) {
            String other = say("notification.sent.v1", UUID.randomUUID().toString());

            await().untilAsserted(() -> assertThat(quiet.lastId()).endsWith(other));
            assertThat(quiet.events).isEmpty();
            assertThat(quiet.positions).isEmpty();
        }
    }

    @Test
    @Order(LAST)
    void who_takes_nothing_is_sent_away_and_holds_up_nobody() throws Exception {
        String order = UUID.randomUUID().toString();
        double before = cutOffs("too_slow");
        try (var slow = new Socket();
                var quick = FeedClient.of(service.uri(), "?order=" + order)) {
            slow.connect(
                    new InetSocketAddress(service.uri().getHost(), service.uri().getPort()));
            slow.getOutputStream()
                    .write("GET /events HTTP/1.1\r\nHost: here\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(slow.getInputStream().read()).isEqualTo('H');
            var said = new ArrayList<String>();
            String padding = "x".repeat(60_000);
            // What the operating system keeps for a connection comes first, some megabytes.
            while (cutOffs("too_slow") == before && said.size() < 2_000) {
                for (int i = 0; i < 20; i++) {
                    said.add(
                            say("notification.sent.v1", order, UUID.randomUUID().toString(), padding));
                }
            }

            assertThat(cutOffs("too_slow")).isGreaterThan(before);
            quick.awaitIds(said);
            await().until(() -> isSentAway(slow));
        }
    }

    @Test
    @Order(LAST + 1)
    void those_who_catch_up_slowly_let_others_catch_up() throws Exception {
        String order = UUID.randomUUID().toString();
        String first = say("notification.sent.v1", order);
        String padding = "x".repeat(60_000);
        for (int i = 0; i < 500; i++) {
            say(
                    "notification.sent.v1",
                    UUID.randomUUID().toString(),
                    UUID.randomUUID().toString(),
                    padding);
        }
        String last = say("notification.sent.v1", order);
        var slow = new ArrayList<Slow>();
        try {
            for (int i = 0; i < 4; i++) {
                slow.add(new Slow(service.uri(), "/events", "0-" + UUID.randomUUID()));
            }
            try (var other = FeedClient.of(service.uri(), "?order=" + order, null, "0-" + UUID.randomUUID())) {
                other.awaitIds(List.of(first, last));
            }
            assertThat(slow).allSatisfy(it -> assertThat(it.isOpen()).isTrue());
        } finally {
            slow.forEach(Slow::close);
        }
    }

    /** Whether all that is left for it ends with the reason, or without one because it was too slow even for that. */
    private static boolean isSentAway(Socket socket) {
        var text = new StringBuilder();
        try {
            socket.setSoTimeout(500);
            byte[] some = new byte[65_536];
            for (int read = 0; read >= 0; read = socket.getInputStream().read(some)) {
                text.append(new String(some, 0, read, StandardCharsets.UTF_8));
            }
            return true;
        } catch (SocketTimeoutException e) {
            return text.indexOf("TOO_SLOW") >= 0;
        } catch (IOException e) {
            return true;
        }
    }

    private double cutOffs(String why) {
        return service.uris().stream()
                .flatMap(instance ->
                        new TestClient(instance).get("/prometheus").text().lines())
                .filter(line -> line.startsWith("warren_feed_cut_off_total") && line.contains(why))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private static List<Event> ofOrder(FeedClient client, String order) {
        return client.events.stream()
                .filter(event -> event.data().contains(order))
                .toList();
    }

    private String place() {
        String body =
                "{\"userId\":\"%s\",\"items\":[{\"sku\":\"TEA\",\"quantity\":1,\"unitPrice\":{\"amount\":\"1.00\",\"currency\":\"EUR\"}}],\"paymentMethod\":\"pm_card_visa\"}"
                        .formatted(USER);
        return service.post("/orders", body).id();
    }

    /** Something that the service does not listen to itself; its id. */
    private String say(String type, String order) {
        return say(type, order, UUID.randomUUID().toString(), "");
    }

    private void sayAgain(String type, String order, String id) {
        say(type, order, id, "");
    }

    private String say(String type, String order, String id, String padding) {
        byte[] body = "{\"userId\":\"%s\",\n \"padding\":\"%s\"}"
                .formatted(USER, padding)
                .getBytes(StandardCharsets.UTF_8);
        // Its own connection may be among those that a test has cut.
        await().pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(ShutdownSignalException.class)
                .untilAsserted(() -> service.say(type, id, order, body));
        return id;
    }
}
