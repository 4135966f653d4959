package dev.warren.system.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.warren.system.page.Visit.MARKUP;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import dev.warren.system.check.Limits;
import dev.warren.system.check.collect.Shares;
import dev.warren.system.http.Edge;
import dev.warren.system.rig.Rig;
import dev.warren.system.tour.Damage;
import java.util.ArrayList;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Repairs dead letters on the live page, by hand and in the guided tour. The tests share one browser tab. */
@OnThePage
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class DeadLettersPageIT {

    private static final String MALFORM = "/page/api/tour/malformed-message?orderId=";

    private Rig system;
    private Edge door;

    @AutoClose
    private Visit visit;

    @BeforeAll
    void start(Rig rig) {
        system = rig;
        door = rig.edge("order-service");
        visit = Chromium.visit(system.service("order-service"), Chromium.calmDesktop());
    }

    @AfterEach
    void the_browser_has_logged_no_error() {
        assertThat(visit.complaints()).isEmpty();
    }

    @Test
    void dead_letters_are_forecast_edited_redriven_and_discarded() throws Exception {
        var orders = ForeignLetters.cancelledOrders(door, 4);
        new Damage(system.broker().administrator()).of(orders);
        String order = orders.get(1).get("id").asText();
        visit.open("#/orders/" + order);
        visit.sees("order-letters", "1 message of this order could not be handled");
        visit.section("order-letters").locator("a").click();
        visit.sees("Dead letter id");
        visit.open("#/dead-letters");
        visit.page().getByRole(AriaRole.SEARCHBOX).fill(order);
        visit.press("Enter");
        visit.sees("Results for " + order);
        assertThat(visit.row("is not a string")).containsText(order);
        visit.isAccessible();

        visit.page().locator("#alerts a:has-text('4 dead letters parked')").click();
        assertThat(visit.row("is not a string")).containsText("user-service");
        visit.isAccessible();
        visit.row("is not a string").locator("a").click();
        assertThat(visit.row(order)).hasCount(1);

        visit.button("Forecast").click();
        finish("Run forecast", "0 of 4 would be handled");
        visit.button("Redrive all").click();
        finish("Redrive all", "0 of 4 handled");

        openNewest();
        visit.button("Edit").click();
        Locator body = visit.dialog().locator("[name=body]");
        body.fill(body.inputValue().replaceAll("\"amount\": [0-9.]+", "\"amount\": \"12.50\""));
        visit.dialog().locator("[name=headers]").fill("note=" + MARKUP);
        visit.inDialog("Save").click();
        visit.sees("Edited by anonymous");
        visit.sees(MARKUP);
        visit.act("Redrive");
        visit.sees("The message was redriven and handled.");
        visit.isAccessible();

        visit.page().getByText("Same cause").click();
        openNewest();
        visit.act("Discard", MARKUP);
        visit.sees("Discarded by anonymous" + MARKUP);
        visit.page().getByText("Same cause").click();
        visit.sees("Dead letters with one cause");
        visit.button("Discard").click();
        visit.dialog().locator("input").fill("copies of handled messages");
        finish("Discard", "Discarded 2 messages");

        visit.open("#/dead-letters?status=DISCARDED");
        assertThat(visit.row("is not a string").nth(2)).isVisible();
        assertThat(visit.section("alerts")).not().containsText("dead letter");
    }

    private void openNewest() {
        visit.page().locator("tbody a").first().click();
        visit.sees("Dead letter id");
    }

    private void finish(String button, String result) {
        visit.inDialog(button).click();
        assertThat(visit.inDialog("Close")).isVisible();
        assertThat(visit.dialog()).containsText(result);
        visit.inDialog("Close").click();
    }

    @Test
    void the_tour_needs_no_terminal_survives_a_reload_and_leaves_other_dead_letters_alone() throws Exception {
        door.post(MALFORM + UUID.randomUUID()).expect(404);
        String other =
                ForeignLetters.cancelledOrders(door, 1).getFirst().get("id").asText();
        door.post(MALFORM + other).expect(204);

        visit.open("#tour");
        visit.button("Start the tour").click();
        step("Place three orders", "3 of 3 orders are confirmed");
        step("Stop the provider and order", "3 of 3 orders are waiting for payment");
        visit.page().reload();
        visit.sees("tour", "3 of 8: Cancel the waiting orders");
        step("Cancel the three orders", "0.00 EUR of credit reserved");
        step("Publish three messages", "3 of 3 malformed messages are dead letters");
        step("Redrive the dead letters", "1 of 3 sent, 0 handled: dead letter");
        step("Restore and fix", "No malformed messages remain");
        step("Redrive the dead letters", "3 of 3 handled");
        visit.sees("tour", "Done: Credit: 0.00 EUR reserved + 1000.00 EUR available = 1000.00 EUR, the limit");
        visit.sees("tour", "Done: Money: 37.50 EUR captured and not refunded = 37.50 EUR");
        visit.isAccessible();
        visit.screenshot("tour");
        visit.button("End the tour").click();
        assertThat(visit.button("Start the tour")).isVisible();

        var copies = door.read("/dead-letters?status=HANDLED&type=user.credit-released.v1")
                .findValuesAsText("messageId");
        var violations = new ArrayList<String>();
        Shares.check(system.live(), Limits.DEFAULT, it -> violations.add(it.toString()));
        assertThat(copies).isNotEmpty();
        assertThat(violations).noneMatch(it -> copies.stream().anyMatch(it::contains));

        var parked = door.read("/dead-letters?status=PARKED&type=user.credit-released.v1");
        assertThat(parked.findValuesAsText("correlationId")).containsExactly(other);
        assertThat(parked.at("/items/0/version").asInt()).isOne();
        door.delete("/dead-letters/" + parked.at("/items/0/id").asText() + "?reason=done")
                .expect(200);
    }

    private void step(String action, String result) {
        visit.button(action).click();
        visit.sees("tour", "Done: " + result);
        visit.button("Next step").click();
    }
}
