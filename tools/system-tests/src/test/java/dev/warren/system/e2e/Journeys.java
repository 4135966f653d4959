package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.demo.Demo;
import dev.warren.system.demo.Demo.Ending;
import dev.warren.system.demo.DemoOutput;
import dev.warren.system.demo.EventTap;
import dev.warren.system.demo.EventTap.ObservedEvent;
import dev.warren.system.fixtures.Recording;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Load;
import dev.warren.system.load.Orders;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;

/** Orders travel the whole way, whatever the system runs in. */
abstract class Journeys {

    /** The stories of the demo that go one way only, by their place, and the fixture that tells the same. */
    private static final Map<Integer, String> FIXTURES = Map.of(
            0,
            "confirmed",
            1,
            "payment-declined",
            2,
            "insufficient-credit",
            3,
            "unknown-user",
            7,
            "cancelled-after-payment");

    private static final Duration AT_MOST = Duration.ofMinutes(2);

    abstract LiveSystem system();

    /** How many orders the 32 connections place together. */
    abstract int concurrentOrders();

    /** Shows its mails as Mailpit does. */
    abstract Edge mailServer();

    /** Waits until the system is quiet and then expects every promise to be kept, and all these orders to be there. */
    abstract void audit(Collection<String> accepted);

    @Test
    void every_story_of_the_demo_ends_as_announced_and_says_what_the_fixtures_say() throws Exception {
        var told = new StringWriter();
        var telling = new DemoOutput(new PrintWriter(told), Ansi.OFF);
        var flows = new ConcurrentHashMap<String, List<String>>();
        List<Ending> endings;
        try (var tap = new EventTap(system().administrator(), event -> overhear(flows, event))) {
            endings = new Demo(system(), telling).run();
            assertThat(endings)
                    .hasSize(9)
                    .allSatisfy(ending -> assertThat(ending.asAnnounced())
                            .as("%s%n%s", ending, told)
                            .isTrue());
            for (var fixture : FIXTURES.entrySet()) {
                String order = endings.get(fixture.getKey()).orderId();
                await().untilAsserted(() -> assertThat(flows.get(order))
                        .as(fixture.getValue())
                        .containsExactlyInAnyOrderElementsOf(Flow.ofFixture(fixture.getValue())));
            }
        }
        assertThat(endings.getLast().mails()).contains("order-shipped SENT", "refund-succeeded SENT");
        String confirmed = endings.getFirst().orderId();
        telling.endings(endings, page -> page);
        assertThat(told.toString()).contains("/#/orders/" + confirmed);
        assertThat(Recording.of(UUID.fromString(confirmed), system().administrator(), AT_MOST))
                .extracting(event -> Flow.shape(event.type(), event.data()))
                .containsExactlyInAnyOrderElementsOf(Flow.ofFixture("confirmed"));
        JsonNode notification = system().edge("notification-service")
                .get("/notifications?orderId=" + confirmed)
                .expect(200)
                .at("/items/0");
        JsonNode mails = mailServer().get("/api/v1/messages").expect(200).get("messages");
        assertThat(mails)
                .filteredOn(mail -> mail.get("MessageID")
                        .asText()
                        .startsWith(notification.get("id").asText()))
                .singleElement()
                .satisfies(mail -> {
                    assertThat(mail.at("/To/0/Address").asText()).isEqualTo("ada.rich@example.com");
                    assertThat(mail.get("Subject").asText()).containsIgnoringCase("confirmed");
                });
    }

    private static void overhear(ConcurrentHashMap<String, List<String>> flows, ObservedEvent event) {
        if (event.order() != null) {
            flows.computeIfAbsent(event.order(), order -> new CopyOnWriteArrayList<>())
                    .add(Flow.shape(event.type(), event.data()));
        }
    }

    @Test
    void any_edge_answers_for_the_whole_system() throws Exception {
        var edge = system().edge("payment-service");
        String user = edge.post("/users", Orders.user("Ada", "ada@example.com", "1000000.00"))
                .expect(201)
                .get("id")
                .asText();
        String order = edge.post("/orders", Orders.order(user, "book", 1, "12.50", "pm_card_visa"))
                .expect(202)
                .get("id")
                .asText();
        await().untilAsserted(() -> assertThat(
                        edge.get("/orders/" + order).expect(200).get("status").asText())
                .isEqualTo("CONFIRMED"));
        assertThat(edge.get("/payments?orderId=" + order).expect(200).get("items"))
                .hasSize(1);
        await().untilAsserted(() -> assertThat(
                        edge.get("/notifications?orderId=" + order).expect(200).get("items"))
                .hasSize(1));
        assertThat(edge.get("/users/" + user + "/orders").expect(200).get("orders"))
                .hasSize(1);
        assertThat(edge.get("/users/" + user).expect(200).get("name").asText()).isEqualTo("Ada");
        assertThat(edge.post("/orders", Map.of("userId", 7)).status()).isEqualTo(400);
        assertThat(edge.get("/services/notification-service/info")
                        .expect(200)
                        .get("name")
                        .asText())
                .isEqualTo("notification-service");
    }

    @Test
    void orders_at_32_connections_all_end_and_the_books_balance() throws Exception {
        audit(new Load(system().edge("order-service")).place(concurrentOrders(), 32));
    }
}
