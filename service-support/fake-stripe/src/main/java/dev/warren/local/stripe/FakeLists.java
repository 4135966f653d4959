package dev.warren.local.stripe;

import static dev.warren.local.stripe.StripeObjects.text;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** The list requests. They show the newest object first and, unlike a search, every write at once. */
record FakeLists(StripeObjects objects) {
    private static final String PARAMETERS =
            "limit|starting_after|payment_intent|created(\\[[gl]te?])?|(expand|types)\\[\\d*]";

    Reply list(String kind, Map<String, String> query) {
        if (!query.keySet().stream().allMatch(name -> name.matches(PARAMETERS))) {
            return Reply.invalid("parameter_unknown");
        }
        OptionalInt limit = limit(query);
        if (limit.isEmpty()) {
            return Reply.invalid("parameter_invalid_integer");
        }
        String intent = query.getOrDefault("payment_intent", "");
        List<String> ids = objects.ids(kind + intent);
        String after = query.get("starting_after");
        int end = after == null ? ids.size() : Collections.binarySearch(ids, after, StripeObjects.BY_AGE);
        if (end < 0 || !intent.isEmpty() && !objects.has(intent)) {
            return Reply.invalid("resource_missing");
        }
        long first = Math.max(number(query, "created[gte]", 0), number(query, "created[gt]", -1) + 1);
        long last = Math.min(
                number(query, "created[lte]", Long.MAX_VALUE), number(query, "created[lt]", Long.MAX_VALUE) - 1);
        var found = ids.subList(0, end).reversed().stream()
                .map(objects::get)
                .takeWhile(it -> created(it) >= first)
                .filter(it -> created(it) <= last && created(it) == number(query, "created", created(it)))
                .filter(it -> !query.containsKey("types[0]") || query.containsValue(text(it, "type")))
                .limit(limit.getAsInt() + 1L)
                .map(it -> query.containsValue("data.payment_intent") ? withIntent(it) : it)
                .toList();
        return Reply.ok(page("list", found, limit.getAsInt()));
    }

    private ObjectNode withIntent(ObjectNode it) {
        return it.deepCopy().set("payment_intent", objects.get(text(it, "payment_intent")));
    }

    /** Empty unless it is 1 to 100. */
    static OptionalInt limit(Map<String, String> query) {
        String limit = query.getOrDefault("limit", "10");
        return limit.matches("[1-9][0-9]?|100") ? OptionalInt.of(Integer.parseInt(limit)) : OptionalInt.empty();
    }

    /** @param found one object more than the limit if another page follows */
    static ObjectNode page(String kind, List<ObjectNode> found, int limit) {
        var page = JsonNodeFactory.instance.objectNode().put("object", kind).put("has_more", found.size() > limit);
        page.putArray("data").addAll(found.subList(0, Math.min(limit, found.size())));
        return page;
    }

    private static long created(ObjectNode it) {
        return it.path("created").asLong();
    }

    private static long number(Map<String, String> query, String name, long otherwise) {
        String value = query.get(name);
        return value == null ? otherwise : Long.parseLong(value);
    }
}
