package dev.warren.orders.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.events.Address;
import dev.warren.events.UserId;
import dev.warren.events.UserLookup;
import dev.warren.local.TestClient.Answer;
import dev.warren.orders.RunningOrderService;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Orders with names, tax rates, charges, discounts and an address, and the requests that repeat them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ReceiptsIT {
    private static final String LISTED = Bodies.order("{\"sku\":\"TEA\",\"quantity\":3}");
    private static final String PRICED = Bodies.order(Bodies.item("TEA", "3", "12.50", "EUR"));
    private static final String ADDRESSED = Bodies.with(PRICED, """
            "locale": "de_de",
            "deliveryAddress": {"name": "Ada Lovelace", "line1": "Gartenweg 1", "city": "Bonn", "country": "DE"}""");

    @AutoClose
    private final RunningOrderService service = RunningOrderService.start(Map.of("orders.usual-wait", "1ms"));

    @AfterEach
    void no_list() {
        assertThat(service.delete("/prices?sku=TEA").status()).isEqualTo(204);
    }

    @Test
    void the_sales_tax_of_new_york_is_exact_whether_it_is_included_or_added() throws IOException {
        String book = Bodies.order(Bodies.item("book", "1", "108.88", "USD"));
        Answer included = service.post("/orders", inItem(book, "\"taxRate\":\"0.08875\""));
        Answer added = service.post("/orders", Bodies.with(book.replace("108.88", "100.00"), """
                "charges": [
                  {"kind": "TAX", "amount": {"amount": "8.88", "currency": "USD"}, "taxRate": "0.08875"}]"""));

        for (Answer placed : List.of(included, added)) {
            JsonNode order = service.get("/orders/" + placed.id()).json(200);
            assertThat(taxes(order)).containsExactly("0.08875: 100.00 + 8.88 = 108.88");
            assertThat(order.at("/total/amount").asText()).isEqualTo("108.88");
        }
        assertThat(included.json(202).at("/items/0/taxRate").asText()).isEqualTo("0.08875");
        // An earlier release refuses an event with a fifth decimal.
        JsonNode event =
                new ObjectMapper().readTree(service.hearOf(included.id()).getBody());
        assertThat(event.at("/items/0/taxRate").asText()).isEqualTo("0");
    }

    @Test
    void the_example_of_the_manual_has_its_receipt() {
        JsonNode order = service.post(
                        "/orders", """
                        {"userId": "%s", "paymentMethod": "pm_card_visa", "items": [
                          {"sku": "TEA", "name": "Green tea", "quantity": 3, "unitPrice": %s, "taxRate": "0.07"},
                          {"sku": "MUG", "name": "Mug", "quantity": 1, "unitPrice": %s, "taxRate": "0.19"}],
                         "charges": [{"kind": "SHIPPING", "name": "DHL", "amount": %s, "taxRate": "0.19"}],
                         "discounts": [{"amount": %s}]}""".formatted(Bodies.USER, eur("12.50"), eur("9.90"), eur("4.90"), eur("5.00")))
                .json(202);

        assertThat(order.at("/total/amount").asText()).isEqualTo("47.30");
        assertThat(order.findValues("discount"))
                .map(it -> it.get("amount").asText())
                .containsExactly("3.96", "1.04");
        assertThat(order.findValuesAsText("name")).containsExactly("Green tea", "Mug", "DHL");
        assertThat(taxes(order)).containsExactly("0.07: 31.35 + 2.19 = 33.54", "0.19: 11.56 + 2.20 = 13.76");
    }

    @Test
    void the_total_decides_whether_an_order_is_free() throws InterruptedException {
        String unpaid = PRICED.replace(",\"paymentMethod\":\"pm_card_visa\"", "");
        String shipping = "\"charges\":[{\"kind\":\"SHIPPING\",\"amount\":%s}]".formatted(eur("4.90"));

        service.post("/orders", Bodies.with(unpaid.replace("12.50", "0"), shipping))
                .problem(400, "MISSING_FIELD");
        Money none = Money.parse("EUR 0");
        var credit = new UserLookup.Credit(none, none, none);
        try (var users = service.somebodyAnswers(
                asked -> new UserLookup.Found(asked.userId(), "Ada", "ada@example.org", credit))) {
            assertThat(service.post("/orders", Bodies.with(unpaid, discount("37.50")))
                            .json(202)
                            .get("status")
                            .asText())
                    .isEqualTo("CONFIRMED");
        }
    }

    @Test
    void the_name_and_the_rate_of_the_backend_win_over_the_list() {
        list("\"name\":\"Green tea\",\"taxRate\":\"0.07\"");

        JsonNode listed = service.post("/orders", LISTED).json(202);
        JsonNode exported = service.post("/orders", inItem(LISTED, "\"name\":\"Other\",\"taxRate\":\"0\""))
                .json(202);

        assertThat(taxes(listed)).containsExactly("0.07: 35.05 + 2.45 = 37.50");
        assertThat(taxes(exported)).containsExactly("0: 37.50 + 0.00 = 37.50");
        assertThat(List.of(listed, exported))
                .map(it -> it.at("/items/0/name").asText())
                .containsExactly("Green tea", "Other");
    }

    @Test
    void a_price_keeps_its_name_and_rate_until_it_is_deleted_and_never_guesses_between_rates() {
        list("\"name\":\"Green tea\",\"taxRate\":\"0.070\"");
        list("\"from\":\"2020-01-01T00:00:00Z\"");
        assertThat(service.get("/prices").text()).contains("\"name\":\"Green tea\",\"taxRate\":\"0.07\"");

        list("\"until\":\"2999-01-01T00:00:00Z\"", "\"from\":\"2999-01-01T00:00:00Z\",\"taxRate\":\"0.19\"");
        prices("\"name\":\"Tea\"").problem(409, "PRICES_MISSING");
        prices("\"from\":\"2020-01-01T00:00:00Z\"").problem(409, "CONFLICT");
        prices("\"name\":\" \"").problem(400, "INVALID_VALUE");
        prices("\"taxRate\":\"19\"").problem(400, "INVALID_VALUE");
        assertThat(service.get("/prices").json(200).findValuesAsText("taxRate"))
                .containsExactlyInAnyOrder("0.07", "0.19");

        no_list();
        list("\"from\":\"2020-01-01T00:00:00Z\"");
        assertThat(service.get("/prices").text()).contains("TEA").doesNotContain("name", "taxRate");
    }

    @Test
    void a_posted_price_removes_no_other_unless_the_request_says_so() {
        list("\"taxRate\":\"0.07\"");
        String dollars = """
                {"prices": [{"sku": "TEA", "price": {"amount": "14.00", "currency": "USD"}}]}""";

        assertThat(service.post("/prices", dollars)
                        .problem(409, "PRICES_MISSING")
                        .toString())
                .contains("TEA at EUR 12.50", "keep", "remove");
        prices("\"from\":\"2999-01-01T00:00:00Z\"").problem(409, "PRICES_MISSING");
        service.post("/prices", Bodies.with(dollars, "\"missing\":\"refuse\"")).problem(400, "INVALID_VALUE");
        assertThat(listed("amount")).containsExactly("12.50");

        service.post("/prices", Bodies.with(dollars, "\"missing\":\"keep\""));
        assertThat(listed("amount")).containsExactlyInAnyOrder("12.50", "14.00");
        assertThat(listed("taxRate")).containsExactly("0.07");

        service.post("/prices", Bodies.with(dollars, "\"missing\":\"remove\""));
        assertThat(listed("amount")).containsExactly("14.00");
    }

    @Test
    void a_new_price_needs_a_rate_beside_taxed_ones_but_a_stored_one_is_still_sold() {
        String mug = "{\"prices\":[{\"sku\":\"MUG\",\"price\":%s}]}".formatted(eur("9.90"));
        try {
            service.post("/prices", mug);
            list("\"taxRate\":\"0.07\"");

            service.post("/orders", Bodies.order("{\"sku\":\"TEA\",\"quantity\":1},{\"sku\":\"MUG\",\"quantity\":1}"))
                    .json(202);
            assertThat(service.post("/prices", mug).status()).isEqualTo(204);
            service.post("/prices", mug.replace("9.90", "8.90")).problem(409, "TAX_RATE_REQUIRED");
            service.post("/prices", mug.replace("MUG", "CUP")).problem(409, "TAX_RATE_REQUIRED");
            assertThat(listed("amount")).containsExactly("9.90", "12.50");

            service.post("/prices", inItem(mug, "\"taxRate\":\"0\""));
            assertThat(listed("taxRate")).containsExactly("0.07", "0");
        } finally {
            service.delete("/prices?sku=MUG");
        }
    }

    @Test
    void shipping_without_a_rate_is_refused_beside_taxed_goods_unless_the_order_was_placed_before() {
        String taxed = inItem(PRICED, "\"taxRate\":\"0.07\"");
        String shipping = "\"charges\":[{\"kind\":\"SHIPPING\",\"amount\":%s%%s}]".formatted(eur("4.90"));
        String withoutRate = Bodies.with(taxed, shipping.formatted(""));

        assertThat(place(withoutRate, "shipped")
                        .problem(400, "MISSING_FIELD")
                        .get("field")
                        .asText())
                .isEqualTo("charges[0].taxRate");
        String id = place(Bodies.with(taxed, shipping.formatted(",\"taxRate\":\"0.19\"")), "shipped")
                .id();

        // An earlier release has stored such orders without the rate.
        service.run(
                "update orders set details = details::jsonb #- '{exactLines,1,taxRate}' where id = '%s'".formatted(id));
        assertThat(place(withoutRate, "shipped").id()).isEqualTo(id);
    }

    @Test
    void a_repeated_order_keeps_its_name_and_rate_when_the_list_changes_or_is_removed() {
        list("\"name\":\"Green tea\",\"taxRate\":\"0.07\"");
        JsonNode first = place(PRICED, "renamed").json(202);

        list("\"name\":\"Sencha\",\"taxRate\":\"0.19\"");
        assertThat(place(PRICED, "renamed").json(202)).isEqualTo(first);
        assertReused(inItem(PRICED, "\"taxRate\":\"0.19\""), "renamed");
        no_list();
        assertThat(place(PRICED, "renamed").json(202)).isEqualTo(first);
    }

    @Test
    void an_order_with_the_zero_rate_of_an_earlier_release_is_repeated_and_shows_no_tax() {
        String zero = inItem(PRICED, "\"taxRate\":\"0\"");
        String id = place(zero, "upgraded").id();
        service.run("update orders set details = null where id = '%s'".formatted(id));
        list("\"taxRate\":\"0.19\"");

        for (String request : List.of(zero, PRICED)) {
            JsonNode repeated = place(request, "upgraded").json(202);
            assertThat(repeated.get("id").asText()).isEqualTo(id);
            assertThat(repeated.has("taxes")).isFalse();
        }
    }

    @Test
    void another_charge_discount_or_locale_is_another_request() {
        String fee = "\"charges\":[{\"kind\":\"FEE\",\"amount\":%s}]".formatted(eur("1.00"));
        String order = Bodies.with(Bodies.with(PRICED, fee), discount("5.00"));
        JsonNode first = place(order, "lines").json(202);

        assertThat(place(order, "lines").json(202)).isEqualTo(first);
        assertReused(order.replace("FEE", "SHIPPING"), "lines");
        assertReused(order.replace("5.00", "5.01"), "lines");
        assertReused(Bodies.with(PRICED, fee), "lines");
        assertReused(Bodies.with(order, "\"locale\":\"de\""), "lines");
    }

    @Test
    void an_address_is_stored_once_after_all_checks_and_only_its_country_is_published() throws Exception {
        var stored = new ConcurrentHashMap<UUID, Address>();
        try (var users = service.somebodyKeepsAddresses(stored, UserId.parse(Bodies.USER)::equals)) {
            service.post("/orders", Bodies.with(ADDRESSED, discount("99.00"))).problem(400, "INVALID_VALUE");
            service.post(
                            "/orders",
                            ADDRESSED.replace(Bodies.USER, UUID.randomUUID().toString()))
                    .problem(400, "INVALID_VALUE");
            assertThat(stored).isEmpty();

            Answer placed = place(ADDRESSED, "addressed");
            assertThat(placed.text())
                    .contains("\"deliveryCountry\":\"DE\"", "\"locale\":\"de-DE\"", "\"hasAddress\":true")
                    .doesNotContain("Gartenweg");
            assertThat(new String(service.hearOf(placed.id()).getBody(), StandardCharsets.UTF_8))
                    .contains("\"deliveryCountry\":\"DE\"")
                    .doesNotContain("Gartenweg");

            assertThat(place(ADDRESSED, "addressed").json(202)).isEqualTo(placed.json());
            assertReused(ADDRESSED.replace("Gartenweg 1", "Gartenweg 2"), "addressed");
            assertReused(Bodies.with(PRICED, "\"locale\":\"de-DE\",\"deliveryCountry\":\"DE\""), "addressed");
            assertThat(stored).hasSize(1);
        }
    }

    @Test
    void an_order_is_repeated_after_its_user_was_erased() throws InterruptedException {
        var stored = new ConcurrentHashMap<UUID, Address>();
        try (var users = service.somebodyKeepsAddresses(stored, user -> true)) {
            place(ADDRESSED, "erased").json(202);
        }
        try (var users = service.somebodyKeepsAddresses(Map.of(), user -> false)) {
            assertThat(place(ADDRESSED, "erased").header("Idempotent-Replayed")).isEqualTo("true");
        }
    }

    @Test
    void no_order_is_placed_without_its_address_if_user_service_fails() throws InterruptedException {
        long orders = service.count("orders");
        try (var users = service.somebodyKeepsAddresses(Map.of(), user -> {
            throw new IllegalStateException("no database");
        })) {
            service.post("/orders", ADDRESSED).problem(503, "UNAVAILABLE");
        }
        assertThat(service.count("orders")).isEqualTo(orders);
    }

    private void assertReused(String order, String key) {
        place(order, key).problem(422, "IDEMPOTENCY_KEY_REUSED");
    }

    private Answer place(String order, String key) {
        return service.post("/orders", order, "Idempotency-Key", key);
    }

    private List<String> listed(String field) {
        return service.get("/prices").json(200).findValuesAsText(field);
    }

    private void list(String... fields) {
        assertThat(prices(fields).status()).isEqualTo(204);
    }

    /** Sends one price of tea for each text, which has its further fields. */
    private Answer prices(String... fields) {
        List<String> prices = Stream.of(fields)
                .map(it -> "{\"sku\":\"TEA\",\"price\":%s,%s}".formatted(eur("12.50"), it))
                .toList();
        return service.post("/prices", "{\"prices\":" + prices + "}");
    }

    private static List<String> taxes(JsonNode order) {
        return order.get("taxes")
                .valueStream()
                .map(it -> "%s: %s + %s = %s"
                        .formatted(
                                it.get("rate").asText(),
                                it.at("/net/amount").asText(),
                                it.at("/tax/amount").asText(),
                                it.at("/gross/amount").asText()))
                .toList();
    }

    private static String inItem(String order, String fields) {
        return order.replace("{\"sku\"", "{" + fields + ",\"sku\"");
    }

    private static String discount(String amount) {
        return "\"discounts\":[{\"amount\":%s}]".formatted(eur(amount));
    }

    private static String eur(String amount) {
        return "{\"amount\":\"%s\",\"currency\":\"EUR\"}".formatted(amount);
    }
}
