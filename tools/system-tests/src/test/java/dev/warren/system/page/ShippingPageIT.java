package dev.warren.system.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.warren.system.page.Visit.MARKUP;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Rig;
import java.io.IOException;
import java.nio.file.Files;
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
        field("(mug), up to 2").fill("1");
        assertThat(visit.dialog()).containsText("11.90 EUR goes back to the customer");
        visit.screenshots("return-dialog");
        confirmAfterLostResponse("/returns", "Return items");
        visit.sees("order-returns", "Returned: 1 × ");
        visit.sees("order-payment", "Paid after refunds: 28.56 EUR");
    }

    private void cancelTheLastMug() {
        visit.button("Cancel items").click();
        field("(mug), up to 1").fill("1");
        field("Refund Shipping").check();
        assertThat(visit.dialog()).containsText("16.66 EUR goes back to the customer");
        confirm("Cancel items");
        visit.sees("order-state", "Fulfilled");
        visit.sees("order-items", "2 shipped · 1 cancelled · 1 returned");
        visit.sees("order-payment", "Paid after refunds: 11.90 EUR");
        assertThat(visit.section("order-payment")).not().containsText("Requested");
    }

    @Test
    void no_dialog_acts_on_an_order_that_has_changed_since_it_was_opened() throws IOException {
        String path = "/orders/" + openPaidOrder();

        isRefusedAfter(() -> move(path, "2 Oak Lane"), "Change address", "Save address");
        visit.sees("order-address", "2 Oak Lane");
        isRefusedAfter(() -> move(path, "3 Ash Road"), "Mark as fulfilled", "Mark as fulfilled");
        visit.sees("order-address", "3 Ash Road");
        isRefusedAfter(() -> change(path, "/fulfill", Map.of("carrier", "DHL")), "Cancel order", "Cancel order");
        isRefusedAfter(
                () -> shop.put(path + "/shipments/1", Map.of("carrier", "UPS")).expect(202),
                "Correct",
                "Save tracking");
        visit.sees("order-shipments", "UPS");
        var oneMug = Map.<String, Object>of("items", List.of(Map.of("line", 1, "quantity", 1)), "restock", false);
        isRefusedAfter(
                () -> {
                    field("(mug), up to 3").fill("1");
                    return change(path, "/returns", oneMug);
                },
                "Return items",
                "Return items");

        assertThat(shop.read(path).get("status").asText()).isEqualTo("CONFIRMED");
        assertThat(shop.read(path).get("returns")).hasSize(1);
    }

    private interface OtherChange {
        Object make() throws IOException;
    }

    private void isRefusedAfter(OtherChange other, String action, String confirmation) throws IOException {
        visit.button(action).click();
        other.make();
        visit.inDialog(confirmation).click();
        assertThat(visit.dialog()).containsText("This order has changed since you opened the dialog, so nothing");
        visit.press("Escape");
    }

    private Object move(String order, String street) throws IOException {
        return shop.put(order + "/address", Map.of("name", "Ada", "line1", street, "city", "Berlin", "country", "DE"))
                .expect(202);
    }

    private Object change(String order, String action, Map<String, Object> fields) throws IOException {
        var body = new HashMap<>(fields);
        body.put("expectedVersion", shop.read(order).get("version"));
        return shop.post(order + action, body, Map.of("Idempotency-Key", "other" + action))
                .expect(202);
    }

    @Test
    void after_a_refund_by_amount_goods_and_money_leave_only_by_an_operators_choice() throws IOException {
        openPaidOrder();
        visit.act("Refund", "36");
        visit.sees("order-state", "On hold");
        assertThat(visit.button("Ship items")).hasCount(0);
        visit.button("Ship anyway").click();
        confirm("Ship anyway");

        visit.button("Return items").click();
        field("(mug), up to 3").fill("1");
        visit.sees("refund-preview", "36.00 EUR has already gone back");
        visit.inDialog("Return items").click();
        assertThat(visit.dialog()).containsText("so nothing was done. An operator must enter the amount");
        field("another amount").fill("2");
        visit.sees("refund-preview", "2.00 EUR goes back");
        confirm("Return items");
        visit.sees("order-returns", "refund of 2.00 EUR · worth 11.90 EUR");
        visit.sees("order-payment", "Paid after refunds: 2.46 EUR");

        visit.button("Cancel order").click();
        assertThat(visit.dialog()).containsText("2.46 EUR goes back");
        visit.inDialog("Cancel order").click();
        assertThat(visit.dialog()).containsText("The customer keeps shipped units, so nothing was done");
        field("Refund the shipped units").check();
        field("that returns have withheld").check();
        visit.screenshots("cancel-dialog");
        confirm("Cancel order");
        visit.sees("order-payment", "Paid after refunds: 0.00 EUR");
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
