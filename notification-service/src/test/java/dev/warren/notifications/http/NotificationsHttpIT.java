package dev.warren.notifications.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.events.CancellationReason;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.fixtures.RefusalTable;
import dev.warren.local.TestClient;
import dev.warren.local.internal.service.RunningService;
import dev.warren.notifications.Infrastructure;
import dev.warren.notifications.domain.Notice;
import dev.warren.notifications.domain.Topic;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class NotificationsHttpIT {

    @AutoClose
    private final Infrastructure surroundings = new Infrastructure();

    private final RunningService service = surroundings.startService();
    private final TestClient client = service.client();

    private final UserId ada = Infrastructure.newUser();
    private final OrderId confirmedAndCancelled = Infrastructure.newOrder();
    private final OrderId confirmed = Infrastructure.newOrder();
    private final OrderId ofNobody = Infrastructure.newOrder();

    @BeforeAll
    void four_notifications_of_which_the_last_has_failed() throws Exception {
        surroundings.register(ada, "Ada Lovelace");
        surroundings.confirm(confirmedAndCancelled, ada);
        surroundings.awaitEvents(confirmedAndCancelled, 1);
        surroundings.cancel(confirmedAndCancelled, ada, CancellationReason.BY_CUSTOMER);
        surroundings.awaitEvents(confirmedAndCancelled, 2);
        surroundings.confirm(confirmed, ada);
        surroundings.awaitEvents(confirmed, 1);
        surroundings.cancel(ofNobody, Infrastructure.newUser(), CancellationReason.UNKNOWN_USER);
        surroundings.awaitEvents(ofNobody, 1);
    }

    @Test
    void a_notification_tells_everything_but_the_address() throws Exception {
        var page = client.get("/notifications?orderId=" + confirmed).json(200);
        String sentAt = page.at("/items/0/sentAt").asText();
        assertThat(Instant.parse(sentAt)).isBeforeOrEqualTo(Instant.now());
        assertThat(page)
                .hasToString("""
                {"items":[{"id":"%s","orderId":"%s","userId":"%s","channel":"email","template":"order-confirmed",\
                "status":"SENT","reason":null,"sentAt":"%s","updatedAt":"%4$s","resendable":true}],"nextCursor":null}""".formatted(Notice.id(confirmed, Topic.ORDER_CONFIRMED), confirmed, ada, sentAt));
        assertThat(page.toString()).doesNotContain("Lovelace").doesNotContain("@");
    }

    @Test
    void a_notification_that_failed_tells_why() throws Exception {
        var it = client.get("/notifications?orderId=" + ofNobody).json(200).at("/items/0");

        assertThat(it.get("status").asText()).isEqualTo("FAILED");
        assertThat(it.get("reason").asText()).isEqualTo("UNKNOWN_USER");
        assertThat(it.get("sentAt").isNull()).isTrue();
    }

    @Test
    void an_order_that_has_not_ended_has_none() throws Exception {
        assertThat(client.get("/notifications?orderId=" + Infrastructure.newOrder())
                        .json(200))
                .hasToString("""
                        {"items":[],"nextCursor":null}""");
    }

    @Test
    void a_list_can_be_restricted_to_one_user() throws Exception {
        String ofAda = "/notifications?userId=" + ada;

        assertThat(outcomes(client.get(ofAda).json(200))).hasSize(3).noneMatch(it -> it.contains(ofNobody.toString()));
        assertThat(outcomes(client.get(ofAda + "&orderId=" + ofNobody).json(200)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "orderId="})
    void lists_come_in_pages_newest_order_first(String filter) throws Exception {
        var expected = List.of(
                ofNobody + " order-cancelled",
                confirmed + " order-confirmed",
                confirmedAndCancelled + " order-cancelled",
                confirmedAndCancelled + " order-confirmed");
        var first = filter.isEmpty() ? "/notifications?" : "/notifications?orderId=" + confirmedAndCancelled + "&";
        var all = new ArrayList<String>();
        String cursor = "";
        while (cursor != null) {
            var page = client.get(first + "limit=1" + cursor).json(200);
            assertThat(page.get("items")).hasSize(1);
            all.addAll(outcomes(page));
            cursor = page.get("nextCursor").isNull()
                    ? null
                    : "&cursor=" + page.get("nextCursor").asText();
        }
        assertThat(all).isEqualTo(filter.isEmpty() ? expected : expected.subList(2, 4));
    }

    @Test
    void whatever_cannot_be_answered_says_why() {
        assertThat(new RefusalTable(client, confirmed.toString()).with("""
                GET    /notifications/THING             |                         |    | 404 NOT_FOUND          |
                POST   /notifications                   |                         | {} | 405 METHOD_NOT_ALLOWED | Allow: GET, HEAD
                GET    /notifications                   | Accept: application/xml |    | 406 NOT_ACCEPTABLE     |
                GET    /notifications?orderId=          |                         |    | 400 MALFORMED_ID       |
                GET    /notifications?orderId=x         |                         |    | 400 MALFORMED_ID       |
                GET    /notifications?orderId=1-1-1-1-1 |                         |    | 400 MALFORMED_ID       |
                GET    /notifications?orderId=019A0B1C-2D3E-7F40-8A1B-2C3D4E5F6071 | |  | 400 MALFORMED_ID       |
                GET    /notifications?userId=x          |                         |    | 400 MALFORMED_ID       |
                GET    /notifications?limit=0           |                         |    | 400 INVALID_LIMIT      |
                GET    /notifications?cursor=x          |                         |    | 400 INVALID_CURSOR     |
                """).violations())
                .isEmpty();
    }

    private static List<String> outcomes(JsonNode page) {
        var outcomes = new ArrayList<String>();
        page.get("items")
                .forEach(item -> outcomes.add(item.get("orderId").asText() + " "
                        + item.get("template").asText()));
        return outcomes;
    }
}
