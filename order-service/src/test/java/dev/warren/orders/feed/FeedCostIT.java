package dev.warren.orders.feed;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.orders.RunningOrderService;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** What a reader of the journal can make the service read and hold. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
@Tag("slow")
class FeedCostIT {

    private static final String SENT = "notification.sent.v1";
    private static final String NOWHERE = "0-" + UUID.randomUUID();
    private static final int FIRST_FRAGMENT = 0x01;
    private static final String HANDSHAKE = """
            GET /events/socket%s HTTP/1.1\r
            Host: localhost\r
            Connection: Upgrade\r
            Upgrade: websocket\r
            Sec-WebSocket-Version: 13\r
            Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
            Sec-WebSocket-Extensions: permessage-deflate\r
            \r
            """;

    @AutoClose
    private final RunningOrderService service = RunningOrderService.start(Map.of("edge.feed.patience", "5m"));

    @Test
    void clients_that_stop_reading_hold_little_memory_and_do_not_stop_a_checkout() throws Exception {
        String order = UUID.randomUUID().toString();
        var stalled = new ArrayList<Socket>();
        try (var reading = FeedClient.of(service.uri(), "?order=" + order)) {
            for (int i = 0; i < 200; i++) {
                stalled.add(request("GET /events HTTP/1.1\r\nHost: localhost\r\n\r\n"));
                assertThat(stalled.getLast().getInputStream().read()).isEqualTo('H');
            }
            long before = directMemory();

            reading.awaitIds(List.of(publish(order, "x".repeat(1_000_000)), publish(order, "")));

            assertThat(directMemory() - before).isLessThan(stalled.size() * 50_000L);
            service.post("/orders", """
                    {"userId": "%s", "paymentMethod": "pm_card_visa",
                     "items": [{"sku": "TEA", "quantity": 1, "unitPrice": {"amount": "1.00", "currency": "EUR"}}]}
                    """.formatted(UUID.randomUUID())).json(202);
        } finally {
            for (Socket client : stalled) {
                client.close();
            }
        }
    }

    @Test
    void a_websocket_gets_a_large_event_in_small_frames_that_no_other_message_interrupts() throws Exception {
        String order = UUID.randomUUID().toString();
        String padding = "語".repeat(300_000);
        try (Socket client = request(HANDSHAKE.formatted("?order=" + order))) {
            var in = new DataInputStream(new BufferedInputStream(client.getInputStream()));
            assertThat(head(in)).startsWith("HTTP/1.1 101");
            assertThat(message(in)).contains("selected");
            String id = publish(order, padding);
            in.mark(1);
            while (in.readUnsignedByte() != FIRST_FRAGMENT) {
                in.reset();
                message(in);
                in.mark(1);
            }
            in.reset();

            // A masked text frame with {}, which replaces the filter.
            client.getOutputStream().write(HexFormat.of().parseHex("8182000000007b7d"));

            JsonNode event = new ObjectMapper().readTree(message(in));
            assertThat(event.get("id").asText()).endsWith(id);
            assertThat(event.get("event").asText()).isEqualTo(SENT);
            assertThat(event.at("/data/data/padding").asText()).isEqualTo(padding);
            assertThat(message(in)).contains("selected");
        }
    }

