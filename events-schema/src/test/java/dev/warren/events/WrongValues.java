package dev.warren.events;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What must not stand in a field, by the field's name and by the example's value. */
final class WrongValues {

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /** The amounts that may be zero, as type in any version and path; all others may not. */
    private static final List<String> MAY_BE_ZERO = List.of(
            "user.credit-limit-changed $.creditLimit",
            "user.credit-released $.amount",
            "order.free-confirmed $.total",
            "order.free-confirmed $.items[0].unitPrice",
            "order.approval-requested $.total",
            "order.approval-requested $.items[0].unitPrice",
            "order.approval-requested $.items[1].unitPrice",
            "order.free-cancelled $.total",
            "order.cancelled $.total",
            "order.confirmed $.total",
            "order.shipped $.total",
            "order.shipment-corrected $.total",
            "order.items-returned $.total",
            "order.items-returned $.refund",
            "order.items-returned $.items[0].amount",
            "order.placed $.items[0].unitPrice",
            "order.placed $.items[1].unitPrice");

    private WrongValues() {}

    static Stream<JsonNode> of(String field, JsonNode example) {
        return Stream.of(Stream.of(JSON.nullNode()), ofWrongType(example), ofRightType(field, example))
                .flatMap(values -> values);
    }

    /** Sums that are money, but not in this place. */
    static Stream<JsonNode> sums(EventType type, String path) {
        Stream<JsonNode> negative = Stream.of(money("-1.00", "EUR"));
        return MAY_BE_ZERO.contains(type.name().replaceFirst("\\.v\\d+$", "") + " " + path)
                ? negative
                : Stream.concat(negative, Stream.of(money("0.00", "EUR")));
    }

    /** The example's amount in currencies with fewer and more decimals. */
    static Stream<JsonNode> currencies(JsonNode example) {
        return Stream.of("JPY", "KWD", "CLF")
                .map(currency -> money(example.get("amount").textValue(), currency));
    }

    private static Stream<JsonNode> ofWrongType(JsonNode example) {
        Stream<JsonNode> wrong = switch (example.getNodeType()) {
            case STRING -> Stream.of(JSON.numberNode(7), JSON.numberNode(7.5), JSON.objectNode());
            case NUMBER -> Stream.of(JSON.textNode(example.asText()), JSON.numberNode(3.5), JSON.objectNode());
            case OBJECT -> Stream.of(JSON.textNode("x"), JSON.textNode(""), JSON.numberNode(1));
            case ARRAY -> Stream.of(JSON.textNode("x"), JSON.textNode(""), example.get(0));
            case BOOLEAN -> Stream.of(JSON.textNode(example.asText()), JSON.numberNode(1), JSON.objectNode());
            default -> throw new AssertionError("no example holds a " + example.getNodeType());
        };
        Stream<JsonNode> wrapped = example.isArray() ? Stream.empty() : Stream.of(repeated(example, 1));
        Stream<JsonNode> flag = example.isBoolean() ? Stream.empty() : Stream.of(JSON.booleanNode(true));
        return Stream.of(wrong, wrapped, flag).flatMap(values -> values);
    }

    private static Stream<JsonNode> ofRightType(String field, JsonNode example) {
        String text = example.asText();
        return switch (field) {
            case "userId", "orderId", "paymentId", "notificationId" -> ids(text);
            case "amount" -> amounts();
            case "currency" -> texts("", "ZZZ", "eur", "XXX", "EURO", "EUR ", "€");
            case "name", "providerReference" -> names(200);
            case "sku" -> names(64);
            case "email" -> emails();
            case "paymentMethod" -> example.isObject() ? Stream.empty() : tokens();
            case "approver" -> texts("", "Stock", "1st", "stock,fraud", "stock\n", "a".repeat(41));
            case "code" -> texts("", "timeout", "OUT_OF_STOCK", "out of stock", "a".repeat(41));
            case "reference" -> texts("", "a\n", "a\tb", "é", "a".repeat(65));
            case "token" -> tokens();
            case "deliveryCountry" -> texts("", "D", "DEU", "de", "D1", " DE", "DE\n", "ÄÖ");
            case "taxRate" ->
                texts("", "1", "1.00", "-0.1", ".19", "0.", "0,19", "00.19", "0.12345", "19%", "0.19\n", "0.٤");
            case "quantity" -> IntStream.of(0, -1, 10_001, Integer.MIN_VALUE).mapToObj(JSON::numberNode);
            case "until" -> texts("", "tomorrow", "2026-02-14", "2026-02-14T12:15:00");
            case "action", "outcome", "reason", "channel", "template", "kind" ->
                texts("", "0", " " + text, text + "\n", otherCase(text));
            case "addressId" -> texts("", "x", text.replace("-", ""), "{" + text + "}", "1-1-1-1-1");
            case "locale" -> texts("", "d", "DE", "de_DE", "de-de", "de-DE\n", "../de", "german");
            case "carrier" -> names(64);
            case "trackingNumber" -> names(128);
            case "trackingUrl" -> urls();
            case "line" -> IntStream.of(0, -1, 101).mapToObj(JSON::numberNode);
            case "shipment", "number" -> IntStream.of(0, -1).mapToObj(JSON::numberNode);
            case "revision" -> Stream.of(JSON.numberNode(-1));
            case "open", "removed" -> IntStream.of(-1, 1_000_001).mapToObj(JSON::numberNode);
            case "items", "articles" -> Stream.of(JSON.arrayNode(), repeated(example.get(0), 101));
            case "total", "creditLimit", "unitPrice", "refund", "tracking", "units", "shipped", "restock" ->
                Stream.empty();
            default -> throw new AssertionError("say which values of " + field + " are wrong");
        };
    }

