package dev.warren.system.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the schemas to OpenAPI 3.1, and adds the rules that hold for every request and response. */
final class Schemas {

    static final String PREFIX = "#/components/schemas/";

    /** The optional fields of responses, by schema. */
    private static final Map<String, Set<String>> OMITTED_IF_NULL = Map.ofEntries(
            Map.entry(
                    "OrderView",
                    Set.of(
                            "reference",
                            "refusalCode",
                            "confirmedAt",
                            "cancellableUntil",
                            "shippingHold",
                            "cancelledBy",
                            "locale",
                            "hasAddress",
                            "refusedSku",
                            "charges",
                            "taxes",
                            "shipments",
                            "returns")),
            Map.entry("Address", Set.of("company", "line2", "postalCode", "region", "phone")),
            Map.entry("ItemView", Set.of("name", "discount")),
            Map.entry("ChargeView", Set.of("name", "discount", "taxRate", "covers")),
            Map.entry("TaxAmount", Set.of("rate")),
            Map.entry("ShipmentView", Set.of("carrier", "trackingNumber", "trackingUrl")),
            Map.entry("ShippedUnits", Set.of("name")),
            Map.entry("OrderEventView", Set.of("author")),
            Map.entry("ReturnView", Set.of("requestedBy")),
            Map.entry("ReturnedUnits", Set.of("sku")),
            Map.entry("CustomerData", Set.of("notes")),
            Map.entry("PaymentSummary", Set.of("capturedAt")),
            Map.entry("Price", Set.of("name", "taxRate")),
            Map.entry("Refund", Set.of("requestedBy", "repaidBy")),
            Map.entry("RefundSummary", Set.of("requestedBy", "repaidBy")),
            Map.entry("UserOrders.Credit", Set.of("limit", "available")),
            Map.entry("UserView.CreditView", Set.of("limit", "available")));

    private final ObjectNode document;
    private final ObjectNode schemas;

    Schemas(ObjectNode document) {
        this.document = document;
        this.schemas = document.withObject("/components/schemas");
    }

    void complete() {
        Converter.modern(document);
        Set<String> asked = reached("requestBody");
        Set<String> answered = reached("responses");
        for (String name : asked) {
            closed(schemas.get(name));
        }
        for (String name : answered) {
            if (!asked.contains(name)
                    && !Set.of("Problem", "FieldError", "Health", "CloudEvent").contains(name)) {
                complete((ObjectNode) schemas.get(name), OMITTED_IF_NULL.getOrDefault(name, Set.of()));
            }
        }
        Set<String> used = new TreeSet<>(asked);
        used.addAll(answered);
        used.addAll(named(document.at("/components/parameters")));
        used.addAll(reached("parameters"));
        schemas.retain(used);
    }

    /** A field that is not known is refused, and one that is optional is left out. */
    private static void closed(JsonNode schema) {
        if (schema.has("properties")) {
            ((ObjectNode) schema).put("additionalProperties", false);
            schema.get("properties").forEach(property -> Converter.present((ObjectNode) property));
        }
    }

    /** Every other field is present, even if it is null. */
    private static void complete(ObjectNode schema, Set<String> optional) {
        if (schema.has("properties")) {
            ArrayNode required = schema.putArray("required");
            for (var property : schema.get("properties").properties()) {
                if (optional.contains(property.getKey())) {
                    Converter.present((ObjectNode) property.getValue());
                } else {
                    required.add(property.getKey());
                }
            }
        }
    }

    /** Returns the schemas to which this part of any operation refers, directly or indirectly. */
    private Set<String> reached(String part) {
        Set<String> reached = new TreeSet<>();
        Deque<String> open = new ArrayDeque<>();
        document.get("paths").forEach(path -> path.forEach(operation -> open.addAll(named(operation.path(part)))));
        if (part.equals("responses")) {
            open.addAll(named(document.at("/components/responses")));
        }
        while (!open.isEmpty()) {
            String name = open.pop();
            if (reached.add(name)) {
                open.addAll(named(schemas.path(name)));
            }
        }
        return reached;
    }

