package dev.warren.system.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Rig;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Repeats actions on the live page: after a lost response, with a double click, and as a second operator. */
@NullMarked
@OnThePage
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class RepeatedActionsIT {

    private Rig system;
    private Edge shop;
    private String user;

    @AutoClose
    private Visit visit;

    @BeforeAll
    void start(Rig rig) throws IOException {
        system = rig;
        shop = rig.edge("order-service");
        user = shop.post("/users", Orders.user("Ada", "repeats@example.com", "1000.00"))
                .expect(201)
                .get("id")
                .asText();
        visit = Chromium.visit(rig.service("order-service"), Chromium.calmDesktop());
    }

    @AfterEach
    void the_browser_has_logged_no_error() {
        visit.page().unrouteAll();
        assertThat(visit.complaints()).isEmpty();
    }

    @Test
    void a_note_and_an_email_are_made_once_although_their_responses_are_lost() throws IOException {
        String order = openPaidOrder();

        actAfterLostResponse("/notes", "Add note", "Called");
        actAfterLostResponse("/resend", "Send again");
        loseResponseOf("/notes", "Add note", "Wrote");
        visit.dialog().locator("input").fill("Wrote back");
        visit.inDialog("Add note").click();
        assertThat(visit.dialog()).containsText("Your first attempt was carried out");
        visit.press("Escape");

        assertThat(shop.read("/users/" + user + "/notes").findValuesAsText("text"))
                .containsExactlyInAnyOrder("Called", "Wrote");
        assertThat(shop.read("/notifications?orderId=" + order).get("items")).hasSize(2);
    }

    @Test
    void a_refund_is_made_once_although_its_response_is_lost_and_an_equal_one_can_follow() throws IOException {
        String order = openPaidOrder();

        actAfterLostResponse("/refunds", "Refund", "2.50");
        assertThat(refunds(order)).containsExactly("2.50");

        visit.sees("order-payment", "Completed");
        visit.act("Refund", "2.50");
        assertThat(refunds(order)).containsExactly("2.50", "2.50");
    }

    @Test
    void an_operator_learns_that_another_has_refunded_since_the_dialog_was_opened() throws IOException {
        String order = openPaidOrder();
        visit.button("Refund").click();
        try (var other = Chromium.visit(system.service("order-service"), Chromium.calmDesktop())) {
            other.open("#/orders/" + order);
            other.act("Refund", "10");
        }

        visit.dialog().locator("input").fill("10");
        visit.inDialog("Refund").click();

        assertThat(visit.dialog()).containsText("This payment has changed");
        visit.press("Escape");
        assertThat(refunds(order)).containsExactly("10.00");
    }

    @Test
    void an_operator_learns_that_an_order_was_refunded_just_before_it_would_be_fulfilled() throws IOException {
        String order = openPaidOrder();
        visit.button("Mark as fulfilled").click();
        String payment =
                shop.read("/payments?orderId=" + order).at("/items/0/id").asText();
        shop.post("/payments/" + payment + "/refunds", Map.of()).expect(202);

        visit.inDialog("Mark as fulfilled").click();

        assertThat(visit.dialog()).containsText("Do not ship it");
        visit.press("Escape");
        visit.sees("order-state", "cannot be shipped");
    }

    @Test
    void sample_orders_that_cannot_be_placed_promise_no_retry() {
        visit.open("#/live");
        visit.page().route("**/prices?*", Route::abort);

        visit.button("Place 1").click();

        assertThat(visit.dialog().locator(".notice")).hasText("The shop does not answer.");
        visit.press("Escape");
        visit.sees("0 orders placed");
    }

    @Test
    void the_same_search_is_made_again_and_a_failed_one_keeps_its_field() throws IOException {
        String order = openPaidOrder();
        visit.open("#/orders?q=" + order);
        assertThat(visit.row(order.substring(28))).containsText("Confirmed");
        shop.post("/orders/" + order + "/fulfill").expect(202);

        visit.button("Find").click();
        assertThat(visit.row(order.substring(28))).containsText("Fulfilled");

        visit.page().route("**/orders?q=*", Route::abort);
        visit.page().getByRole(AriaRole.SEARCHBOX).fill("Ada");
        visit.press("Enter");
        visit.sees("The shop does not answer");
        assertThat(visit.section("view")).not().containsText("keeps trying");
        visit.page().unrouteAll();
        visit.button("Find").click();
        assertThat(visit.row(order.substring(28))).isVisible();
    }

    @Test
    void an_order_is_found_by_its_day_as_the_page_prints_it_and_by_its_reference_as_people_write_it()
            throws IOException {
        var request = new HashMap<>(Orders.order(user, "book", 1, "25.00", "pm_card_visa"));
        request.put("reference", "CART-10042");
        String order = shop.post("/orders", request).expect(202).get("id").asText();
        visit.open("#/orders/" + order);
        String day = visit.page().locator(".heading .muted").textContent().replaceAll(".* placed |, [\\d:]{8}$", "");

        for (String text : List.of(day, "#CART-10042", "10042")) {
            visit.open("#/orders?stage=CANCELLED");
            visit.page().getByRole(AriaRole.SEARCHBOX).fill(text);
            visit.press("Enter");
            visit.button("Clear search").waitFor();
            assertThat(visit.row(order.substring(28))).isVisible();
        }
    }

    @Test
    void a_bad_date_and_a_damaged_link_are_refused_in_the_words_of_the_page() {
        visit.open("#/orders?q=2027-17-42");
        visit.sees("The search text must be a date");
        for (String link :
                List.of("orders?stage=NONE", "traces/xyz", "dead-letters?id=x", "dead-letters?id=user-service/x")) {
            visit.open("#/" + link);
            visit.sees("This link is damaged");
        }
    }

    @Test
    void the_tour_takes_each_step_once_outlasts_a_reset_and_tidies_up_when_it_is_left() throws IOException {
        visit.open("#/live");
        visit.button("Start the tour").dblclick();
        Visit.loseNextResponse(visit.page(), "/orders");
        visit.button("Place three orders").dblclick();
        visit.sees("tour", "It is unknown whether the action was carried out");
        visit.button("Place three orders").click();
        visit.sees("tour", "Done: 3 of 3 orders are confirmed");
        visit.button("Next step").evaluate("button => { button.click(); button.click(); }");
        visit.button("Stop the provider and order").dblclick();
        visit.sees("tour", "Done: 3 of 3 orders are waiting");
        String tourist = (String) visit.page().evaluate("JSON.parse(localStorage['warren.guided-tour']).user");
        var orders = shop.read("/orders?userId=" + tourist).get("items").findValuesAsText("id");
        assertThat(orders).hasSize(6);

        shop.put("/simulated-provider", Map.of()).expect(200);
        visit.page().reload();
        visit.sees("tour", "Skipped: The outage was ended outside the tour");
        for (String action : List.of("Cancel the three orders", "Publish three messages")) {
            visit.button("Next step").click();
            visit.button(action).click();
        }
        visit.sees("tour", "Done: 3 of 3 malformed messages");
        Object saved = visit.page().evaluate("localStorage['warren.guided-tour']");
        visit.button("Leave the tour").click();

        assertThat(visit.button("Start the tour")).isVisible();
        assertThat(shop.read("/dead-letters?status=PARKED").findValuesAsText("correlationId"))
                .doesNotContainAnyElementsOf(orders);
        await().until(() -> shop.read("/orders?userId=" + tourist).findValues("settled").stream()
                .allMatch(it -> it.asBoolean()));
        discardedDeadLettersGetNoTick(saved);
    }

    /** Resumes a tour at the step that redrives its dead letters. */
    private void discardedDeadLettersGetNoTick(Object savedTour) {
        visit.page()
                .evaluate(
                        "saved => localStorage['warren.guided-tour'] = JSON.stringify({...JSON.parse(saved), step: 6})",
                        savedTour);
        visit.page().reload();
        visit.sees("tour", "Skipped: 0 of 3 handled; 3 discarded outside the tour");
        visit.button("Leave the tour").click();
        assertThat(visit.button("Start the tour")).isVisible();
    }

    private void actAfterLostResponse(String path, String action, String... typed) {
        loseResponseOf(path, action, typed);
        visit.inDialog(action).click();
        assertThat(visit.page().locator("dialog")).hasCount(0);
    }

    private void loseResponseOf(String path, String action, String... typed) {
        Visit.loseNextResponse(visit.page(), path);
        visit.button(action).click();
        for (String text : typed) {
            visit.dialog().locator("input").fill(text);
        }
        visit.inDialog(action).click();
        assertThat(visit.dialog()).containsText("Try again: it will not be done twice");
    }

    private List<String> refunds(String order) {
        return shop.read("/payments?orderId=" + order)
                .at("/items/0/refunds")
                .valueStream()
                .map(it -> it.at("/amount/amount").asText())
                .toList();
    }

    private String openPaidOrder() throws IOException {
        String order = shop.post("/orders", Orders.order(user, "book", 1, "25.00", "pm_card_visa"))
                .expect(202)
                .get("id")
                .asText();
        visit.open("#/orders/" + order);
        visit.sees("order-timeline", "Email sent");
        return order;
    }
}
