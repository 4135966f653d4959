package dev.warren.system.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.warren.system.page.Visit.MARKUP;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import dev.warren.edge.security.SigningSecret;
import dev.warren.edge.security.TokenSigner;
import dev.warren.events.ApprovalEvent;
import dev.warren.local.internal.system.Secrets;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.Site.Extras;
import dev.warren.system.tour.Damage;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What support and the customer see of an order that awaits two approvers and is refused by one. */
@OnThePage
@Tag("slow")
class ApprovalsPageIT {

    private static final Duration TOKEN_LIFE = Duration.ofHours(1);
    private static final Pattern APPROVERS = Pattern.compile("fraud|warehouse");

    @Test
    void a_refusal_is_shown_with_its_code_and_only_staff_see_the_approvers(Rig system) throws Exception {
        String secret = Secrets.newPassword() + Secrets.newPassword();
        var tokens = new TokenSigner(new SigningSecret(secret), Clock.systemUTC());
        ServiceProcess secured = system.add("order-service");
        secured.launch(new Extras(
                List.of(),
                Map.of(
                        "MICRONAUT_SECURITY_ENABLED", "true",
                        "EDGE_SECURITY_SECRET", secret,
                        "ORDERS_APPROVALS", "fraud,warehouse",
                        "ORDERS_USUAL_WAIT", "1ms")));
        String user = system.edge("order-service")
                .post("/users", Orders.user("Ada", "ada@example.com", "10.00"))
                .expect(201)
                .get("id")
                .asText();
        secured.awaitReady();
        try (var visit = Chromium.visit(secured, Chromium.calmDesktop())) {
            String order = placeFreeOrder(secured.edge().with(tokens.operator("olga", TOKEN_LIFE)), user);
            signIn(visit, tokens.support("sam", TOKEN_LIFE));
            supportSeesWhoIsAwaited(visit, order);

            refuse(system, order);
            supportSeesWhoRefused(visit, order);

            visit.section("account").locator("button").click();
            visit.inDialog("Sign out").click();
            signIn(visit, tokens.customer(UUID.fromString(user), TOKEN_LIFE));
            customerSeesOnlyTheCode(visit, user, order);
            assertThat(visit.complaints()).isEmpty();
        } finally {
            system.remove(secured);
        }
        system.awaitReady();
    }

    private static void supportSeesWhoIsAwaited(Visit support, String order) {
        assertThat(support.stage("CREDIT")).containsText("Checks");
        support.sees("Awaiting approval");
        support.open("#/waiting");
        support.sees("approvers", Pattern.compile("fraud.*warehouse"));
        support.sees("1 order waiting for approval");
        support.page().locator("[data-key=APPROVAL]").getByText("Show orders").click();
        support.sees("Needs approval by fraud and warehouse");
        support.open("#/orders/" + order);
        support.sees("order-timeline", "Waiting for approval by fraud and warehouse");
    }

    private static void supportSeesWhoRefused(Visit support, String order) {
        support.sees("order-state", "Cancelled: approval refused by warehouse (sold-out)");
        support.sees("order-timeline", "warehouse · sold-out");
        support.sees(MARKUP);
        support.isAccessible();
        support.open("#/orders");
        support.page().getByRole(AriaRole.SEARCHBOX).fill(MARKUP + " cart");
        support.press("Enter");
        support.button("Clear search").waitFor();
        assertThat(support.row(order.substring(28))).containsText("Reference: " + MARKUP);
        assertThat(support.section("customers")).hasCount(0);
    }

    private static void customerSeesOnlyTheCode(Visit customer, String user, String order) {
        var forbidden = new ArrayList<String>();
        customer.page().onResponse(response -> {
            if (response.status() == 403) {
                forbidden.add(response.url());
            }
        });
        for (String view : List.of("customers/" + user, "orders", "orders/" + order)) {
            customer.open("#/" + view);
            customer.sees("Approval refused (sold-out)");
            assertThat(customer.section("view")).not().containsText(APPROVERS);
            assertThat(customer.section("view")).not().containsText(Pattern.compile("[Rr]equested by"));
        }
        assertThat(customer.button("Approval refused")).hasCount(0);
        customer.button("Order cancelled").click();
        assertThat(customer.dialog()).containsText("Approval refused (sold-out)");
        assertThat(customer.dialog()).not().containsText(APPROVERS);
        assertThat(forbidden).isEmpty();
    }

    /** The credit reply of a paid order could reach the rig's other instance, which has no approvers. */
    private static String placeFreeOrder(Edge shop, String user) throws IOException {
        var order = new HashMap<>(Orders.order(user, "book", 1, "0.00", "pm_card_visa"));
        order.put("reference", MARKUP + " cart");
        return shop.post("/orders", order).expect(202).get("id").asText();
    }

    private static void refuse(Rig system, String order) throws IOException, TimeoutException {
        String type = ApprovalEvent.REFUSED;
        var properties = Damage.properties("/warehouse", type, UUID.randomUUID().toString(), order);
        String body = """
                {"orderId": "%s", "approver": "warehouse", "code": "sold-out"}""".formatted(order);
        try (var connection = system.broker().administrator().newConnection();
                var channel = connection.createChannel()) {
            channel.basicPublish("order-approval.events", type, properties, body.getBytes(UTF_8));
        }
    }

    private static void signIn(Visit visit, String token) {
        visit.page().getByLabel("Token").fill(token);
        visit.button("Sign in").click();
        visit.open("#/live");
    }
}