    private static Set<String> named(JsonNode node) {
        Set<String> names = new TreeSet<>();
        for (JsonNode ref : node.findValues("$ref")) {
            if (ref.asText().startsWith(PREFIX)) {
                names.add(ref.asText().substring(PREFIX.length()));
            }
        }
        return names;
    }

    /** Converts the compiler's OpenAPI 3.0, with Java's regular expressions, to OpenAPI 3.1, which is JSON Schema. */
    static final class Converter {

        /** The response of a {@code CompletionStage<HttpResponse<X>>} is an X. */
        private static final Pattern WRAPPED = Pattern.compile(Schemas.PREFIX + "HttpResponse_(.+)_");

        /** A length that stands before the expression proper. */
        private static final Pattern LENGTH =
                Pattern.compile("(?:\\(\\?s\\))?\\(\\?=(?:\\.|\\[\\\\s\\\\S])\\{(\\d+),(\\d+)}\\\\z\\)(.*)");

        private static final String UUID = "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$";

        private Converter() {}

        static void modern(JsonNode node) {
            if (node instanceof ObjectNode object) {
                object.properties().removeIf(it -> it.getKey().startsWith("x-"));
                unwrapped(object);
                plainReference(object);
                pattern(object);
                nullable(object);
                anything(object);
                withoutUnrecognized(object);
                if (object.path("format").asText().equals("uuid")) {
                    object.put("pattern", UUID);
                }
                if (object.path("explode").isBoolean()) {
                    object.remove("explode");
                }
            }
            node.forEach(Converter::modern);
        }

        private static void unwrapped(ObjectNode node) {
            Matcher wrapped = WRAPPED.matcher(node.path("$ref").asText());
            if (wrapped.matches()) {
                node.put("$ref", Schemas.PREFIX + wrapped.group(1));
            }
        }

        /**
         * OpenAPI 3.1 allows siblings of {@code $ref}, so an {@code allOf} with one schema is replaced by that schema.
         */
        private static void plainReference(ObjectNode node) {
            if (node.path("allOf").size() == 1 && node.at("/allOf/0/$ref").isTextual()) {
                String reference = node.at("/allOf/0/$ref").asText();
                node.remove("allOf");
                node.put("$ref", reference);
            }
        }

        private static void pattern(ObjectNode node) {
            if (!node.path("pattern").isTextual()
                    || node.get("pattern").asText().startsWith("^")) {
                return;
            }
            String expression = node.get("pattern").asText();
            Matcher length = LENGTH.matcher(expression);
            if (length.matches()) {
                node.put("minLength", Integer.parseInt(length.group(1)));
                node.put("maxLength", Integer.parseInt(length.group(2)));
                expression = length.group(3);
            }
            node.put("pattern", "^(?:" + PortablePatterns.of(expression) + ")$");
        }

        /** Takes {@code null} out of the types. */
        static void present(ObjectNode node) {
            if (node.path("type").isArray()) {
                node.set("type", node.get("type").get(0));
            } else if (node.at("/oneOf/1/type").asText().equals("null")) {
                node.set("$ref", node.remove("oneOf").at("/0/$ref"));
            }
        }

        /** The values of a {@code Map<String, Object>} are not only objects. */
        private static void anything(ObjectNode node) {
            JsonNode values = node.path("additionalProperties");
            if (values.size() == 1 && values.path("type").asText().equals("object")) {
                node.put("additionalProperties", true);
            }
        }

        /** An event's enum has this constant for the values of later releases. No response contains it. */
        private static void withoutUnrecognized(ObjectNode node) {
            if (node.get("enum") instanceof ArrayNode values) {
                values.removeIf(it -> it.asText().equals("UNRECOGNIZED"));
            }
        }

        private static void nullable(ObjectNode node) {
            JsonNode nullable = node.remove("nullable");
            if (nullable == null || !nullable.asBoolean()) {
                return;
            }
            if (node.path("type").isTextual()) {
                String type = node.get("type").asText();
                ArrayNode types = node.putArray("type");
                List.of(type, "null").forEach(types::add);
            } else if (node.has("$ref")) {
                JsonNode reference = node.remove("$ref");
                ArrayNode either = node.putArray("oneOf");
                either.addObject().set("$ref", reference);
                either.addObject().put("type", "null");
            }
        }
    }
}
