package dev.warren.orders.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.orders.RunningOrderService;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every bad order is refused with a problem that names field and value, and leaves no trace. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class BadOrdersIT {

    private static final ObjectMapper JSON = new ObjectMapper();

    @AutoClose
    private final RunningOrderService service = RunningOrderService.start(Map.of());

    @AfterEach
    void nothing_was_stored_or_said() {
        assertThat(service.count("orders")).isZero();
        assertThat(service.count("outbox")).isZero();
        assertThat(service.saidSoFar()).isEmpty();
    }

    /**
     * @param at where another value stands than in a good order, in JSON, or none
     * @param field that the problem blames, with what it shows of it in JSON
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
            /coupon                     | "X1"       | UNKNOWN_FIELD | coupon                      | "X1"       | coupon is not a field
            /userId                     |            | MISSING_FIELD | userId                      |            | userId must be present
            /userId                     | null       | MISSING_FIELD | userId                      |            | userId
            /userId                     | 7          | WRONG_TYPE    | userId                      | 7          | a number
            /userId                     | "ada"      | INVALID_VALUE | userId                      | "ada"      | userId must be a lower-case UUID such as
            /userId                     | "019B2F4E-6A10-7C3D-9F21-0B5E8D4C7A62" | INVALID_VALUE | userId                      | "019B2F4E-6A10-7C3D-9F21-0B5E8D4C7A62" | userId must be a lower-case UUID such as
            /items                      | null       | MISSING_FIELD | items                       |            | be present
            /items                      | {}         | WRONG_TYPE    | items                       |            | items must be an array but was an object
            /items                      | []         | INVALID_VALUE | items                       | 0          | items must be between 1 and 100
            /items/1                    | null       | MISSING_FIELD | items[1]                    |            | items[1] must be
            /items/0                    | {}         | MISSING_FIELD | items[0].quantity           |            | must be present
            /items/0/sku                | ""         | INVALID_VALUE | items[0].sku                | ""         | items[0].sku must be 1 to 64 characters
            /items/0/sku                | "  "       | INVALID_VALUE | items[0].sku                | "  "       | blank
            /items/0/sku                | "A\\nB"    | INVALID_VALUE | items[0].sku                | "A\\nB"    | without control characters
            /items/0/quantity           | 0          | INVALID_VALUE | items[0].quantity           | 0          | but was 0
            /items/1/quantity           | -1         | INVALID_VALUE | items[1].quantity           | -1         | but was -1
            /items/0/quantity           | 10001      | INVALID_VALUE | items[0].quantity           | 10001      | but was 10001
            /items/0/quantity           | 4294967297 | INVALID_VALUE | items[0].quantity           | 4294967297 | within 32 bits
            /items/0/quantity           | 1.5        | INVALID_VALUE | items[0].quantity           | 1.5        | must be a whole number
            /items/0/quantity           | "1"        | WRONG_TYPE    | items[0].quantity           | "1"        | but was a string
            /items/0/taxRate            | "1"        | INVALID_VALUE | items[0].taxRate            | "1"        | must be a decimal below 1
            /items/0/taxRate            | 0.19       | WRONG_TYPE    | items[0].taxRate            | 0.19       | a number
            /items/0/unitPrice          | 12.5       | WRONG_TYPE    | items[0].unitPrice          | 12.5       | items[0].unitPrice must be
            /items/0/unitPrice/amount   | 1          | WRONG_TYPE    | items[0].unitPrice.amount   | 1          | must be a JSON string
            /items/0/unitPrice/amount   | "1.005"    | INVALID_VALUE | items[0].unitPrice.amount   | "1.005"    | too many decimals
            /items/0/unitPrice          | {"amount":"1.5","currency":"JPY"} | INVALID_VALUE | items[0].unitPrice.amount   | "1.5"      | too many decimals
            /items/0/unitPrice/amount   | "1e3"      | INVALID_VALUE | items[0].unitPrice.amount   | "1e3"      | plain decimal
            /items/1/unitPrice/amount   | "-1.00"    | INVALID_VALUE | items[1].unitPrice.amount   | "-1.00"    | must not be negative but was EUR -1.00
            /items/0/unitPrice/amount   | "9999999999999999" | INVALID_VALUE | items[0].unitPrice.amount   | "9999999999999999" | too large
            /items/0/unitPrice/currency |            | MISSING_FIELD | items[0].unitPrice.currency |            | must be present
            /items/0/unitPrice/currency | "EUX"      | INVALID_VALUE | items[0].unitPrice.currency | "EUX"      | EUX
            /items/1/unitPrice/currency | "USD"      | INVALID_VALUE | items[1].unitPrice.currency | "USD"      | must be EUR as in items[0]
            /items                      | [{"sku":"TEA","quantity":10000,"unitPrice":{"amount":"999999999999999.99","currency":"EUR"}}] | INVALID_VALUE | total                       | "9999999999999999900.00" | too large
            /paymentMethod              | "VI-A"     | INVALID_VALUE | paymentMethod               | "VI-A"     | must be 1 to 64 of A-Z, a-z, 0-9 and _ but was "VI-A"
            /deliveryCountry            | "de"       | INVALID_VALUE | deliveryCountry             | "de"       | must be the ISO 3166-1 alpha-2 code "DE" but was "de"
            /deliveryCountry            | "QQ"       | INVALID_VALUE | deliveryCountry             | "QQ"       | must be an ISO 3166-1 alpha-2 code such as "DE" but was "QQ"
            /items/0/taxRate            | "0.0887501" | INVALID_VALUE | items[0].taxRate           | "0.0887501" | at most six decimals
            /items/0/name               | "A\\nB"    | INVALID_VALUE | items[0].name               |            | without control characters
            /locale                     | "German"   | INVALID_VALUE | locale                      | "German"   | a language tag
            /deliveryAddress            | {"name":"Ada","line1":"Weg 1","country":"DE"} | MISSING_FIELD | deliveryAddress.city | | must be present
            /deliveryAddress            | {"name":"Ada","line1":"Weg 1","city":"Bonn","country":"ZZ"} | INVALID_VALUE | deliveryAddress.country | "ZZ" | ISO 3166-1
            /charges                    | [null]     | MISSING_FIELD | charges[0]                  |            | must be
            /charges                    | [{"kind":"FEE"}] | MISSING_FIELD | charges[0].amount     |            | must be present
            /charges                    | [{"kind":"GOODS","amount":{"amount":"1","currency":"EUR"}}] | INVALID_VALUE | charges[0].kind | "GOODS" | SHIPPING, FEE or TAX
            /charges                    | [{"kind":"FEE","amount":{"amount":"-1","currency":"EUR"}}] | INVALID_VALUE | charges[0].amount.amount | "-1.00" | must not be negative
            /charges                    | [{"kind":"TAX","amount":{"amount":"1","currency":"EUR"},"covers":[null]}] | MISSING_FIELD | charges[0].covers[0] | | must be
            /charges                    | [{"kind":"TAX","amount":{"amount":"1","currency":"EUR"},"covers":[0]}] | INVALID_VALUE | charges[0].covers[0] | 0 | but was 0
            /discounts                  | [{"line":1}] | MISSING_FIELD | discounts[0].amount       |            | must be present
            /discounts                  | [{"amount":{"amount":"64.41","currency":"EUR"}}] | INVALID_VALUE | discounts | "64.41" | at most the amount of its items
            /paymentMethod              |            | MISSING_FIELD | paymentMethod               |            | paymentMethod must be present""")
    void a_bad_value_is_refused(String at, String value, String code, String field, String shown, String detail)
            throws IOException {
        refuses(with(at, value), code, field, shown, detail);
    }

    private static String with(String at, String value) throws IOException {
        var order = JSON.readTree(Bodies.anOrder());
        var place = JsonPointer.compile(at);
        switch (order.at(place.head())) {
            case ObjectNode fields
            when value == null -> fields.remove(place.last().getMatchingProperty());
            case ObjectNode fields -> fields.set(place.last().getMatchingProperty(), JSON.readTree(value));
            case ArrayNode items -> items.set(place.last().getMatchingIndex(), JSON.readTree(value));
            default -> throw new IllegalArgumentException(at);
        }
        return order.toString();
    }

    @Test
    void of_several_errors_the_one_that_is_checked_first_is_reported() {
        String tooLong = orderWith(100, 1, 0);
        String withUrl = Bodies.with(tooLong, "\"returnUrl\":\"nowhere\"");
        String withCard = withUrl.replace("pm_card_visa", "4242424242424242");

        assertThat(Stream.of(withCard, withUrl, tooLong))
                .map(body -> service.post("/orders", body, "Idempotency-Key", "a b"))
                .map(response -> response.json(400).get("field").asText())
                .containsExactly("paymentMethod", "returnUrl", "Idempotency-Key");
    }

    @Test
    void what_is_too_long_is_refused() throws IOException {
        String sku = '"' + "A".repeat(65) + '"';
        refuses(with("/items/0/sku", sku), "INVALID_VALUE", "items[0].sku", sku, "1 to 64 characters");
        refuses(Bodies.order(Bodies.items(101)), "INVALID_VALUE", "items", "101", "but were 101");
    }

    @Test
    void too_many_lines_charges_or_discounts_are_refused() throws IOException {
        refuses(orderWith(1, 11, 0), "INVALID_VALUE", "charges", "11", "between 0 and 10");
        refuses(orderWith(1, 0, 52), "INVALID_VALUE", "discounts", "52", "between 0 and 51");
        refuses(orderWith(100, 1, 0), "INVALID_VALUE", "items", "101", "at most 100");
        refuses(orderWith(50, 1, 1), "INVALID_VALUE", "items", "51", "at most 50 in an order with a discount");
    }

    @Test
    void thousands_of_empty_items_are_refused_for_their_number_and_not_one_by_one() {
        var answer = service.post("/orders", Bodies.order(String.join(",", Collections.nCopies(21_000, "{}"))));

        assertThat(answer.problem(400, "INVALID_VALUE").get("detail").asText())
                .isEqualTo("items must be between 1 and 100 but were 21000");
        assertThat(answer.text()).hasSizeLessThan(500);
    }

    @Test
    void validation_ends_after_twenty_errors() {
        var problem = service.post("/orders", Bodies.order(String.join(",", Collections.nCopies(100, "{}"))))
                .problem(400, "MISSING_FIELD");

        assertThat(problem.get("errors")).hasSize(20);
        assertThat(problem.get("detail").asText()).endsWith("(and at least 19 more, see errors)");
    }

    private static String orderWith(int items, int charges, int discounts) {
        String cent = "\"amount\":{\"amount\":\"0.01\",\"currency\":\"EUR\"}";
        return Bodies.with(
                Bodies.order(Bodies.items(items)),
                "\"charges\":%s,\"discounts\":%s"
                        .formatted(
                                Collections.nCopies(charges, "{\"kind\":\"FEE\"," + cent + "}"),
                                Collections.nCopies(discounts, "{" + cent + "}")));
    }

    @Test
    void an_address_in_another_country_than_the_order_is_refused() throws IOException {
        String order = Bodies.with(Bodies.anOrder(), """
                "deliveryCountry": "AT",
                "deliveryAddress": {"name": "Ada", "line1": "Weg 1", "city": "Bonn", "country": "DE"}""");

        refuses(order, "INVALID_VALUE", "deliveryCountry", "\"AT\"", "must be DE");
    }

    private void refuses(String body, String code, String field, String shown, String detail) throws IOException {
        var answer = service.post("/orders", body);

        var problem = answer.problem(400, code);
        assertThat(problem.path("field").asText(null)).isEqualTo(field);
        assertThat(problem.path("value").asText(null))
                .isEqualTo(shown == null ? null : JSON.readTree(shown).asText());
        assertThat(problem.path("detail").asText()).contains(detail);
    }
}
