package dev.warren.local.stripe;

import static dev.warren.local.stripe.StripeObjects.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The search for PaymentIntents. Its index lags: the query is applied to each intent as it was a delay ago, and a match
 * is returned as it is now. For one thread at a time.
 */
final class FakeSearch {
    private static final int MAX_CLAUSES = 10;
    private static final Pattern CLAUSE = Pattern.compile("""
            (?:metadata\\[(['"])(?<key>[^'"]+)\\1]|(?<field>status|currency)):(['"])(?<text>[^'"]*)\\4\
            |(?<numeric>created|amount)(?<operator>:|[<>]=?)(?<number>[0-9]{1,18})""");

    private final StripeObjects objects;
    private final InstantSource clock;

    /** Stripe documents less than a minute, and up to an hour during an outage. */
    private Duration delay = Duration.ofMinutes(1);

    FakeSearch(StripeObjects objects, InstantSource clock) {
        this.objects = objects;
        this.clock = clock;
    }

    void delay(Duration delay) {
        this.delay = delay;
    }

    Reply search(Map<String, String> parameters) {
        if (!parameters.keySet().stream().allMatch(name -> name.matches("query|limit|page|expand\\[\\d*]"))) {
            return Reply.invalid("parameter_unknown");
        }
        Optional<Predicate<JsonNode>> query = parse(parameters.getOrDefault("query", ""));
        OptionalInt limit = FakeLists.limit(parameters);
        List<String> ids = objects.intents();
        String cursor = parameters.get("page");
        int end = cursor == null ? ids.size() : Collections.binarySearch(ids, cursor, StripeObjects.BY_AGE);
        if (query.isEmpty() || limit.isEmpty() || end < 0) {
            return Reply.invalid("parameter_invalid");
        }
        long indexedUntil = clock.millis() - delay.toMillis();
        var found = ids.subList(0, end).reversed().stream()
                .filter(id -> objects.asOf(id, indexedUntil).filter(query.get()).isPresent())
                .limit(limit.getAsInt() + 1L)
                .map(objects::get)
                .toList();
        return Reply.ok(FakeLists.page("search_result", found, limit.getAsInt())
                .put("url", "/v1/payment_intents/search")
                .put(
                        "next_page",
                        found.size() > limit.getAsInt() ? text(found.get(limit.getAsInt() - 1), "id") : null));
    }

    /** Empty if the query is invalid. As at Stripe, one query cannot have both AND and OR. */
    private static Optional<Predicate<JsonNode>> parse(String query) {
        boolean isAny = query.contains(" OR ");
        var clauses = new ArrayList<Predicate<JsonNode>>();
        for (String text : query.split(isAny ? " OR " : " AND ", -1)) {
            Matcher clause = CLAUSE.matcher(text.strip());
            if (!clause.matches() || clauses.size() == MAX_CLAUSES) {
                return Optional.empty();
            }
            clauses.add(it -> matches(clause, it));
        }
        return clauses.stream().reduce(isAny ? Predicate::or : Predicate::and);
    }

    private static boolean matches(Matcher clause, JsonNode intent) {
        if (clause.group("numeric") == null) {
            JsonNode value = clause.group("key") == null
                    ? intent.path(clause.group("field"))
                    : intent.path("metadata").path(clause.group("key"));
            return clause.group("text").equalsIgnoreCase(value.textValue());
        }
        int order = Long.compare(intent.path(clause.group("numeric")).asLong(), Long.parseLong(clause.group("number")));
        String operator = clause.group("operator");
        return order == 0 ? operator.equals(":") || operator.endsWith("=") : operator.startsWith(order < 0 ? "<" : ">");
    }
}