    private static Stream<JsonNode> tokens() {
        return texts("", "PM_CARD", "pm-card", "pm card", "pm_card\n", "a".repeat(65));
    }

    private static Stream<JsonNode> urls() {
        Stream<JsonNode> schemes = texts("", "javascript:alert(1)", "ftp://example.org", "//example.org", "/track/1");
        Stream<JsonNode> hosts = texts("https://", "https:///1", "https:example.org", "https://ada:pw@example.org");
        Stream<JsonNode> paths = Stream.of("a b", "a\n", "é", "a".repeat(1981))
                .map(path -> JSON.textNode("https://example.org/" + path));
        return Stream.of(schemes, hosts, paths).flatMap(values -> values);
    }

    private static Stream<JsonNode> ids(String id) {
        String upper = id.toUpperCase(Locale.ROOT);
        String plain = id.replace("-", "");
        return texts("", "x", upper, plain, "{" + id + "}", " " + id, id + "\n", "urn:uuid:" + id, "1-1-1-1-1");
    }

    private static Stream<JsonNode> amounts() {
        Stream<JsonNode> spelling =
                texts("", "6e1", "+64.40", "064.40", ".40", "64,40", " 64.40", "64.40\n", "NaN", "٦٤.٤٠");
        Stream<JsonNode> decimals = texts("64.405", "64.4", "64", "64.", "-0.00");
        Stream<JsonNode> size = texts("1000000000000000.00", "1".repeat(500) + ".00");
        return Stream.of(spelling, decimals, size).flatMap(values -> values);
    }

    private static Stream<JsonNode> emails() {
        Stream<JsonNode> parts = texts("", "ada", "@example.org", "ada@", "ada@x@example.org", "ada @example.org");
        Stream<JsonNode> lists = texts("Ada <ada@example.org>", "ada@example.org,eve@example.org");
        Stream<JsonNode> lines = texts("ada@example.org\n", "ada@example.org\nBcc: eve@example.org");
        return Stream.of(parts, lists, lines, texts("a".repeat(243) + "@example.org"))
                .flatMap(values -> values);
    }

    private static Stream<JsonNode> names(int max) {
        Stream<JsonNode> blank = texts("", " ", "\u00a0\u2003");
        Stream<JsonNode> unprintable = texts("a\nb", "a\n", "a\u0000", "\u0085a", "a lone \ud800 surrogate");
        return Stream.of(blank, unprintable, texts("é".repeat(max + 1))).flatMap(values -> values);
    }

    private static String otherCase(String text) {
        String upper = text.toUpperCase(Locale.ROOT);
        return upper.equals(text) ? text.toLowerCase(Locale.ROOT) : upper;
    }

    private static ArrayNode repeated(JsonNode element, int times) {
        ArrayNode list = JSON.arrayNode();
        IntStream.range(0, times).forEach(i -> list.add(element));
        return list;
    }

    private static ObjectNode money(String amount, String currency) {
        return JSON.objectNode().put("amount", amount).put("currency", currency);
    }

    private static Stream<JsonNode> texts(String... texts) {
        return Stream.of(texts).map(JSON::textNode);
    }
}