    private static String head(DataInputStream in) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        return head.toString();
    }

    private static String message(DataInputStream in) throws IOException {
        var message = new ByteArrayOutputStream();
        for (boolean isLast = false; !isLast; ) {
            isLast = in.readByte() < 0;
            int length = in.readUnsignedByte();
            assertThat(length).as("the code for a length of less than 64 KiB").isLessThan(127);
            message.write(in.readNBytes(length == 126 ? in.readUnsignedShort() : length));
        }
        return message.toString(UTF_8);
    }

    @Test
    void a_websocket_gets_no_compressor_of_its_own() throws IOException {
        try (Socket browser = request(HANDSHAKE.formatted(""))) {
            assertThat(head(new DataInputStream(browser.getInputStream())))
                    .startsWith("HTTP/1.1 101")
                    .doesNotContain("deflate");
        }
    }

    @Test
    void what_one_client_has_read_is_skipped_for_all_that_select_nothing_in_it() throws Exception {
        String order = UUID.randomUUID().toString();
        String first = publish(order, "");
        publishOthers(2_600);
        String second = publish(order, "");
        publishOthers(1_100);
        service.say(SENT, first, order, "{}".getBytes(UTF_8));
        String third = publish(order, "");
        // Beyond the events that the feed has in memory.
        publishOthers(2_100);

        String afterFirst;
        String afterSecond;
        try (var cold = FeedClient.of(service.uri(), "?order=" + order, null, NOWHERE)) {
            cold.awaitIds(List.of(first, second, third));
            afterFirst = cold.events.get(1).id();
            afterSecond = cold.events.get(2).id();
        }

        try (var warm = FeedClient.of(service.uri(), "?order=" + order, null, NOWHERE);
                var resumed = FeedClient.of(service.uri(), "?order=" + order, null, afterSecond)) {
            warm.awaitIds(List.of(first, second, third));
            assertThat(warm.types()).containsExactly("reset", SENT, SENT, SENT);
            resumed.awaitIds(List.of(third));
        }
        // Without the index, the second event is too far away for one page.
        JsonNode toSecond = page("limit=1&order=" + order + "&after=" + afterFirst);
        assertThat(toSecond.get("position").asText()).isEqualTo(afterSecond);
    }

    @Test
    void a_page_ends_among_messages_that_are_no_events_and_pages_fill_the_index() throws Exception {
        String order = UUID.randomUUID().toString();
        String start;
        try (var live = FeedClient.of(service.uri(), "?order=" + order)) {
            live.awaitIds(List.of(publish(order, "")));
            start = live.events.getFirst().id();
        }
        publishAll(3_100, () -> new BasicProperties.Builder().type(SENT).build());
        String last = publish(order, "");
        String query = "limit=1&order=" + order + "&after=";

        JsonNode page = page(query + start);
        assertThat(page.get("items")).isEmpty();
        while (page.get("items").isEmpty()) {
            page = page(query + page.get("position").asText());
        }

        assertThat(page.at("/items/0/id").asText()).isEqualTo(last);
        assertThat(page(query + start).at("/items/0/id").asText()).isEqualTo(last);
    }

    private JsonNode page(String query) {
        return service.get("/orders/events?" + query).json(200);
    }

    private Socket request(String head) throws IOException {
        var client = new Socket();
        client.setReceiveBufferSize(16 * 1024);
        client.connect(
                new InetSocketAddress(service.uri().getHost(), service.uri().getPort()));
        client.getOutputStream().write(head.getBytes(US_ASCII));
        return client;
    }

    private static long directMemory() {
        return ((ByteBufAllocatorMetricProvider) ByteBufAllocator.DEFAULT)
                .metric()
                .usedDirectMemory();
    }

    private String publish(String order, String padding) {
        String id = UUID.randomUUID().toString();
        service.say(SENT, id, order, "{\"padding\":\"%s\"}".formatted(padding).getBytes(UTF_8));
        return id;
    }

    private void publishOthers(int count) throws Exception {
        publishAll(count, () -> {
            String id = UUID.randomUUID().toString();
            Map<String, Object> headers = Map.of(
                    "cloudEvents:specversion",
                    "1.0",
                    "cloudEvents:id",
                    id,
                    "cloudEvents:source",
                    "/notification-service",
                    "cloudEvents:type",
                    SENT,
                    "cloudEvents:time",
                    Instant.now().toString(),
                    "cloudEvents:correlationid",
                    UUID.randomUUID().toString());
            return new BasicProperties.Builder()
                    .messageId(id)
                    .contentType("application/json")
                    .headers(headers)
                    .build();
        });
    }

    private void publishAll(int count, Supplier<BasicProperties> properties) throws Exception {
        var broker = new ConnectionFactory();
        broker.setUri(service.vhost().amqpUri());
        try (var connection = broker.newConnection();
                var channel = connection.createChannel()) {
            channel.confirmSelect();
            for (int i = 0; i < count; i++) {
                channel.basicPublish("", "events.journal", properties.get(), "{}".getBytes(UTF_8));
            }
            channel.waitForConfirmsOrDie();
        }
    }
}
