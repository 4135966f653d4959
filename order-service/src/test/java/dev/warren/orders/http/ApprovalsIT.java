package dev.warren.orders.http;

import static dev.warren.orders.Fixtures.TOTAL;
import static dev.warren.orders.Fixtures.USER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.events.ApprovalEvent;
import dev.warren.events.OrderId;
import dev.warren.events.ShopEvents;
import dev.warren.events.UserEvent;
import dev.warren.local.TestClient.Answer;
import dev.warren.local.TestTokens;
import dev.warren.orders.RunningOrderService;
import dev.warren.orders.feed.FeedClient;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What customers and staff see of approvals. Of the two approvers, only order-service itself is in the registry. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ApprovalsIT {

    private final String[] customer = {"Authorization", "Bearer " + TestTokens.customer(Bodies.USER)};
    private final String[] support = {"Authorization", "Bearer " + TestTokens.support()};

    @AutoClose
    private final RunningOrderService service = RunningOrderService.start(Map.of(
            "micronaut.security.enabled", "true",
            "edge.security.secret", TestTokens.SECRET,
            "orders.approvals", "order-service,fraud",
            "orders.usual-wait", "1ms"));

    @Test
    void staff_see_who_is_awaited_and_the_customer_sees_no_change_until_the_last_grant() {
        OrderId order = awaitingApproval();
        Answer before = get("/orders/" + order, customer);
        assertThat(before.text())
                .contains("\"PLACED\"", "\"waitingFor\":\"approval\"")
                .doesNotContain("refusalCode", "fraud");
        awaitText("/orders/approvers", "[{'name':'fraud','running':false},{'name':'order-service','running':true}]");
        awaitText(
                "/orders/waiting",
                "'APPROVAL','orders':1,'waitsFor':'fraud and order-service, of which fraud is not running'");

        service.publish(new ApprovalEvent.ApprovalGranted(order, "fraud"));
        awaitText("/orders/" + order + "/approval", "{'awaiting':['order-service'],'refusedBy':[],'refusalCode':null}");
        awaitText("/orders/waiting", "'waitsFor':'order-service'");
        Answer after = get("/orders/" + order, customer);
        assertThat(after.text()).isEqualTo(before.text());
        assertThat(after.header("ETag")).isEqualTo(before.header("ETag"));

        service.post("/orders/waiting/resend?cause=APPROVAL", "", support).json(200);
        expectEvent(order, ApprovalEvent.REQUESTED);
        service.publish(new ApprovalEvent.ApprovalGranted(order, "order-service"));
        assertThat(expectEvent(order, "order.payment-requested.v1")).contains("cart-1042");
    }

    @Test
    void the_customer_sees_the_code_of_a_refusal_but_not_the_approver() throws Exception {
        try (var own = FeedClient.of(service.uri(), "", TestTokens.customer(Bodies.USER), null);
                var staff = FeedClient.of(service.uri(), "", TestTokens.support(), null)) {
            OrderId order = awaitingApproval();
            String withUser = """
                    {"orderId":"%s","userId":"%s","approver":"fraud","code":"declined"}""".formatted(order, USER);
            byte[] unlisted = withUser.replace("fraud", "on-trial").getBytes(UTF_8);
            service.say(ApprovalEvent.REFUSED, UUID.randomUUID().toString(), order.toString(), unlisted);
            service.say(
                    ApprovalEvent.REFUSED, UUID.randomUUID().toString(), order.toString(), withUser.getBytes(UTF_8));

            awaitText("/orders/" + order + "/approval", "'refusedBy':['fraud'],'refusalCode':'declined'");
            assertThat(get("/orders/" + order, customer).text())
                    .contains("\"refusalCode\":\"declined\"")
                    .doesNotContain("fraud");
            assertThat(get("/orders/" + order + "/events", customer).text())
                    .contains(ApprovalEvent.REQUESTED)
                    .doesNotContain("order-approval.", "fraud");
            assertThat(get("/orders/" + order + "/events", support).text()).contains(ApprovalEvent.REFUSED);
            await().until(() ->
                    staff.types().contains(ApprovalEvent.REFUSED) && own.types().contains("order.cancelled.v1"));
            assertThat(own.types()).contains(ApprovalEvent.REQUESTED).doesNotContain(ApprovalEvent.REFUSED);
        }
    }

    @Test
    void a_timeout_names_the_silent_approvers() {
        OrderId order = awaitingApproval();

        service.run("update orders set deadline = now() - interval '1 hour' where id = '%s'".formatted(order));

        expectEvent(order, "order.cancelled.v1");
        awaitText("/orders/" + order + "/approval", "'refusedBy':['fraud','order-service'],'refusalCode':'timeout'");
    }

    @Test
    void the_schema_of_every_event_is_served() {
        assertThat(ShopEvents.names())
                .allMatch(type -> service.get("/schemas/" + type).status() == 200);
    }

    private OrderId awaitingApproval() {
        var order = OrderId.parse(service.post(
                        "/orders",
                        Bodies.withReference("cart-1042"),
                        "Authorization",
                        "Bearer " + TestTokens.operator())
                .id());
        assertThat(expectEvent(order, "order.placed.v2")).doesNotContain("cart-1042");
        service.publish(new UserEvent.CreditReserved(order, USER, TOTAL));
        assertThat(expectEvent(order, ApprovalEvent.REQUESTED)).contains("cart-1042");
        return order;
    }

    private String expectEvent(OrderId order, String type) {
        var event = service.hearOf(order.toString());
        assertThat(event.getProperties().getType()).isEqualTo(type);
        return new String(event.getBody(), UTF_8);
    }

    private Answer get(String path, String[] caller) {
        return service.client().get(path, caller);
    }

    private void awaitText(String path, String singleQuoted) {
        await().untilAsserted(() -> assertThat(get(path, support).text()).contains(singleQuoted.replace('\'', '"')));
    }
}
