package dev.warren.system.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.warren.system.page.Visit.MARKUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Rig;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** An order's timeline and its customer's page, as an operator. {@link PageIT} checks the other roles. */
@OnThePage
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class OrderStoryIT {

    private Rig system;
    private Edge shop;

    @AutoClose
    private Visit visit;

    @BeforeAll
    void start(Rig rig) {
        system = rig;
        shop = rig.edge("order-service");
        visit = Chromium.visit(system.service("order-service"), Chromium.calmDesktop());
    }

    @AfterEach
    void the_browser_has_logged_no_error() {
        assertThat(visit.complaints()).isEmpty();
    }

    @Test
    void the_timeline_has_the_events_of_all_services_from_the_journal_and_outlives_them() throws IOException {
        String order = place(register("timeline@example.com"));
        visit.open("#/orders/" + order);
        visit.sees("order-timeline", "Email sent");
        visit.act("Refund", "2.50");
        visit.sees("order-timeline", Pattern.compile("Refund completed\\s*2.50 EUR"));
        visit.sees("order-payment", Pattern.compile("Refund of 2.50 EUR\\s*\\d\\d:\\d\\d:\\d\\d"));

        withoutFeed(() -> {
            // The steps can appear before the journal is read, and an open dialog is not updated.
            // The amount comes from an event's JSON, so it shows that the journal has answered.
            visit.sees("order-timeline", Pattern.compile("Refund completed\\s*2.50 EUR"));
            step("Order confirmed").click();
            assertThat(visit.dialog()).containsText("\"orderId\": \"" + order);
            assertThat(visit.dialog())
                    .containsText(Pattern.compile("Publisher\\s*order-service\\s*Consumers\\s*notification-service"));
            visit.page().context().grantPermissions(List.of("clipboard-read", "clipboard-write"));
            visit.inDialog("Copy data").click();
            assertThat(visit.dialog()).containsText("Copied");
            assertThat((String) visit.page().evaluate("navigator.clipboard.readText()"))
                    .isEqualTo(
                            visit.dialog().locator(".event > :first-child pre").textContent())
                    .contains(order)
                    .doesNotContain("specversion");
            visit.screenshots("event");
            visit.press("Escape");
            assertThat(step("Order placed")).hasCSS("color", (String)
                    visit.page().locator(".back").evaluate("link => getComputedStyle(link).color"));
            assertThat(visit.page().locator(".waterfall")).isHidden();
            visit.page().getByText("Where the time went").click();
            assertThat(visit.page().locator(".waterfall")).containsText("process order.confirmed.v1");
            assertThat(visit.page().locator(".waterfall")).not().containsText("events.journal");

            visit.page()
                    .clock()
                    .setSystemTime(
                            System.currentTimeMillis() + Duration.ofMinutes(5).toMillis());
            reloadWithJournalSince(Instant.EPOCH);
            step("Email sent").click();
            assertThat(visit.dialog()).containsText("not found in the journal near its time");
            reloadWithJournalSince(Instant.now().plus(Duration.ofMinutes(1)));
            step("Email sent").click();
            assertThat(visit.dialog()).containsText("The JSON has expired");
            visit.page().clock().setSystemTime(System.currentTimeMillis());
        });
    }

    @Test
    void the_failure_of_an_added_service_is_found_and_repaired_from_the_orders_page() throws Exception {
        String order;
        try (var loyalty = new Loyalty(system, null)) {
            order = place(register("points@example.com"));
            visit.open("#/orders/" + order);
            visit.sees("order-timeline", "loyalty retries it in");
            visit.sees("order-timeline", "no points for " + MARKUP);
            visit.page().getByText("Open the retry").click();
            visit.act("Retry now");

            visit.page()
                    .navigate("http://127.0.0.1:%s/#/services"
                            .formatted(system.service("order-service").port()));
            Locator card = visit.page().locator(".services [data-key=loyalty]");
            assertThat(card).containsText("1 parked");
            assertThat(card).containsText(Pattern.compile("Last heartbeat \\d+ s ago"));
            assertThat(card).containsText("loyalty.points-earned.v1");
            visit.sees("alerts", "1 dead letter parked in loyalty");
            assertThat(visit.row("loyalty.events")).containsText(Pattern.compile("events\\s*0$"));
            visit.isAccessible();

            visit.open("#/dead-letters");
            visit.sees("1 dead letter parked in loyalty");
            assertThat(visit.section("view")).not().containsText(Pattern.compile("None found|No parked"));
            visit.screenshots("letters-of-added-service");
            visit.page().getByRole(AriaRole.SEARCHBOX).fill(order);
            visit.press("Enter");
            visit.sees(Pattern.compile("In loyalty\\s*Open its console\\s*Parked: order.confirmed.v1"));
            assertThat(visit.section("view")).not().containsText("Nothing found");

            visit.open("#/services");
            loyalty.pause();
            assertThat(card.locator(".badge")).hasText("Paused");
            visit.sees("alerts", "loyalty is paused");
            loyalty.resume();

            visit.open("#/orders/" + order);
            visit.sees("order-timeline", "Parked in loyalty");
            assertThat(visit.page().locator(".keys")).containsText("loyalty");
            visit.isAccessible();
            visit.screenshot("parked-in-added-service");
            loyalty.isFixed = true;
            visit.page().getByText("Repair it").click();
            visit.button("Redrive").click();
            visit.inDialog("Redrive").click();
            await().until(() -> shop.read("/page/api/added/loyalty/orders/%s?retries=false".formatted(order))
                    .at("/items/0/status")
                    .asText()
                    .equals("HANDLED"));

            visit.page()
                    .navigate("http://127.0.0.1:%s/#/orders/%s"
                            .formatted(system.service("order-service").port(), order));
            withoutFeed(() -> {
                step("loyalty.points-earned.v1").click();
                assertThat(visit.dialog()).containsText(MARKUP);
                visit.isAccessible();
                assertThat(visit.section("order-timeline")).not().containsText("Parked");
            });
        }
        system.awaitReady();
        aStoppedServiceIsDownUntilItIsDismissed(order);
    }

    private void aStoppedServiceIsDownUntilItIsDismissed(String order) {
        visit.page().reload();
        visit.sees("order-letters", "loyalty is down, so its failures are unknown");
        visit.screenshots("order-with-stopped-service");
        visit.open("#/dead-letters");
        visit.sees("loyalty is down, so its dead letters are unknown");

        visit.open("#/services");
        Locator card = visit.page().locator(".services [data-key=loyalty]");
        assertThat(card.locator(".badge")).hasText("Down");
        assertThat(visit.row("loyalty.events")).isVisible();
        assertThat(shop.read("/services").findValuesAsText("name")).doesNotContain("loyalty");
        visit.screenshots("stopped-service");
        card.locator("button").click();
        visit.inDialog("Dismiss").click();
        assertThat(card).hasCount(0);
    }

    @Test
    void a_customer_is_found_corrected_without_losing_a_concurrent_change_and_erased() throws IOException {
        String email = "o'hara+%s@example.com".formatted(UUID.randomUUID());
        String user = register(email);
        visit.open("#/orders");
        visit.page().getByRole(AriaRole.SEARCHBOX).fill(email);
        visit.press("Enter");
        visit.section("customers").getByText(MARKUP).click();
        visit.sees("No orders yet");

        // An order changes the user's version, but not the limit.
        visit.button("Set limit").click();
        String order = place(user);
        visit.sees("Confirmed");
        visit.dialog().locator("input").fill("2,000");
        visit.inDialog("Set limit").click();
        visit.sees(Pattern.compile("Available\\s*2,000.00 EUR"));
        visit.isAccessible();
        visit.screenshot("customer");

        visit.button("Edit").click();
        visit.page().evaluate("""
                path => fetch(path, {method: "PATCH", headers: {"Content-Type": "application/json"}, body: '{"name": "Grace"}'})
                  .then(it => it.text())""", "users/" + user);
        visit.page().getByLabel("Email").fill("corrected@example.com");
        visit.inDialog("Save").click();
        assertThat(visit.dialog()).containsText("Someone else has changed this");
        visit.press("Escape");
        assertThat(visit.page().locator("h1")).hasText("Grace");
        visit.button("Edit").click();
        visit.page().getByLabel("Email").fill("corrected@example.com");
        visit.inDialog("Save").click();
        visit.sees("corrected@example.com");

        visit.open("#/orders/" + order);
        visit.page().locator("a:text-is('Grace')").click();
        shop.delete("/users/" + user).expect(202);
        visit.sees("personal data was erased");
        visit.sees(order.substring(28));
        assertThat(visit.section("view")).not().containsText(Pattern.compile("Grace|example.com"));
    }

    @Test
    void a_customer_without_a_credit_limit_is_given_one_and_loses_it_again() throws IOException {
        var user = shop.post("/users", Map.of("name", "Ada", "email", "unlimited@example.com"))
                .expect(201);
        visit.open("#/orders/" + place(user.get("id").asText()));
        visit.page().locator("a:text-is('Ada')").click();
        visit.sees(Pattern.compile("Limit\\s*None"));

        visit.button("Set limit").click();
        visit.dialog().locator("[name=limit]").fill("1,500");
        visit.dialog().locator("[name=currency]").fill("eur");
        visit.inDialog("Set limit").click();

        visit.sees(Pattern.compile("Limit\\s*1,500.00 EUR"));
        visit.act("Remove limit");
        visit.sees(Pattern.compile("Limit\\s*None"));
    }

    /** Fakes a journal that has none of the order's events. */
    private void reloadWithJournalSince(Instant oldest) {
        var journal = new Route.FulfillOptions()
                .setContentType("application/json")
                .setBody("{\"events\": [], \"complete\": true, \"keptSince\": \"%s\"}".formatted(oldest));
        visit.page().route("**/journal?*", route -> route.fulfill(journal));
        visit.page().reload();
    }

    /** Loads the page again without the live feed, so that only the journal has the events. */
    private void withoutFeed(Runnable checks) {
        visit.page().route(Pattern.compile("/events\\?recent"), Route::abort);
        try {
            visit.page().reload();
            checks.run();
        } finally {
            visit.page().unrouteAll();
            visit.page().reload();
        }
    }

    private Locator step(String title) {
        return visit.section("order-timeline")
                .locator("button:text-is('%s')".formatted(title))
                .first();
    }

    private String register(String email) throws IOException {
        return shop.post("/users", Orders.user(MARKUP, email, "1000.00"))
                .expect(201)
                .get("id")
                .asText();
    }

    private String place(String user) throws IOException {
        return shop.post("/orders", Orders.order(user, "book", 1, "12.50", "pm_card_visa"))
                .expect(202)
                .get("id")
                .asText();
    }
}
