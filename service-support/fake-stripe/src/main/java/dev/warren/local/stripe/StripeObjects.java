package dev.warren.local.stripe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the books hold, as the API shows and lists it. For one thread at a time. */
final class StripeObjects {
    /** Orders the IDs of one kind, which end in a counter. */
    static final Comparator<String> BY_AGE =
            Comparator.comparingInt(String::length).thenComparing(id -> id);

    private static final Set<String> WAITING = Set.of(
            "requires_action",
            "processing",
            "pending",
            "needs_response",
            "under_review",
            "warning_needs_response",
            "warning_under_review");

    private final InstantSource clock;
    private final Consumer<JsonNode> listener;
    private final Map<String, ObjectNode> objects = new LinkedHashMap<>();
    /** By kind, and for refunds and disputes by their intent, too. */
    private final Map<String, List<String>> lists = new HashMap<>();

    private final Map<String, List<JsonNode>> versions = new HashMap<>();
    private final Set<String> undecided = new LinkedHashSet<>();

    StripeObjects(InstantSource clock, Consumer<JsonNode> listener) {
        this.clock = clock;
        this.listener = listener;
    }

    boolean has(String id) {
        return objects.containsKey(id);
    }

    @Nullable
    ObjectNode find(@Nullable String id) {
        return objects.get(id);
    }

    List<String> intents() {
        return ids("payment_intent");
    }

    Set<String> undecided() {
        return undecided;
    }

    /** @param list a kind, or for the refunds or disputes of one intent, the kind followed by its ID */
    List<String> ids(String list) {
        return lists.getOrDefault(list, List.of());
    }

    /** The object as it was at that time; empty if it did not exist yet. */
    Optional<JsonNode> asOf(String id, long millis) {
        return versions.getOrDefault(id, List.of()).reversed().stream()
                .filter(it -> it.path("changed").asLong() <= millis)
                .findFirst();
    }

    Stream<ObjectNode> of(String kind, JsonNode intent) {
        return ids(kind + text(intent, "id")).stream().map(this::get);
    }

    Reply enter(ObjectNode it, String status, String type) {
        var event = made("evt", "event").put("type", type);
        event.putObject("data")
                .set(
                        "object",
                        it.put("status", status).put("changed", clock.millis()).deepCopy());
        remember(event);
        listener.accept(event);
        return Reply.ok(it);
    }

    /** The events hold everything: books that remember those of others go on where they were. */
    void remember(ObjectNode event) {
        ObjectNode changed = event.at("/data/object").deepCopy();
        for (ObjectNode it : List.of(changed, event)) {
            if (objects.put(text(it, "id"), it) == null) {
                Stream.of(text(it, "object"), text(it, "object") + text(it, "payment_intent"))
                        .distinct()
                        .forEach(list -> lists.computeIfAbsent(list, absent -> new ArrayList<>())
                                .add(text(it, "id")));
            }
        }
        versions.computeIfAbsent(text(changed, "id"), id -> new ArrayList<>()).add(event.at("/data/object"));
        undecided.remove(text(changed, "id"));
        if (changed.path("doomed").asBoolean() || WAITING.contains(text(changed, "status"))) {
            undecided.add(text(changed, "id"));
        }
    }

    ObjectNode made(String prefix, String kind) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("id", prefix + "_3StandIn" + objects.size())
                .put("object", kind)
                .put("livemode", false)
                .put("created", clock.instant().getEpochSecond());
    }

    ObjectNode get(String id) {
        return Objects.requireNonNull(objects.get(id));
    }

    static String text(JsonNode it, String field) {
        return it.path(field).asText();
    }

    static ObjectNode withMetadata(ObjectNode it, Map<String, String> form) {
        var metadata = it.withObjectProperty("metadata");
        form.forEach((name, value) -> {
            if (name.startsWith("metadata[")) {
                metadata.put(name.substring("metadata[".length()).replace("]", ""), value);
            }
        });
        return it;
    }
}
