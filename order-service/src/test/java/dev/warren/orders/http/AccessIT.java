package dev.warren.orders.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.events.UserLookup;
import dev.warren.events.UserLookup.Credit;
import dev.warren.events.UserLookup.Found;
import dev.warren.fixtures.AccessMatrix;
import dev.warren.fixtures.AccessMatrix.Owners;
import dev.warren.fixtures.DocumentedAccess;
import dev.warren.local.Await;
import dev.warren.local.TestClient;
import dev.warren.local.TestClient.Answer;
import dev.warren.local.TestTokens;
import dev.warren.local.internal.service.RunningService;
import dev.warren.messaging.requests.RequestException;
import dev.warren.messaging.requests.RequestException.Reason;
import dev.warren.orders.RunningOrderService;
import dev.warren.orders.feed.FeedClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocket.Listener;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.yaml.snakeyaml.Yaml;

/** Who may do what. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class AccessIT {

    private static final String ADA = UUID.randomUUID().toString();
    private static final String BOB = UUID.randomUUID().toString();

    @AutoClose
    private final RunningOrderService service = RunningOrderService.start(RunningService.SECURED);

    @BeforeAll
    void listPrices() {
        String prices = """
                {"prices": [
                  {"sku": "TEA-DARJEELING-250G", "price": {"amount": "12.50", "currency": "EUR"}},
                  {"sku": "TEAPOT", "price": {"amount": "26.90", "currency": "EUR"}},
                  {"sku": "SAMPLE", "price": {"amount": "0.00", "currency": "USD"}}]}""";
        assertThat(service.post("/prices", prices, "Authorization", "Bearer " + TestTokens.operator())
                        .status())
                .isEqualTo(204);
    }

    @Test
    void everybody_may_do_what_the_matrix_says_and_nothing_else() throws Exception {
        try (var users = service.somebodyAnswers(AccessIT::lookedUp)) {
            var owners = new Owners(ADA, place(ADA).id(), BOB, place(BOB).id());

            assertThat(new AccessMatrix(service.uri(), owners)
                                    .forOneself(
                                            "POST /orders",
                                            202,
                                            Bodies.anOrder().replace(Bodies.USER, "USER"))
                                    .open("GET /")
                                    .open("GET /page/{name}")
                                    .open("GET /page/console/{name}")
                                    .socket("GET /page/api/session")
                                    .andSupport()
                                    .andWarehouse()
                                    .socket("GET /page/api/stages")
                                    .andSupport()
                                    .socket("GET /page/api/totals?since=0")
                                    .andSupport()
                                    .operators("GET /page/api/paused", null)
                                    .andSupport()
                                    .operators("GET /page/api/missing", null)
                                    .operators("GET /page/api/missing/{name}/backlog", null)
                                    .operators("DELETE /page/api/missing/{name}", "")
                                    .operators("GET /page/api/consumers", null)
                                    .andSupport()
                                    .ownList("GET /page/api/orders")
                                    .andSupport()
                                    .owners("GET /page/api/orders/{id}/journal?at=0", 200, null)
                                    .andSupport()
                                    .operators("GET /page/api/customers?q=12.50", null)
                                    .operators("GET /page/api/heartbeats/{id}", null)
                                    .operators("GET /page/api/added", null)
                                    .operators("DELETE /page/api/added/{name}", "")
                                    .operators("GET /page/api/added/{name}/backlog", null)
                                    .operators("GET /page/api/added/{name}/overview", null)
                                    .operators("GET /page/api/added/{name}/orders/{id}?retries=true", null)
                                    .operators("POST /page/api/tour/malformed-message", "")
                                    .open("GET /openapi")
                                    .open("GET /openapi/view")
                                    .open("GET /asyncapi")
                                    .open("GET /schemas")
                                    .open("GET /schemas/{type}")
                                    .ownList("GET /orders")
                                    .andReaders()
                                    .andSupport()
                                    .operators("GET /orders?q=12.50", null)
                                    .operators("GET /orders/searches", null)
                                    .operators("GET /orders/approvers", null)
                                    .andSupport()
                                    .operators("GET /orders/{id}/approval", null)
                                    .andSupport()
                                    .operators("GET /orders/waiting", null)
                                    .andSupport()
                                    .operators("POST /orders/waiting/resend?cause=BANK", "")
                                    .andSupport()
                                    // The matrix's row for an operation that every token may call.
                                    .socket("GET /prices")
                                    .andSupport()
                                    .operators("POST /prices", "{}")
                                    .operators("DELETE /prices?sku=TEA", "")
                                    .ownFilter("GET /orders?userId=" + ADA)
                                    .andReaders()
                                    .socket("GET /orders?status=CONFIRMED&fulfilled=false")
                                    .andReaders()
                                    .andWarehouse()
                                    .owners("GET /orders/{id}", 200, null)
                                    .andWarehouse()
                                    .andReaders()
                                    .andSupport()
                                    .owners("GET /orders/{id}/events", 200, null)
                                    .andReaders()
                                    .andSupport()
                                    .usersOwn("GET /users/{id}/orders", 200, null)
                                    .andSupport()
                                    .owners("POST /orders/{id}/cancel", 202, "")
                                    .andSupport()
                                    // These orders have no address, and are cancelled by now.
                                    .owners("GET /orders/{id}/address", 404, null)
                                    .andSupport()
                                    .andWarehouse()
                                    .owners("PUT /orders/{id}/address", 409, AddressesIT.HOME)
                                    .andSupport()
                                    .operators("POST /orders/{id}/fulfill", "")
                                    .andWarehouse()
                                    .operators("PUT /orders/{id}/shipments/{number}", "{}")
                                    .andWarehouse()
                                    .operators("POST /orders/{id}/returns", "{}")
                                    .andSupport()
                                    .operators("POST /orders/{id}/returns/preview", "{}")
                                    .andSupport()
                                    .operators("POST /orders/{id}/resend", "")
                                    .andSupport()
                                    .socket("GET /orders/events")
                                    .andSupport()
                                    .andReaders()
                                    .stream("GET /events")
                                    .andReaders()
                                    .andSupport()
                                    .socket("GET /events/socket")
                                    .andReaders()
                                    .andSupport()
                                    .operatorsStream("GET /registry")
                                    .operators("PUT /registry/{name}", "{\"port\":1}")
                                    .operators("DELETE /registry/{name}/{id}", "")
                                    .violations(service.routes()))
                    .isEmpty();
        }
    }

    @Test
    void the_totals_of_a_customer_count_only_their_own_orders() {
        String customer = UUID.randomUUID().toString();
        place(customer);
        place(UUID.randomUUID().toString());

        var totals = service.client()
                .get("/page/api/totals?since=0", "Authorization", "Bearer " + TestTokens.customer(customer));

        assertThat(totals.json(200).get("PLACED").asInt()).isEqualTo(1);
    }

    @Test
    void a_customer_reads_the_current_prices_and_support_reads_all() {
        String[] operator = {"Authorization", "Bearer " + TestTokens.operator()};
        service.post("/prices", """
                {"prices": [
                  {"sku": "JAM", "price": {"amount": "3.00", "currency": "EUR"}, "until": "2001-01-01T00:00:00Z"},
                  {"sku": "JAM", "price": {"amount": "4.00", "currency": "EUR"},
                   "from": "2001-01-01T00:00:00Z", "until": "2999-01-01T00:00:00Z"},
                  {"sku": "JAM", "price": {"amount": "5.00", "currency": "EUR"}, "from": "2999-01-01T00:00:00Z"}]}""", operator);
        try {
            assertThat(amounts("/prices", TestTokens.customer(ADA)))
                    .endsWith("4.00")
                    .doesNotContain("3.00", "5.00");
            assertThat(amounts("/prices?sku=JAM&limit=1", TestTokens.customer(ADA)))
                    .containsExactly("4.00");
            assertThat(amounts("/prices", TestTokens.support())).endsWith("3.00", "4.00", "5.00");
        } finally {
            service.client().send("DELETE", "/prices?sku=JAM", "", operator);
        }
    }

    @Test
    void a_customer_finds_only_their_own_orders_by_reference() {
        String[] ada = {"Authorization", "Bearer " + TestTokens.customer(ADA)};
        String[] bob = {"Authorization", "Bearer " + TestTokens.customer(BOB)};
        String body = Bodies.withReference("cart-1");
        String adas =
                service.post("/orders", body.replace(Bodies.USER, ADA), ada).id();
        service.post("/orders", body.replace(Bodies.USER, BOB), bob).json(202);

        assertThat(service.client()
                        .get("/orders?reference=cart-1", ada)
                        .json(200)
                        .findValuesAsText("id"))
                .containsExactly(adas);
    }

    @Test
    void without_its_setting_a_price_override_is_an_unknown_field_for_every_caller() {
        for (String token : List.of(TestTokens.operator(), TestTokens.customer(Bodies.USER))) {
            for (boolean value : List.of(true, false)) {
                String body = Bodies.order(StaffActionsIT.overridden(Bodies.items(1), value));

                service.post("/orders", body, "Authorization", "Bearer " + token)
                        .problem(400, "UNKNOWN_FIELD");
            }
        }
    }

    private List<String> amounts(String path, String token) {
        return service.client()
                .get(path, "Authorization", "Bearer " + token)
                .json(200)
                .findValuesAsText("amount");
    }

    @Test
    void a_free_order_needs_only_a_known_user_and_by_default_only_staff_can_cancel_it() throws Exception {
        String[] ada = {"Authorization", "Bearer " + TestTokens.customer(ADA)};
        String[] operator = {"Authorization", "Bearer " + TestTokens.operator()};
        String free = "{\"userId\":\"%s\",\"items\":[" + Bodies.item("SAMPLE", "3", "0", "USD") + "]}";
        try (var users = service.somebodyAnswers(AccessIT::lookedUp)) {
            service.post("/orders", free.formatted(UUID.randomUUID()), operator).problem(400, "INVALID_VALUE");
            var placed = service.post("/orders", free.formatted(ADA), ada);
            assertThat(placed.json(202).get("status").asText()).isEqualTo("CONFIRMED");
            String order = "/orders/" + placed.id();

            service.post(order + "/cancel", "", ada).problem(409, "CONFLICT");
            assertThat(service.post(order + "/fulfill", "", operator).json(202).hasNonNull("fulfilledAt"))
                    .isTrue();
            assertThat(service.post(order + "/cancel", "", ada).text()).contains("is fulfilled");
            assertThat(service.post(order + "/cancel", "", operator)
                            .json(202)
                            .get("status")
                            .asText())
                    .isEqualTo("CANCELLED");
        }
    }

    @Test
    void an_order_shows_whether_its_customer_or_staff_cancelled_it() {
        Map.of(TestTokens.customer(ADA), false, TestTokens.support(), true).forEach((token, byStaff) -> {
            var cancelled =
                    service.post("/orders/" + place(ADA).id() + "/cancel", "", "Authorization", "Bearer " + token);

            assertThat(cancelled.json(202).get("cancelledByStaff").asBoolean()).isEqualTo(byStaff);
        });
    }

    @Test
    void the_same_idempotency_key_of_another_caller_is_another_key() {
        var adas = place(ADA, "Idempotency-Key", "key");
        var bobs = place(BOB, "Idempotency-Key", "key");

        assertThat(bobs.status()).as(bobs.text()).isEqualTo(202);
        assertThat(bobs.header("Idempotent-Replayed")).isNull();
        assertThat(bobs.text()).doesNotContain(ADA, adas.id());
        assertThat(place(ADA, "Idempotency-Key", "key").json()).isEqualTo(adas.json());
    }

    @Test
    void a_customer_sees_the_events_of_its_own_orders_and_operators_see_all() throws Exception {
        try (var ada = FeedClient.of(service.uri(), "", TestTokens.customer(ADA), null);
                var bob = FeedClient.of(service.uri(), "", TestTokens.customer(BOB), null);
                var olga = FeedClient.of(service.uri(), "", TestTokens.operator(), null)) {
            String adas = place(ADA).id();
            String bobs = place(BOB).id();
            try (var curious = FeedClient.of(service.uri(), "?order=" + adas, TestTokens.customer(BOB), null)) {
                await().until(() -> ada.text().contains(adas) && bob.text().contains(bobs));
                await().until(() -> olga.text().contains(adas) && olga.text().contains(bobs));
                assertThat(ada.text()).doesNotContain(bobs, BOB);
                assertThat(bob.text()).doesNotContain(adas, ADA);
                assertThat(curious.events).isEmpty();
            }
        }
    }

    @Test
    void a_page_has_only_a_customers_own_events_and_a_reader_sees_all() {
        String adas = place(ADA).id();
        String bobs = place(BOB).id();
        Function<String, String> page = token -> service.client()
                .get("/orders/events?limit=200", "Authorization", "Bearer " + token)
                .json(200)
                .toString();

        await().untilAsserted(() -> assertThat(page.apply(TestTokens.reader())).contains(adas, bobs));
        assertThat(page.apply(TestTokens.listener())).contains(adas, bobs);
        assertThat(page.apply(TestTokens.customer(ADA))).contains(adas).doesNotContain(BOB);
        assertThat(service.client()
                        .get("/orders", "Authorization", "Bearer " + TestTokens.reader())
                        .text())
                .contains(adas, bobs);
    }

    @Test
    void a_feed_ends_with_the_token_and_does_not_begin_again_without_another() throws Exception {
        String eve = UUID.randomUUID().toString();
        try (var feed = FeedClient.of(service.uri(), "", TestTokens.customerFor(3, eve), null)) {
            await().until(() -> feed.source().ended().isCompletedExceptionally());
            assertThat(feed.types()).containsExactly("closing");
            assertThat(feed.text()).contains("TOKEN_EXPIRED");
        }
    }

    @Test
    void one_caller_has_so_many_feeds_and_no_more() throws Exception {
        String eve = TestTokens.customer(UUID.randomUUID().toString());
        var feeds = new ArrayList<FeedClient>();
        for (int i = 0; i < 20; i++) {
            feeds.add(FeedClient.of(service.uri(), "", eve, null));
        }
        var refused = service.client().begin("/events", "Authorization", "Bearer " + eve);
        refused.problem(429, "TOO_MANY_READERS");
        assertThat(refused.header("Retry-After")).isNotNull();

        feeds.forEach(FeedClient::close);
        await().until(() -> service.client()
                        .begin("/events", "Authorization", "Bearer " + eve)
                        .status()
                == 200);
    }

    private static Found lookedUp(UserLookup question) {
        if (!Set.of(ADA, BOB).contains(question.userId().toString())) {
            throw new RequestException(Reason.NOT_FOUND, "there is no such user");
        }
        var none = Money.zero(CurrencyUnit.EUR);
        return new Found(question.userId(), "Somebody", "somebody@example.org", new Credit(none, none, none));
    }

    private Answer place(String user, String... headers) {
        var all = Stream.concat(Stream.of("Authorization", "Bearer " + TestTokens.customer(user)), Stream.of(headers));
        return service.post("/orders", Bodies.anOrder().replace(Bodies.USER, user), all.toArray(String[]::new));
    }

    @Test
    void the_registry_refuses_the_paths_that_every_service_has() {
        var client = new TestClient(service.uri());
        for (String name : List.of("health", "loggers", "dead-letters")) {
            client.send("PUT", "/registry/" + name, "{\"port\":1}", "Authorization", "Bearer " + TestTokens.operator())
                    .problem(409, "NAME_TAKEN");
        }
    }

    @Test
    void a_websocket_that_its_client_closes_ends_with_the_status_of_the_client() throws Exception {
        var status = new CompletableFuture<Integer>();
        try (var http = HttpClient.newHttpClient()) {
            http.newWebSocketBuilder()
                    .header("Authorization", "Bearer " + TestTokens.operator())
                    .buildAsync(URI.create("ws://" + service.uri().getAuthority() + "/events/socket"), new Listener() {
                        @Override
                        public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
                            status.complete(code);
                            return null;
                        }

                        @Override
                        public void onError(WebSocket socket, Throwable failure) {
                            status.completeExceptionally(failure);
                        }
                    })
                    .thenCompose(socket -> socket.sendClose(4002, "done"))
                    .join();

            assertThat(status).succeedsWithin(Await.LIMIT).isEqualTo(4002);
        }
    }

    @Test
    void the_openapi_document_states_who_is_admitted() throws Exception {
        Object document =
                new Yaml().load(Files.readString(Path.of("../order-service/src/main/resources/openapi.yaml")));

        assertThat(new DocumentedAccess(service.uri(), service.routes()).violations(document))
                .isEmpty();
    }
}
