package dev.warren.system.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.warren.system.page.Visit.MARKUP;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import dev.warren.edge.security.SigningSecret;
import dev.warren.edge.security.TokenSigner;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.Secrets;
import dev.warren.messaging.database.Sql;
import dev.warren.system.demo.Demo;
import dev.warren.system.demo.DemoOutput;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.Site.Extras;
import dev.warren.system.tour.Damage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Help.Ansi;

/** Uses the live page's actions in each role. The tests share one browser tab. */
@OnThePage
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class PageIT {

    private static final Duration TOKEN_LIFE = Duration.ofHours(1);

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
    void a_sample_order_is_placed_found_on_the_map_and_opened_with_the_keyboard() {
        visit.open("#/live");
        visit.sees("connection", "Connected");
        visit.page().getByLabel("Scenario").selectOption("pm_card_declined");
        visit.button("Place 1").press("Enter");
        visit.sees("1 order placed");
        assertThat(visit.stage("SETTLED")).containsText(Pattern.compile("Nothing owed [1-9]"));

        visit.stage("SETTLED").press("Enter");
        Locator newest = visit.page().locator("tbody tr").first();
        assertThat(newest).containsText("The payment was declined");
        newest.locator("a").first().press("Enter");

        visit.sees("order-state", "Cancelled: the payment was declined");
        visit.sees("Credit released");
    }

    @Test
    void sample_orders_and_the_demo_use_the_price_list() throws Exception {
        try (var prices = new YenPriceList(door)) {
            visit.open("#/live");
            visit.button("Place 10").first().click();
            visit.sees("10 orders placed");

            var endings = new Demo(system.live(), new DemoOutput(new PrintWriter(new StringWriter()), Ansi.OFF)).run();
            assertThat(endings).hasSize(9).allMatch(Demo.Ending::asAnnounced);
        }
    }

    @Test
    void a_service_with_heartbeats_but_without_the_shops_routes_is_healthy_and_not_asked_for_dead_letters()
            throws Exception {
        try (var parcels = new AnnouncedInstance(system, "parcels", 200, "no health here")) {
            visit.open("#/services");

            assertThat(visit.page().locator("[data-key=parcels]")).containsText("Port " + parcels.port());
            assertThat(visit.page().locator("[data-key=parcels] .badge")).hasText("Up");
            assertThat(visit.page().locator("[data-key=parcels]")).not().containsText("Dead letters");
            instance(parcels.port()).getByText("Show heartbeat").click();
            assertThat(visit.dialog().locator("pre")).containsText("\"service\": \"parcels\"");
            assertThat(visit.dialog().locator("pre")).containsText("\"interval\": \"PT0.5S\"");
            visit.inDialog("Close").click();
            visit.open("#/dead-letters");
            visit.sees("This list does not cover parcels");
        }
    }

    @Test
    void an_orders_page_shows_the_event_of_an_added_service() throws Exception {
        String order = place(register(), "pm_card_visa");
        visit.open("#/live");
        visit.sees("connection", "Connected");
        visit.open("#/orders/" + order);

        var properties = Damage.properties(
                "/parcels", "parcels.packed.v1", UUID.randomUUID().toString(), order);
        try (var connection = system.broker().administrator().newConnection();
                var channel = connection.createChannel()) {
            channel.basicPublish(
                    "",
                    "events.journal",
                    properties.builder().correlationId(null).build(),
                    "{}".getBytes(UTF_8));
        }

        visit.sees("order-timeline", "parcels.packed.v1");
    }

    @Test
    void a_page_that_is_opened_later_shows_the_latest_events_and_the_totals_of_the_day() throws IOException {
        String order = place(register(), "pm_card_visa");
        visit.open("#/live");
        assertThat(event(order, "notification.sent.v1")).hasCount(1);

        visit.page().reload();

        assertThat(event(order, "order.placed")).hasCount(1);
        assertThat(event(order, "notification.sent.v1")).hasCount(1);
        assertThat(visit.stage("CONFIRMED")).containsText(Pattern.compile("Confirmed [1-9][\\d,]* today"));
        // A fulfilled order has left this node of the map, but the figures must add up.
        var totals =
                new Route.FulfillOptions().setContentType("application/json").setBody("""
                {"PLACED": 13, "CONFIRMED": 7, "FULFILLED": 2, "CANCELLED": 3, "SETTLED": 0}""");
        visit.page().route("**/totals?*", route -> route.fulfill(totals));
        try {
            visit.page().reload();
            assertThat(visit.stage("CONFIRMED")).containsText("Confirmed 7 today");
            assertThat(visit.page().locator(".figures"))
                    .hasText("Placed13 todayConfirmed9 todayIn progress1 todayCancelled3 today");
        } finally {
            visit.page().unrouteAll();
        }
        long tomorrow = Instant.now().plus(Duration.ofDays(1)).toEpochMilli();
        assertThat(door.read("/page/api/totals?since=" + tomorrow).get("PLACED").asInt())
                .isZero();
    }

    @Test
    void a_service_that_vanishes_is_shown_as_missing_with_its_queue_until_it_is_dismissed() throws IOException {
        var registration = Map.of("port", Ports.anyFree(), "renewSeconds", 1, "consumes", List.of("order.placed.v2"));
        door.put("/registry/loyalty", registration).expect(200);
        visit.open("#/services");
        visit.sees("alerts", "loyalty is missing");

        visit.page().reload();

        visit.sees("Degraded");
        assertThat(visit.page().locator("[data-key=loyalty]")).containsText("It stopped without deregistering");
        assertThat(visit.row("loyalty.events")).isVisible();
        visit.isAccessible();
        visit.screenshot("missing");
        visit.page().locator("[data-key=loyalty] button").click();
        visit.inDialog("Dismiss").click();
        assertThat(visit.page().locator("[data-key=loyalty]")).hasCount(0);
        assertThat(visit.section("alerts")).not().containsText("loyalty");
    }

    @Test
    void the_views_that_explain_a_wait_name_the_service_that_is_paused() throws Exception {
        String user = register();
        var pause = Map.of("name", "payment-service", "scope", "service");
        String handlers = "/services/payment-service/page/api/console/handlers/";
        door.post(handlers + "pause", pause).expect(200);
        String order;
        try (var broker = system.broker().administrator().newConnection();
                var channel = broker.createChannel()) {
            // A service stops consuming shortly after it is paused.
            await().until(() -> channel.consumerCount("payment-service.events") == 0);
            order = place(user, "pm_card_visa");
            visit.open("#/orders/" + order);
            visit.sees("order-state", "An operator has paused payment-service");
            visit.open("#/live");
            assertThat(visit.stage("PAYMENT")).containsText("service is paused");
            try (var database = system.database().connect("order-service")) {
                Sql.update(
                        database,
                        "update orders set placed_at = placed_at - interval '1 hour' where id = ?",
                        UUID.fromString(order));
            }
            visit.open("#/waiting");
            visit.sees("payment-service, which is paused");
            visit.sees("Resume it under Services");
        } finally {
            door.post(handlers + "resume", pause).expect(200);
        }
        visit.open("#/orders/" + order);
        visit.sees("order-state", "Confirmed");
    }

    @Test
    void events_are_listed_opened_paused_and_limited_to_one_order() throws IOException {
        visit.open("#/live");
        visit.sees("connection", "Connected");
        String user = register();
        String first = place(user, "pm_card_visa");
        Locator confirmed = event(first, "order.confirmed.v1");
        assertThat(confirmed).containsText("order → notification");

        visit.button("Pause list").click();
        String second = place(user, "pm_card_declined");
        visit.sees("events", Pattern.compile("Paused\\. [1-9]\\d* new event"));
        assertThat(event(second, "order.placed")).hasCount(0);
        confirmed.click();
        assertThat(visit.dialog()).containsText("\"orderId\": \"" + first);
        visit.isAccessible();
        visit.inDialog("List only this order").click();
        visit.button("Resume list").click();
        visit.sees("events", "Only one order");
        assertThat(event(second, "order.placed")).hasCount(0);

        visit.button("List all orders").click();
        assertThat(event(second, "order.cancelled.v1")).containsText("order → notification, payment, user");
        assertThat(confirmed).hasCount(1);
    }

    private Locator event(String order, String type) {
        return visit.page()
                .locator(".events button:has-text('%s'):has-text('%s')".formatted(type, order.substring(28)));
    }

    @Test
    void an_order_that_is_refunded_with_the_amount_shown_no_longer_looks_ready_to_ship() throws IOException {
        String user = door.post("/users", Orders.user("Grace", "grace@example.com", "5000.00"))
                .expect(201)
                .get("id")
                .asText();
        String order = door.post("/orders", Orders.order(user, "desk", 1, "1204.50", "pm_card_visa"))
                .expect(202)
                .get("id")
                .asText();
        visit.open("#/orders/" + order);
        visit.sees("order-state", "Confirmed");

        visit.act("Refund", "1,204.50 EUR");

        visit.sees("order-state", "cannot be shipped");
        assertThat(visit.button("Mark as fulfilled")).hasCount(0);
        visit.open("#/orders?stage=CONFIRMED");
        assertThat(visit.row(order.substring(28))).containsText("Refunded");
    }

    @Test
    void the_orders_are_limited_to_days_and_the_list_keeps_its_place_while_an_order_is_open() throws IOException {
        String user = register();
        for (int i = 0; i < 15; i++) {
            place(user, "pm_card_visa");
        }
        visit.open("#/orders");
        visit.page().locator(".days [name=to]").fill("2020-12-24");
        visit.button("Show days").click();
        visit.sees("No matching orders on these days");
        visit.button("All days").click();
        Locator row = visit.page().locator("tbody tr").nth(14);
        row.waitFor();
        visit.page().locator(".days [name=from]").fill("2020-12-24");
        visit.button("Show days").click();
        visit.button("All days").waitFor();
        visit.screenshots("days");

        row.scrollIntoViewIfNeeded();
        Object top = visit.page().evaluate("scrollY");
        assertThat(top).isNotEqualTo(0);
        for (Runnable back : List.<Runnable>of(visit.page().locator(".back")::click, visit.page()::goBack)) {
            row.locator("a").first().dispatchEvent("click");
            visit.sees("order-timeline", "Order placed");
            back.run();
            visit.button("All days").waitFor();
            visit.page().waitForFunction("top => scrollY === top", top);
        }
    }

    @Test
    void a_service_is_paused_and_resumed() {
        visit.open("#/services");
        Locator card = visit.page().locator(".services [data-key=notification-service]");
        card.getByText("Pause", new Locator.GetByTextOptions().setExact(true)).click();
        visit.dialog().locator("input").fill(MARKUP);
        visit.inDialog("Pause").click();
        try {
            visit.sees("alerts", "notification-service is paused");
            assertThat(card).containsText(MARKUP);
            visit.isAccessible();
        } finally {
            visit.act("Resume");
        }
        assertThat(visit.section("alerts")).not().containsText("paused");
    }

    @Test
    void a_pointer_that_rests_on_the_list_does_not_stop_its_updates() throws IOException {
        String user = register();
        place(user, "pm_card_visa");
        visit.open("#/orders");
        Locator newest = visit.page().locator("tbody tr").first();
        newest.hover();

        String order = place(user, "pm_card_visa");

        assertThat(newest).hasAttribute("data-key", order);
    }

    @Test
    void an_operator_finds_an_order_reads_its_trace_and_fulfils_refunds_and_cancels_it() throws IOException {
        String order = place(register(), "pm_card_visa");
        visit.open("#find");
        visit.page().getByRole(AriaRole.SEARCHBOX).fill("…" + order.substring(28));
        visit.press("Enter");
        visit.button("Clear search").waitFor();
        visit.sees(MARKUP);
        visit.isAccessible();
        visit.page().locator("tbody a").first().click();

        visit.act("Mark as fulfilled");
        visit.sees("order-state", "Fulfilled");
        visit.act("Refund", "2,50");
        visit.sees("order-payment", "Refund of 2.50 EUR");
        visit.sees("order-payment", "Paid after refunds: 10.00 EUR");
        visit.button("Refund").click();
        assertThat(visit.dialog()).containsText("10.00 EUR is left to refund");
        visit.press("Escape");
        visit.button("Cancel order").press("Enter");
        assertThat(visit.dialog()).containsText("10.00 EUR goes back");
        visit.press("Escape");
        assertThat(visit.page().locator(":focus")).hasText("Cancel order");
        visit.button("Cancel order").click();
        visit.dialog().getByLabel("Refund the shipped units").check();
        visit.inDialog("Cancel order").click();
        visit.sees("order-state", "Nothing is owed");
        assertThat(visit.page().locator("dt")).containsText(new String[] {"Fulfilled"});

        visit.page().getByText("Open the trace").click();
        assertThat(visit.page().locator("h1")).hasText("Trace");
        visit.sees(Pattern.compile("\\d+ spans in [\\d.]+ m?s"));
        for (String service : system.names()) {
            assertThat(visit.page().locator(".keys")).containsText(service);
        }
        assertThat(visit.section("view")).not().containsText("spans are missing");
        assertThat(visit.page().locator(".back")).hasAttribute("href", "#/orders/" + order);
        visit.screenshots("trace");
    }

    @Test
    void an_unknown_order_is_reported_and_links_to_sections_lead_to_their_views() {
        visit.open("#/orders/" + UUID.randomUUID());
        visit.sees("does not exist or belongs to another customer");
        Map.of("#flow", "Live", "#waiting", "Waiting", "#queues", "Services", "#dead-letters", "Dead letters")
                .forEach((link, title) -> {
                    visit.open(link);
                    assertThat(visit.page().locator("h1")).hasText(title);
                });
    }

    @Test
    void unhealthy_and_stopped_services_raise_alerts() throws Exception {
        visit.open("#/services");
        for (String service : system.names()) {
            assertThat(visit.page().locator(".services [data-key=%s]".formatted(service)))
                    .containsText(Pattern.compile("Retries waiting\\d+"));
        }
        assertThat(visit.row(".events.retry")).hasCount(0);
        try (var second = AnnouncedInstance.unhealthy(system, "notification-service");
                var only = AnnouncedInstance.unhealthy(system, "stock-service")) {
            visit.sees("alerts", "2 services are unhealthy");
            visit.sees("alerts", "A database is unavailable");
            assertThat(instance(second.port())).containsText("The database is unavailable");
            assertThat(instance(only.port())).containsText("The database is unavailable");
            assertThat(instance(system.service("notification-service").port()))
                    .not()
                    .containsText("unavailable");
        }
        visit.sees("alerts", "stock-service is down");
        visit.sees("No instance is running");
        visit.isAccessible();

        visit.open("#/dead-letters");
        visit.sees("stock-service could not be queried");
        assertThat(visit.section("view")).not().containsText("No parked dead letters");
        visit.page().reload();
        system.awaitReady();
    }

    /** The broker is shared with other tests, so only the services' reports of it are faked. */
    @Test
    void an_unavailable_broker_is_named_and_the_feed_is_not_shown_as_connected() {
        var health = new Route.FulfillOptions()
                .setStatus(503)
                .setContentType("application/json")
                .setBody("""
                        {"status": "DOWN", "details": {"messaging": {"details": {"database": "up", "broker": "gone"}}}}""");
        visit.open("#/live");
        visit.page().route("**/health", route -> route.fulfill(health));
        try {
            visit.sees("alerts", "The broker is unavailable");
            visit.sees("connection", "No broker");
        } finally {
            visit.page().unrouteAll();
        }
        visit.sees("connection", "Connected");
    }

    @Test
    void faults_are_injected_into_the_provider_and_reset() {
        visit.open("#provider");
        visit.button("Inject faults").click();
        visit.page().getByLabel("Declined payments (%)").fill("100");
        visit.page().getByLabel("Outage: all calls fail").check();
        visit.inDialog("Apply").click();
        visit.sees("alerts", "Simulated provider outage");
        visit.sees("alerts", "declines 100% of payments");
        assertThat(door.read("/simulated-provider").get("declineRate").asDouble())
                .isEqualTo(1);

        visit.act("Reset");
        visit.sees("provider", "Normal");
        assertThat(visit.section("alerts")).not().containsText("outage");
    }

    /** A secured instance of order-service checks the tokens, and passes on what it does not answer itself. */
    @Test
    void each_role_is_offered_only_what_it_may_use(@TempDir Path folder) throws Exception {
        String secret = Secrets.newPassword() + Secrets.newPassword();
        Path secretFile = Files.writeString(folder.resolve("secret"), secret);
        var tokens = new TokenSigner(new SigningSecret(secret), Clock.systemUTC());
        ServiceProcess secured = system.add("order-service");
        secured.launch(new Extras(
                List.of(),
                Map.of(
                        "MICRONAUT_SECURITY_ENABLED", "true",
                        "EDGE_SECURITY_SECRET", secret,
                        "ORDERS_CANCELLATION_WINDOW", "1h",
                        "ORDERS_USUAL_WAIT", "1ms")));
        String customer = register();
        String paid = place(customer, "pm_card_visa");
        place(register(), "pm_card_visa");
        secured.awaitReady();
        try (var guest = Chromium.visit(secured, Chromium.calmDesktop())) {
            guest.sees("A token is required");
            guest.isAccessible();

            guest.page().getByLabel("Token").fill(tokens.reader("books", TOKEN_LIFE));
            guest.button("Sign in").click();
            guest.sees("This token is for the API");

            String mugs = placeMugs();
            signIn(guest, tokens.warehouse("depot", TOKEN_LIFE), "To ship");
            aWarehouseShipsAndCorrects(guest, mugs, tokens);

            signOut(guest);
            signIn(guest, tokens.support("sam", TOKEN_LIFE), "Live", "Orders", "Waiting");
            supportCancelsOnlyTheOpenUnit(guest, mugs);
            supportHelpsWithAPaidOrder(guest, paid);
            anExpiredTokenKeepsWhatWasTyped(guest, tokens);
            supportHelpsWithAWaitingOrder(guest, register());
            guest.open("#/dead-letters");
            guest.sees("Your role cannot open this view");
            guest.open("#/customers/" + customer);
            guest.sees("Called " + MARKUP);
            assertThat(guest.page().locator("main button")).hasCount(0);
            for (String path :
                    List.of("customers?q=ada", "added", "added/loyalty/orders/%s?retries=true".formatted(paid))) {
                assertThat(fetch(guest, "page/api/" + path)).as(path).contains("FORBIDDEN");
            }

            signOut(guest);
            signIn(guest, tokens.customer(UUID.fromString(customer), TOKEN_LIFE), "Live", "Orders", "My details");
            guest.open("#/live");
            assertThat(guest.page().locator(".latest a")).hasCount(1);
            assertThat(guest.page().locator("main button:not(.events *)"))
                    .hasText(new String[] {"Play animation", "Pause list", "Find"});
            aCustomerCannotCancelAfterTheWindow(guest, paid);
            guest.open("#/live");
            guest.sees("connection", "Connected");
            String foreign = place(register(), "pm_card_visa");
            door.post("/orders/" + paid + "/fulfill").expect(202);
            guest.sees("events", "order.fulfilled.v1");
            assertThat(guest.section("events")).not().containsText(foreign.substring(28));
            place(customer, "pm_card_visa");
            assertThat(guest.page().locator(".latest a")).hasCount(2);
            guest.page().locator(".latest a").first().click();
            guest.sees("Paid");
            guest.sees("Order confirmed Sent");
            assertThat(guest.page().locator("main button:not(.timeline *)").allTextContents())
                    .containsOnly("Cancel order", "Read");
            assertThat(guest.section("view")).not().containsText("Notes");
            customerSeesOnlyTheirOwnEventsAndDetails(guest, customer, foreign);
            guest.sees("order-state", "You can cancel it until");
            guest.act("Cancel order");
            guest.sees("order-state", "Cancelled: requested by the customer");

            signOut(guest);
            signIn(guest, tokens.operator("olga", TOKEN_LIFE), "Live", "Orders", "Waiting", "Services", "Dead letters");
            anAddedServiceShowsItsFailuresWithoutGettingTheToken(guest, secretFile);
            // More files than the API's rate limit allows in one burst.
            for (int reloads = 0; reloads < 4; reloads++) {
                guest.page().reload();
            }
            assertThat(guest.complaints()).isEmpty();
        } finally {
            system.remove(secured);
        }
        system.awaitReady();
    }

    private String placeMugs() throws IOException {
        var order = new HashMap<>(Orders.order(register(), "mug", 3, "10.00", "pm_card_visa"));
        order.put("deliveryAddress", Map.of("name", MARKUP, "line1", "1 Elm Street", "city", "Bonn", "country", "DE"));
        return door.post("/orders", order).expect(202).get("id").asText();
    }

    private static void aWarehouseShipsAndCorrects(Visit packer, String order, TokenSigner tokens) {
        var refused = new ArrayList<String>();
        Consumer<Response> noteRefusal = response -> {
            if (response.status() == 403) {
                refused.add(response.url());
            }
        };
        packer.page().onResponse(noteRefusal);
        packer.open("#/services");
        assertThat(packer.row(order.substring(28))).containsText("3 × mug");
        packer.screenshots("to-ship");
        packer.row(order.substring(28)).locator("a").click();
        packer.sees("order-address", "1 Elm Street");

        packer.button("Ship items").click();
        assertThat(packer.dialog()).containsText("1 Elm Street");
        packer.dialog().getByLabel("up to 3").fill("2");
        packer.page().evaluate("sessionStorage['warren.token'] += 'x'");
        packer.sees("renewal", "Your session has ended");
        packer.page().getByLabel("Token").fill(tokens.warehouse("depot", TOKEN_LIFE));
        packer.inDialog("Sign in").click();
        packer.inDialog("Ship items").click();
        packer.sees("order-shipments", "2 × mug");
        packer.button("Correct").click();
        packer.dialog().getByLabel("Tracking number").fill("JJD-1");
        packer.inDialog("Save tracking").click();
        packer.sees("order-shipments", "JJD-1");

        assertThat(packer.page().locator("main button")).hasText(new String[] {"Ship items", "Correct"});
        packer.screenshots("packing");
        packer.page().locator(".back").click();
        packer.sees("shipped", order.substring(28));
        packer.page().offResponse(noteRefusal);
        assertThat(refused).isEmpty();
    }

    private static void supportCancelsOnlyTheOpenUnit(Visit support, String order) {
        support.open("#/orders/" + order);
        support.sees("order-timeline", Pattern.compile("Shipment corrected\\s*By depot"));
        assertThat(support.page().locator(".heading button")).hasText(new String[] {"Cancel items"});
        support.button("Cancel items").click();
        support.dialog().getByLabel("up to 1").fill("1");
        support.sees("refund-preview", "10.00 EUR goes back");
        support.inDialog("Cancel items").click();
        support.sees("order-payment", "Paid after refunds: 20.00 EUR");
        assertThat(support.page().locator(".heading button")).hasCount(0);
    }

    /** Calls the API with the token of the page, and returns the body. */
    private static String fetch(Visit guest, String path) {
        return (String) guest.page().evaluate("""
                path => fetch(path, {headers: {Authorization: `Bearer ${sessionStorage["warren.token"]}`}})
                  .then(it => it.text())""", path);
    }

    private void aCustomerCannotCancelAfterTheWindow(Visit customer, String order) throws SQLException {
        try (var database = system.database().connect("order-service")) {
            Sql.update(
                    database,
                    "update orders set confirmed_at = confirmed_at - interval '2 hours' where id = ?",
                    UUID.fromString(order));
        }
        customer.open("#/orders/" + order);
        customer.sees("order-state", Pattern.compile("You could cancel it until .* Only support can cancel it now"));
        assertThat(customer.button("Cancel order")).hasCount(0);
    }

    private static void customerSeesOnlyTheirOwnEventsAndDetails(Visit guest, String customer, String foreignOrder) {
        guest.button("Order confirmed").click();
        assertThat(guest.dialog()).containsText("\"userId\": \"" + customer);
        assertThat(guest.dialog()).not().containsText("Consumers");
        guest.press("Escape");
        String journal = "page/api/orders/%s/journal?at=%s"
                .formatted(foreignOrder, Instant.now().getEpochSecond());
        assertThat(fetch(guest, journal)).contains("NOT_FOUND");
        assertThat(fetch(guest, "page/api/session")).contains("\"links\":null");
        guest.section("navigation").getByText("My details").click();
        assertThat(guest.page().locator("main button")).hasText(new String[] {"Export data", "Edit"});
        assertThat(guest.section("view")).not().containsText("Notes");
        guest.page().goBack();
    }

    private void anAddedServiceShowsItsFailuresWithoutGettingTheToken(Visit operator, Path secretFile)
            throws Exception {
        try (var loyalty = new Loyalty(system, secretFile);
                var parcels = new AnnouncedInstance(system, "parcels", 404, "not here")) {
            operator.open("#/orders/" + place(register(), "pm_card_visa"));
            operator.sees("order-timeline", "loyalty retries it");
            operator.sees("order-timeline", "Failures and spans of parcels are not shown");
            assertThat(operator.page().locator(".keys")).containsText("loyalty");
            operator.open("#/services");
            assertThat(operator.page().locator("[data-key=parcels] .badge")).hasText("Up");
            assertThat(loyalty.tokens).isEmpty();
            assertThat(parcels.tokens).isEmpty();
            String spans = "http://127.0.0.1:%s/warren/api/spans?trace=%s".formatted(loyalty.port(), "a".repeat(32));
            assertThat(operator.page().request().get(spans).status()).isEqualTo(403);
        }
    }

    private static void supportHelpsWithAPaidOrder(Visit support, String order) {
        support.open("#/orders/" + order);
        assertThat(support.page().locator("main button:not(.timeline *)"))
                .hasText(new String[] {"Cancel order", "Read", "Send again", "Add note"});
        support.sees("Sent");
        support.sees("alerts", "Payments are simulated");
        support.button("Read").click();
        assertThat(support.dialog()).containsText("we have received your payment");
        assertThat(support.dialog()).containsText("1 x book: EUR 12.50");
        support.isAccessible();
        support.inDialog("Close").click();
        support.act("Send again");
        support.act("Add note", "Called " + MARKUP);
        support.sees("Called " + MARKUP);
        support.isAccessible();
    }

    private static void anExpiredTokenKeepsWhatWasTyped(Visit support, TokenSigner tokens) {
        support.button("Add note").click();
        support.dialog().locator("input").fill("Typed in time");
        // The feed connects again when the tab is shown, as it does after the server has ended it at the expiry.
        support.page().evaluate("""
                token => {
                  sessionStorage["warren.token"] = token;
                  for (const value of [true, false]) {
                    Object.defineProperty(document, "hidden", {value, configurable: true});
                    document.dispatchEvent(new Event("visibilitychange"));
                  }
                }""", tokens.support("sam", TOKEN_LIFE) + "x");

        support.sees("renewal", "Your session has ended");
        support.press("Escape");
        support.isAccessible();
        support.screenshot("renewal");
        support.page().getByLabel("Token").fill(tokens.support("sam", TOKEN_LIFE));
        support.inDialog("Sign in").click();

        assertThat(support.section("renewal")).hasCount(0);
        support.inDialog("Add note").click();
        support.sees("Typed in time");
    }

    private void supportHelpsWithAWaitingOrder(Visit support, String customer) throws IOException {
        // Every call of the provider times out, so the order waits for its payment however slow the browser is.
        door.put("/simulated-provider", Map.of("latency", "10s")).expect(200);
        try {
            String order = place(customer, "pm_card_visa");
            support.open("#/live");
            assertThat(support.stage("PAYMENT")).containsText(Pattern.compile("[1-9]\\d* waiting"));
            support.sees("alerts", "waiting");
            var alerts = support.section("alerts").boundingBox();
            assertThat(support.section("view").boundingBox().y).isGreaterThanOrEqualTo(alerts.y + alerts.height);

            support.open("#/waiting");
            Locator group = support.page().locator("[data-key=PAYMENT]");
            assertThat(group).containsText("waiting for payment");
            assertThat(support.section("view")).not().containsText("./warren");
            support.isAccessible();
            group.locator("button").click();
            support.inDialog("Resend requests").click();
            assertThat(support.dialog()).containsText("Resent the requests of");
            support.inDialog("Close").click();
            group.getByText("Show orders").click();
            support.row(order.substring(28)).locator("a").first().click();

            support.sees("order-state", Pattern.compile("Waiting for payment-service .* The deadline is"));
            support.act("Resend request");
            // That has raised the version, which the page may not show yet.
            support.page().reload();
            support.act("Cancel order");
            support.sees("order-state", "Cancelled: requested by staff (sam)");
        } finally {
            door.put("/simulated-provider", Map.of()).expect(200);
        }
    }

    private static void signIn(Visit guest, String token, String... views) {
        guest.page().getByLabel("Token").fill(token);
        guest.button("Sign in").click();
        assertThat(guest.page().locator("#navigation .label")).hasText(views);
    }

    private static void signOut(Visit guest) {
        guest.section("account").locator("button").click();
        guest.inDialog("Sign out").click();
    }

    private Locator instance(int port) {
        return visit.page().locator(".services li").filter(new Locator.FilterOptions().setHasText("Port " + port));
    }

    private String register() throws IOException {
        return door.post("/users", Orders.user(MARKUP, "ada@example.com", "1000.00"))
                .expect(201)
                .get("id")
                .asText();
    }

    private String place(String user, String method) throws IOException {
        return door.post("/orders", Orders.order(user, "book", 1, "12.50", method))
                .expect(202)
                .get("id")
                .asText();
    }
}
