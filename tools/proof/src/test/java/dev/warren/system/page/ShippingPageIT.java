package dev.warren.system.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.warren.system.page.Visit.MARKUP;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import dev.warren.system.load.Edge;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Rig;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** An operator corrects an address, ships a part of an order, takes a return and exports the sales. */
@NullMarked
@OnThePage
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ShippingPageIT {

    private Edge shop;
    private String user;

    @AutoClose
    private Visit visit;

    @BeforeAll
    void start(Rig rig) throws IOException {
        shop = rig.edge("order-service");
        user = shop.post("/users", Orders.user("Ada", "shipping@example.com", "1000.00"))
                .expect(201)
                .get("id")
                .asText();
        visit = Chromium.visit(rig.service("order-service"), Chromium.calmDesktop());
    }

    @AfterEach
    void the_browser_has_logged_no_error() {
        assertThat(visit.complaints()).isEmpty();
    }

    @Test
    void an_order_is_readdressed_shipped_in_part_returned_and_exported() throws IOException {
        String order = openPaidOrder();
        visit.sees("order-taxes", "19% tax: 6.46 EUR");

        correctTheAddress();
        shipTwoMugs();
        returnOneMug();
        cancelTheLastMug();
        visit.screenshots("shipped-and-returned");

        visit.open("#/orders");
        visit.button("Export sales").click();
        field("Last day").fill("2999-12-31");
        assertThat(download().lines().filter(it -> it.contains(order)))
                .extracting(it -> it.replaceFirst(",.*,EUR,", " "))
                .containsExactly(
                        "sale 0.19,34.00,6.46,40.46",
                        "refund 0.19,-10.00,-1.90,-11.90",
                        "refund 0.19,-14.00,-2.66,-16.66");

        visit.open("#/customers/" + user);
        visit.button("Export data").click();
        assertThat(download()).contains(order, "2 Oak Lane");
    }

    private void correctTheAddress() {
        visit.sees("order-address", "1 Elm Street");
        visit.button("Change address").click();
        field("Street and number").fill("2 Oak Lane");
        field("Company").fill(MARKUP);
        visit.screenshots("address-dialog");
        confirm("Save address");
        visit.sees("order-address", MARKUP + " 2 Oak Lane");
        visit.sees("order-timeline", "Address changed");
    }

    private void shipTwoMugs() {
        visit.button("Ship items").click();
        field("(mug), up to 3").fill("2");
        field("Carrier").fill(MARKUP);
        field("Tracking URL").fill("ftp://tracking.example/1");
        visit.inDialog("Ship items").click();
        assertThat(visit.dialog()).containsText("The tracking URL must");
        field("Tracking URL").fill("https://tracking.example/1");
        visit.screenshots("shipment-dialog");
        confirmAfterLostResponse("/fulfill", "Ship items");
        visit.sees("order-state", "Partly shipped");
        assertThat(visit.button("Change address")).hasCount(0);

        visit.button("Correct").click();
        field("Tracking number").fill("JJD-1");
        confirm("Save tracking");
        Locator link = visit.section("order-shipments").locator("a");
        assertThat(link).hasText(MARKUP + " JJD-1");
        assertThat(link).hasAttribute("href", "https://tracking.example/1");
    }

    private void returnOneMug() {
        visit.button("Return items").click();
        assertThat(visit.dialog()).containsText("40.46 EUR of 40.46 EUR is left to refund");
        field("(mug), up to 2").fill("1");
        visit.screenshots("return-dialog");
        confirmAfterLostResponse("/returns", "Return items");
        visit.sees("order-returns", "Returned: 1 × ");
        visit.sees("order-payment", "Paid after refunds: 28.56 EUR");
    }

    private void cancelTheLastMug() {
        visit.button("Cancel items").click();
        field("(mug), up to 1").fill("1");
        field("Refund Shipping").check();
        confirm("Cancel items");
        visit.sees("order-state", "Fulfilled");
        visit.sees("order-items", "2 shipped · 1 cancelled · 1 returned");
        visit.sees("order-payment", "Paid after refunds: 11.90 EUR");
        assertThat(visit.section("order-payment")).not().containsText("Requested");
    }

    @Test
    void an_operator_learns_that_another_has_entered_the_return_since_the_dialog_was_opened() throws IOException {
        String order = openPaidOrder();
        visit.act("Mark as fulfilled");
        visit.button("Return items").click();
        field("(mug), up to 3").fill("1");
        var same = Map.of(
                "items", List.of(Map.of("line", 1, "quantity", 1)),
                "restock", false,
                "expectedVersion", shop.read("/orders/" + order).get("version"));
        shop.post("/orders/" + order + "/returns", same, Map.of("Idempotency-Key", "other"))
                .expect(202);

        visit.inDialog("Return items").click();

        assertThat(visit.dialog()).containsText("This order has changed");
        visit.press("Escape");
        assertThat(shop.read("/orders/" + order).get("returns")).hasSize(1);
    }

    @Test
    void a_name_neither_reverses_nor_moves_the_text_after_it() throws IOException {
        var tea = Map.of("sku", "t\u202Eea", "name", "תה\u2067", "quantity", 12, "unitPrice", euros("1.00"));
        var request = Map.of("userId", user, "paymentMethod", "pm_card_visa", "items", List.of(tea));
        visit.open("#/orders/"
                + shop.post("/orders", request).expect(202).get("id").asText());
        visit.sees("order-timeline", "Email sent");

        visit.button("Ship items").click();
        assertThat(visit.dialog()).containsText("1. \u2068תה\u2069 (tea), up to 12");
        visit.press("Escape");

        visit.section("order-timeline").locator("button").first().click();
        assertThat(visit.dialog().locator("pre").first()).containsText("t\\u202eea");
        assertThat(visit.page().locator("body").textContent()).doesNotContain("\u202E", "\u2067");
        visit.press("Escape");
    }

    @Test
    void an_address_that_a_restore_has_lost_can_be_entered_again() throws IOException {
        String address = "**/orders/" + openPaidOrder() + "/address";
        visit.page().route(address, route -> route.fulfill(new Route.FulfillOptions().setStatus(410)));
        visit.page().reload();

        visit.button("Add address").click();

        assertThat(field("Street and number")).isEmpty();
        visit.press("Escape");
        visit.page().unroute(address);
        visit.open("#/orders");
    }

    private Locator field(String label) {
        return visit.dialog().getByLabel(label);
    }

    private void confirm(String action) {
        visit.inDialog(action).click();
        assertThat(visit.page().locator("dialog")).hasCount(0);
    }

    private void confirmAfterLostResponse(String path, String action) {
        Visit.loseNextResponse(visit.page(), path);
        visit.inDialog(action).click();
        assertThat(visit.dialog()).containsText("Try again: it will not be done twice");
        confirm(action);
    }

    private String download() throws IOException {
        Download file = visit.page().waitForDownload(() -> confirm("Download"));
        return Files.readString(file.path());
    }

    private String openPaidOrder() throws IOException {
        var mugs = Map.of("sku", "mug", "name", MARKUP, "quantity", 3, "unitPrice", euros("11.90"), "taxRate", "0.19");
        var request = Map.of(
                "userId", user,
                "paymentMethod", "pm_card_visa",
                "items", List.of(mugs),
                "charges", List.of(Map.of("kind", "SHIPPING", "amount", euros("4.76"), "taxRate", "0.19")),
                "deliveryAddress", Map.of("name", "Ada", "line1", "1 Elm Street", "city", "Berlin", "country", "DE"));
        String order = shop.post("/orders", request).expect(202).get("id").asText();
        visit.open("#/orders/" + order);
        visit.sees("order-timeline", "Email sent");
        return order;
    }

    private static Map<String, String> euros(String amount) {
        return Map.of("amount", amount, "currency", "EUR");
    }
}
