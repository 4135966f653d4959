package dev.warren.system.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import dev.warren.fixtures.ReceivedMail;
import dev.warren.local.stripe.StripeBooks;
import dev.warren.local.stripe.StripeGate;
import dev.warren.local.stripe.StripeStandIn;
import dev.warren.local.stripe.Webhooks;
import dev.warren.messaging.database.Sql;
import dev.warren.system.check.Checker;
import dev.warren.system.check.Limits;
import dev.warren.system.check.collect.Collector;
import dev.warren.system.check.collect.Interference;
import dev.warren.system.check.collect.Quiescence;
import dev.warren.system.check.collect.WaitingOrder;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.Site;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A shop that changes to Stripe: what its customers and its support see on the page and in mails, and what the books say. */
@OnThePage
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class StripeShopIT {
    private static final Duration AT_MOST = Duration.ofSeconds(90);
    private static final String CONFIRMED = "Your order is confirmed";
    private static final String CANCELLED = "Your order is cancelled";
    private static final String REFUNDED = "Your refund is on its way";

    private final List<String> orders = new ArrayList<>();
    private final Set<String> requested = new HashSet<>();
    private Rig system;
    private Edge door;
    private String user;
    private String leftAlone;
    private String traceBeforeRestart;

    @AutoClose
    private Visit visit;

    @AutoClose("run")
    private final Runnable backToTheSimulatedProvider = () -> restart(Site.Extras.NONE);

    @AutoClose
    private final CheckoutPage checkout = new CheckoutPage();

    private void restart(Site.Extras extras) {
        Stream.of("payment-service", "order-service")
                .map(system::service)
                .parallel()
                .forEach(service -> {
                    service.stop();
                    service.launch(extras);
                });
        system.awaitReady();
    }

    @BeforeAll
    void start(Rig rig) throws IOException {
        system = rig;
        door = rig.edge("order-service");
        traceBeforeRestart = traceOfNewOrder();
        var environment = new HashMap<>(StripeStandIn.environment(rig.stripe().uri()));
        environment.put("EDGE_CORS_ALLOWED_ORIGINS", checkout.origin());
        environment.put("ORDERS_RETURN_URLS", checkout.origin());
        restart(new Site.Extras(List.of(), environment));
        user = register("stripe@example.com");
        leftAlone = place(user, "pm_card_threeDSecure2Required");
        visit = Chromium.visit(rig.service("order-service"), Chromium.calmDesktop());
        visit.page().onRequest(request -> requested.add(request.url()));
    }

    @AfterAll
    void an_authentication_left_alone_has_cancelled_its_order_and_the_books_balance() throws Exception {
        Assumptions.assumeTrue(visit != null);
        onlyItsWaitingIsExcused(leftAlone);
        expireCustomerWait(leftAlone);
        ends(leftAlone, "Cancelled: the customer did not complete the payment", CANCELLED);
        assertThat(new Quiescence(system.live(), Duration.ZERO).await(AT_MOST)).isEmpty();
        var evidence = new Collector(system.live(), Limits.DEFAULT, Interference.NONE)
                .collect(Optional.empty(), Optional.empty());
        evidence.books().payments().stream()
                .filter(it -> orders.contains(it.orderId().toString()))
                .forEach(it -> orders.add(it.id().toString()));

        // Others may have left dead letters on this rig.
        assertThat(Checker.check(evidence))
                .filteredOn(it -> orders.stream().anyMatch(it.toString()::contains))
                .isEmpty();
        assertThat(Files.readString(system.service("payment-service").log()))
                .doesNotContain(StripeGate.KEY, Webhooks.SECRET, "_secret_");
        assertThat(system.live()
                        .count("payment-service", "select count(*) from payments where payments::text like '%secret%'"))
                .isZero();
        assertThat(visit.complaints()).isEmpty();
        assertThat(requested).noneMatch(it -> it.endsWith("/simulated-provider"));
    }

    /** What {@code check} does. */
    private void onlyItsWaitingIsExcused(String order) {
        assertThat(new Quiescence(system.live(), Duration.ZERO, true).await(AT_MOST))
                .isEmpty();
        assertThat(new Quiescence(system.live(), Duration.ZERO).await(Duration.ZERO))
                .isNotEmpty();
        assertThat(WaitingOrder.in(system.live()))
                .map(it -> it.id() + " " + it.party())
                .contains(order + " customer");
        var evidence = new Collector(system.live(), Limits.DEFAULT, Interference.NONE)
                .collect(Optional.empty(), Optional.empty());
        assertThat(Checker.check(evidence))
                .filteredOn(it -> it.which().equals(order))
                .isNotEmpty()
                .allMatch(WaitingOrder::explains);
    }

    private String traceOfNewOrder() throws IOException {
        String buyer = door.post("/users", Orders.user("Ada", "traced@example.com", "100.00"))
                .expect(201)
                .get("id")
                .asText();
        String order = door.post("/orders", Orders.order(buyer, "TEA", 1, "20.00", "pm_card_visa"))
                .expect(202)
                .get("id")
                .asText();
        await().atMost(AT_MOST)
                .until(() -> !door.read("/notifications?orderId=" + order)
                        .get("items")
                        .isEmpty());
        return door.read("/orders/" + order + "/events").at("/items/0/traceId").asText();
    }

    @Test
    void a_trace_says_that_the_spans_of_restarted_services_are_missing() {
        visit.open("#/traces/" + traceBeforeRestart);

        visit.sees("Some spans are missing");
    }

    @Test
    void after_a_declined_card_another_pays_the_same_order() throws IOException {
        String order = place(user, "pm_card_chargeDeclined");
        String payment = payment(order, "/action", "CHOOSE_ANOTHER_METHOD");
        visit.open("#/orders?stage=DELAYED");
        assertThat(visit.row(order.substring(28)).textContent())
                .contains("Waiting for the customer")
                .doesNotContain("bank");
        visit.page().setViewportSize(360, 800);
        var row = visit.row(order.substring(28)).boundingBox();
        var badge = visit.row(order.substring(28)).locator(".badge").boundingBox();
        visit.page().setViewportSize(1440, 900);
        assertThat(row.x + row.width - badge.x - badge.width).isGreaterThan(16);

        door.put(payment + "/method", Map.of("paymentMethod", "pm_card_visa")).expect(202);

        ends(order, "Confirmed", CONFIRMED);
        visit.sees("Customer action required");
    }

    @Test
    void a_customer_authenticates_at_the_url_that_the_payment_tells() throws IOException {
        String order = place(user, "pm_card_threeDSecure2Required");

        authenticate(order, "Succeed");

        ends(order, "Confirmed", CONFIRMED);
    }

    @Test
    void a_customer_fails_to_authenticate_and_gives_up() throws IOException {
        String order = place(user, "pm_card_threeDSecure2Required");

        authenticate(order, "Fail");
        payment(order, "/action", "CHOOSE_ANOTHER_METHOD");
        door.post("/orders/" + order + "/cancel").expect(202);

        payment(order, "/status", "DECLINED");
        ends(order, "Cancelled", CANCELLED);
    }

    @Test
    void a_customer_pays_on_the_checkout_page_after_a_decline_a_closed_challenge_and_a_redirect() throws IOException {
        var price = Map.of("sku", "TEA", "price", Map.of("amount", "20.00", "currency", "EUR"));
        door.post("/prices", Map.of("prices", List.of(price))).expect(204);
        try (var page = checkout.open(
                visit.page().context(),
                door.pageOf("").resolve("/"),
                system.stripe().uri(),
                user)) {
            CheckoutPage.pay(page, "Card with insufficient funds");
            page.getByText("Your card has insufficient funds").waitFor();
            CheckoutPage.pay(page, "Card with 3-D Secure");
            CheckoutPage.click(page, "Close");
            page.getByText("The authentication was not completed").waitFor();
            CheckoutPage.pay(page, "iDEAL");
            CheckoutPage.click(page, "Succeed");
            orders.add(CheckoutPage.confirmedOrder(page));

            CheckoutPage.pay(page, "Card with 3-D Secure");
            CheckoutPage.click(page, "Succeed");
            orders.add(CheckoutPage.confirmedOrder(page));
        } finally {
            door.delete("/prices?sku=TEA").expect(204);
        }
    }

    @Test
    void the_checkout_page_charges_only_what_it_shows_and_always_offers_a_way_to_continue() throws IOException {
        setPrices("20.00");
        String buyer = register("buyer@example.com");
        try (var page = checkout.open(
                visit.page().context(),
                door.pageOf("").resolve("/"),
                system.stripe().uri(),
                "mistyped")) {
            page.getByText("We do not know the user ID mistyped").waitFor();
            page.getByLabel("User ID").fill(buyer);
            CheckoutPage.click(page, "Continue");
            page.getByLabel("Article").selectOption("TEA, EUR 20.00");

            setPrices("21.00");
            CheckoutPage.click(page, "Pay");
            page.getByText("TEA is no longer sold at that price").waitFor();

            Visit.loseNextResponse(page, "/orders");
            CheckoutPage.click(page, "Pay");
            page.getByText("your order may have been placed").waitFor();
            assertThat(page.getByLabel("Article").isDisabled()).isTrue();
            assertThat(page.getByLabel("Payment method").isHidden()).isTrue();
            var expired = new Route.FulfillOptions().setStatus(401).setBody("{}");
            page.route("**/orders", route -> route.fulfill(expired));
            CheckoutPage.click(page, "Try again");
            page.getByText("Sign in to continue").waitFor();
            page.unrouteAll();
            CheckoutPage.click(page, "Continue");
            page.getByText("your order may have been placed").waitFor();
            assertThat(page.getByLabel("Article").inputValue()).isEqualTo("TEA, EUR 21.00");
            CheckoutPage.click(page, "Try again");
            orders.add(CheckoutPage.confirmedOrder(page));
            assertThat(door.read("/orders?userId=" + buyer).findValuesAsText("id"))
                    .containsExactly(orders.getLast());

            CheckoutPage.pay(page, "Card with insufficient funds");
            page.getByText("Your card has insufficient funds").waitFor();
            orders.add(door.read("/orders?userId=" + buyer).at("/items/0/id").asText());
            door.post("/orders/" + orders.getLast() + "/cancel").expect(202);
            page.reload();
            page.getByText("is cancelled. Our staff cancelled it").waitFor();
        } finally {
            door.delete("/prices?sku=TEA").expect(204);
            door.delete("/prices?sku=MUG").expect(204);
        }
    }

    private void setPrices(String amount) throws IOException {
        var prices = Stream.of("MUG", "TEA")
                .map(sku -> Map.of("sku", sku, "price", Map.of("amount", amount, "currency", "EUR")))
                .toList();
        door.post("/prices", Map.of("prices", prices)).expect(204);
    }

    @Test
    void a_free_order_is_confirmed_fulfilled_and_cancelled_without_a_payment() throws IOException {
        String order = door.post("/orders", Orders.order(user, "SAMPLE", 1, "0.00", "pm_card_visa"))
                .expect(202)
                .get("id")
                .asText();
        orders.add(order);
        door.post("/page/api/tour/malformed-message?orderId=" + order).expect(409);
        door.post("/orders/" + order + "/fulfill").expect(202);
        ends(order, "Fulfilled", CONFIRMED);

        door.post("/orders/" + order + "/cancel").expect(202);

        ends(order, "Cancelled", CONFIRMED, CANCELLED);
        assertThat(door.read("/payments?orderId=" + order).get("items")).isEmpty();
    }

    @Test
    void a_failed_refund_of_a_cancelled_order_is_marked_as_repaid() throws IOException {
        String order = place(user, "pm_card_refundFail");
        ends(order, "Confirmed", CONFIRMED);
        door.post("/orders/" + order + "/fulfill").expect(202);
        door.post("/orders/" + order + "/cancel", Map.of("refundShipped", true)).expect(202);
        decide(payment(order, "/status", "REFUNDED"), "/refunds/0/reference", false);

        visit.sees("Cancelled, refund failed");
        visit.act("Mark as repaid");

        visit.sees("order-payment", "Repaid another way");
        payment(order, "/status", "REFUNDED");
    }

    @Test
    void an_order_whose_whole_refund_failed_is_not_called_refunded_and_its_email_cannot_be_resent() throws IOException {
        String order = place(user, "pm_card_refundFail");
        ends(order, "Confirmed", CONFIRMED);
        visit.act("Refund", "20");
        ends(order, "Refunded", CONFIRMED, REFUNDED);

        decide(payment(order, "/status", "REFUNDED"), "/refunds/0/reference", false);

        ends(order, "Refund failed", CONFIRMED, REFUNDED, "Your refund has not arrived");
        resendButton("Refund failed").waitFor();
        assertThat(resendButton("Refund succeeded").count()).isZero();
        assertThat(visit.page().locator(".heading .badge").textContent()).isEqualTo("Refund failed");
        visit.screenshot("refund-failed");
        visit.open("#/orders?stage=CONFIRMED");
        assertThat(visit.row(order.substring(28)).textContent()).contains("Refund failed");
        checkReportsProgressAndEnds();

        visit.open("#/orders/" + order);
        visit.act("Mark as repaid");
        payment(order, "/status", "REFUNDED");
    }

    /** The order that is left alone waits for its customer. */
    private void checkReportsProgressAndEnds() {
        assertThat(new Quiescence(system.live(), Duration.ZERO, true).await(AT_MOST))
                .isEmpty();
        var progress = new ArrayList<String>();
        new Quiescence(system.live(), Duration.ZERO).settle(Duration.ZERO, progress::add);
        assertThat(progress).isNotEmpty();
    }

    private Locator resendButton(String email) {
        return visit.page().locator("li:has(strong:text-is('%s')) button:text-is('Send again')".formatted(email));
    }

    @Test
    void a_check_can_allow_a_pending_refund() throws IOException {
        String order = place(user, "pm_card_pendingRefund");
        ends(order, "Confirmed", CONFIRMED);
        door.post("/orders/" + order + "/cancel").expect(202);
        String payment = payment(order, "/status", "REFUND_PENDING");

        assertThat(WaitingOrder.cancelledAndWaitingForBank(system.live())).contains(UUID.fromString(order));
        assertThat(new Quiescence(system.live(), Duration.ZERO, true).await(AT_MOST))
                .isEmpty();

        decide(payment, "/refunds/0/reference", true);
        payment(order, "/status", "REFUNDED");
    }

    @Test
    void a_webhook_of_half_a_megabyte_passes_the_gateway() throws Exception {
        String event =
                "{\"livemode\":false,\"data\":{\"object\":{\"evidence\":\"%s\"}}}".formatted("証".repeat(150_000));
        var request = HttpRequest.newBuilder(door.pageOf("").resolve("/webhooks/stripe"))
                .header("Content-Type", "application/json")
                .header("Stripe-Signature", Webhooks.signature(event, Instant.now()))
                .POST(HttpRequest.BodyPublishers.ofString(event));
        try (var http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            assertThat(http.send(request.build(), HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(204);
        }
    }

    @Test
    void a_debit_settles_later() throws IOException {
        String order = place(user, StripeBooks.debit(user));
        ends(order, "Waiting for the customer's bank", "We are waiting for your payment");
        visit.sees("order-state", "in 21 d");

        decide(payment(order, "/status", "SETTLING"), "/providerReference", true);

        ends(order, "Confirmed", "We are waiting for your payment", CONFIRMED);
    }

    @Test
    void a_part_is_refunded_fails_after_all_and_is_made_anew_and_a_cancellation_gives_back_the_rest()
            throws IOException {
        String order = place(user, "pm_card_refundFail");
        ends(order, "Confirmed", CONFIRMED);
        visit.act("Refund", "7,50");
        String payment = payment(order, "/refunds/0/status", "SUCCEEDED");
        var tooMuch = Map.of("amount", Map.of("amount", "12.51", "currency", "EUR"));
        door.post(payment + "/refunds", tooMuch, Map.of("Idempotency-Key", "too-much"))
                .expect(409);

        decide(payment, "/refunds/0/reference", false);
        visit.open("#/waiting");
        Locator failed = visit.row(order.substring(28));
        assertThat(failed.textContent()).contains("A refund failed", "7.50 EURof 20.00 EUR");
        failed.locator("a").click();
        visit.sees("order-state", "Refund failed");
        visit.act("Retry");
        payment(order, "/refunds/1/status", "SUCCEEDED");
        door.post("/orders/" + order + "/cancel").expect(202);

        payment(order, "/refunds/2/amount/amount", "12.50");
        ends(order, "Cancelled", CONFIRMED, REFUNDED, "Your refund has not arrived", REFUNDED, CANCELLED);
        assertThat(resendButton("Order confirmed").count()).isZero();
        visit.sees("Payment refunded");
        visit.sees("order-payment", Pattern.compile("pi_\\w+Refunded"));
        visit.screenshot("refunds");
    }

    @Test
    void an_operator_decides_about_a_returns_refund_that_was_cancelled_at_stripe() throws IOException {
        String order = place(user, "pm_card_pendingRefund");
        ends(order, "Confirmed", CONFIRMED);
        visit.act("Mark as fulfilled");
        visit.button("Return items").click();
        visit.dialog().getByLabel("up to 1").fill("1");
        visit.inDialog("Return items").click();
        String payment = payment(order, "/refunds/0/status", "PENDING");
        system.stripe()
                .books()
                .cancelRefund(door.read(payment).at("/refunds/0/reference").asText());

        visit.sees("order-payment", Pattern.compile("Owed: 20.00 EUR\\s*The refund was cancelled at the provider"));
        visit.screenshot("owed");
        visit.act("Decide", "0");

        assertThat(door.read(payment).get("owed")).isEmpty();
        assertThat(door.read(payment).get("refunds")).hasSize(1);
    }

    @Test
    void a_dispute_is_shown_with_its_last_day_and_not_refunded_as_well() throws IOException {
        String order = place(user, "pm_card_createDispute");
        String payment = payment(order, "/status", "DISPUTED");
        ends(order, "Disputed", CONFIRMED);
        visit.sees("order-payment", "Respond by");
        door.post(payment + "/refunds", Map.of()).expect(409);

        decide(payment, "/disputes/0/reference", false);

        visit.sees("order-payment", "Lost");
    }

    @Test
    void a_cancelled_order_in_dispute_offers_no_resend_and_claims_no_refund_once_it_is_lost() throws Exception {
        String order = place(user, "pm_card_createDispute");
        String payment = payment(order, "/status", "DISPUTED");
        door.post("/orders/" + order + "/cancel").expect(202);
        await().until(() ->
                door.read("/orders/" + order).get("waitingFor").asText().equals("refund"));
        visit.open("#/orders/" + order);
        visit.sees("Cancelled, disputed");
        assertThat(visit.button("Resend request").count()).isZero();
        try (var database = system.database().connect("order-service")) {
            Sql.update(
                    database,
                    "update orders set updated_at = updated_at - interval '1 hour' where id = ?",
                    UUID.fromString(order));
        }
        visit.open("#/waiting");
        visit.sees("Their payments are disputed or need an operator");
        assertThat(visit.page().locator("[data-key=REFUND] button").count()).isZero();

        decide(payment, "/disputes/0/reference", false);

        visit.open("#/orders/" + order);
        visit.sees("order-timeline", "Payment charged back");
        visit.sees("Cancelled, charged back");
        visit.sees("order-payment", Pattern.compile("pi_\\w+Charged back"));
        assertThat(visit.section("view").textContent()).doesNotContainIgnoringCase("refunded");
        visit.screenshot("charged-back");
    }

    @Test
    void support_goes_from_an_address_to_the_mail_and_finds_nobody_who_is_erased() throws IOException {
        String caller = register("caller@example.com");
        String order = place(caller, "pm_card_visa");
        JsonNode payment = door.read(payment(order, "/status", "CAPTURED"));
        for (String clue : List.of(
                caller,
                payment.get("id").asText(),
                payment.get("providerReference").asText())) {
            assertThat(door.read("/orders?q=" + clue).findValuesAsText("id")).containsExactly(order);
        }

        visit.open("#/orders");
        visit.page().locator("[name=q]").fill("I am Caller@example.com");
        visit.press("Enter");
        visit.button("Clear search").waitFor();
        visit.row("caller@example.com").locator("a").first().click();
        visit.sees("Sent");
        visit.button("Read").click();
        visit.dialog().getByText("we have received your payment of EUR 20.00").waitFor();
        visit.inDialog("Close").click();
        visit.act("Send again");
        visit.act("Add note", "<b>Called</b>");
        visit.sees("<b>Called</b>");
        ends(order, "Confirmed", CONFIRMED, CONFIRMED);

        door.delete("/users/" + caller).expect(202);
        assertThat(door.read("/orders?q=caller@example.com").get("items")).isEmpty();
        assertThat(door.read("/users/" + caller + "/notes").get("items")).isEmpty();
    }

    private String register(String email) throws IOException {
        return door.post("/users", Map.of("name", "Ada", "email", email))
                .expect(201)
                .get("id")
                .asText();
    }

    private String place(String by, String method) throws IOException {
        orders.add(door.post("/orders", Orders.order(by, "TEA", 1, "20.00", method))
                .expect(202)
                .get("id")
                .asText());
        return orders.getLast();
    }

    /** Its path, once it says so. */
    private String payment(String order, String field, String value) {
        return "/payments/"
                + await().atMost(AT_MOST)
                        .until(
                                () -> door.get("/payments?orderId=" + order)
                                        .body()
                                        .at("/items/0"),
                                it -> it.at(field).asText().equals(value))
                        .get("id")
                        .asText();
    }

    /** Moves the end of the wait into the past. A short wait for all orders could expire while another test authenticates. */
    private void expireCustomerWait(String order) throws SQLException {
        payment(order, "/action", "AUTHENTICATE");
        try (var connection = system.database().connect("payment-service");
                var update = connection.prepareStatement("""
                        update payments set deadline = now(), details = regexp_replace(details, '"until":"[0-9]{4}', '"until":"2000')
                        where order_id = ?::uuid and details like '%"until":"%'""")) {
            update.setString(1, order);
            assertThat(update.executeUpdate())
                    .as("payments that wait for the customer")
                    .isOne();
        }
    }

    private void decide(String payment, String reference, boolean succeeds) {
        system.stripe().books().decide(door.read(payment).at(reference).asText(), succeeds);
    }

    private void authenticate(String order, String button) {
        try (var bank = visit.page().context().newPage()) {
            bank.navigate(door.read(payment(order, "/action", "AUTHENTICATE"))
                    .get("actionUrl")
                    .asText());
            bank.getByText(button).click();
            bank.getByText("No payments or refunds are pending").waitFor();
        }
    }

    private void ends(String order, String state, String... subjects) {
        visit.open("#/orders/" + order);
        visit.sees("order-state", state);
        await().atMost(AT_MOST)
                .untilAsserted(() -> assertThat(system.mails().newest(100))
                        .filteredOn(it -> it.text().contains(order))
                        .extracting(ReceivedMail::subject)
                        .containsExactlyInAnyOrder(subjects));
    }
}
