package dev.warren.orders.feed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.events.ApprovalEvent;
import dev.warren.internal.amqp.Definitions;
import dev.warren.local.RabbitAdmin;
import dev.warren.local.TestBroker;
import dev.warren.local.TestClient.Answer;
import dev.warren.local.TestTokens;
import dev.warren.orders.RunningOrderService;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a caller may select from the feed and its pages, beside an added service. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class FeedFiltersIT {

    private static final String USER = UUID.randomUUID().toString();
    private static final String FLAGGED = "fraud.customer.flagged.v1";

    @AutoClose
    private final RunningOrderService service = RunningOrderService.start(Map.of(
            "micronaut.security.enabled",
            true,
            "edge.security.secret",
            TestTokens.SECRET,
            "messaging.management-uri",
            TestBroker.get().admin().uri().toString()));

    @BeforeAll
    void addService() {
        bind("fraud.events", FLAGGED);
    }

    @Test
    void a_customer_reads_neither_an_added_services_event_nor_an_approvers_answer() throws Exception {
        String customer = TestTokens.customer(USER);
        try (var own = FeedClient.of(service.uri(), "", customer, null);
                var staff = FeedClient.of(service.uri(), "", TestTokens.support(), null)) {
            String flagged = publishAboutUser(FLAGGED);
            String granted = publishAboutUser(ApprovalEvent.GRANTED);
            await().until(() -> staff.ids().containsAll(List.of(flagged, granted)));
            String sent = publishAboutUser("notification.sent.v1");

            own.awaitIds(List.of(sent));
            await().untilAsserted(() -> assertThat(page("", customer).json(200).findValuesAsText("id"))
                    .containsExactly(sent));
            assertThat(page("?types=fraud.customer.flagged", TestTokens.reader())
                            .text())
                    .contains(flagged);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            order.confirm                              | order.confirmed.v1
            order.confirmed.v9                         | order.confirmed.v1
            user.registered                            | user.erased.v1
            order.placed.v1                            | now publishes order.placed.v2
            order.free-confirmed                       | now publishes order.confirmed.v1
            order.confirmed,order.free-cancelled.v1    | now publishes order.cancelled.v1
            order.cancelled,orders.confirmed           | order.*
            orders.*                                   | order.*
            fraud.customer                             | fraud.customer.flagged.v1
            """)
    void an_entry_that_can_match_no_new_event_is_refused(String types, String remedy) {
        assertRefused(types, TestTokens.operator(), remedy);
    }

    @ParameterizedTest
    @ValueSource(strings = {"order.*,fraud.*", "order-approval.refused"})
    void a_customer_cannot_select_what_it_would_not_receive(String types) {
        assertRefused(types, TestTokens.customer(USER), "only the shop's own events");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "order.free-confirmed.v1,order.confirmed.v1",
                "order.free-cancelled,order.*",
                "order.placed.v1,order.placed.v2",
                "order.placed,user.*,order-approval.granted",
                FLAGGED + ",fraud.*"
            })
    void a_filter_that_can_match_is_accepted(String types) {
        page("?types=" + types, TestTokens.operator()).json(200);
    }

    @Test
    void the_types_of_a_service_are_accepted_as_soon_as_it_is_added() {
        assertRefused("points.earned", TestTokens.operator(), "Add its service first");

        bind("points.events", "#");

        page("?types=points.earned", TestTokens.operator()).json(200);
    }

    private void assertRefused(String types, String token, String remedy) {
        Answer live = service.client().begin("/events?types=" + types, "Authorization", "Bearer " + token);
        for (Answer answer : List.of(live, page("?types=" + types, token))) {
            assertThat(answer.problem(400, "INVALID_VALUE").get("detail").asText())
                    .contains(remedy);
        }
    }

    private Answer page(String query, String token) {
        return service.client().get("/orders/events" + query, "Authorization", "Bearer " + token);
    }

    private void bind(String exchange, String key) {
        RabbitAdmin admin = service.vhost().admin();
        String vhost = RabbitAdmin.encoded(service.vhost().name());
        admin.put("exchanges/%s/%s".formatted(vhost, exchange), Map.of("type", "topic", "durable", true));
        admin.post("bindings/%s/e/%s/q/%s".formatted(vhost, exchange, Definitions.JOURNAL), Map.of("routing_key", key));
    }

    private String publishAboutUser(String type) {
        String id = UUID.randomUUID().toString();
        byte[] data = "{\"userId\":\"%s\"}".formatted(USER).getBytes(UTF_8);
        service.say(type, id, UUID.randomUUID().toString(), data);
        return id;
    }
}
