package dev.warren.system.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.events.EventType;
import dev.warren.events.ShopEvents;
import dev.warren.local.errors.LocalException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.RecordComponent;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Drafts the schema and the example of an event that has no earlier version, from its record. */
final class NewEventDraft {

    private static final ObjectMapper JSON = new ObjectMapper();

    private NewEventDraft() {}

    static ObjectNode schema(EventType type) {
        String name = type.eventClass().getSimpleName();
        String title =
                name.charAt(0) + name.substring(1).replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT);
        ObjectNode head = JSON.createObjectNode()
                .put("$schema", "https://json-schema.org/draft/2020-12/schema")
                .put("$id", type.dataSchema().toString())
                .put("title", title)
                .put("description", title + ".")
                .put("type", "object");
        return SchemaDraft.of(type, head);
    }

    /**
     * Takes each value from the example of another event that has a field of the same name and type.
     *
     * @throws LocalException {@code NO_EXAMPLE_VALUE} if no example has a required field
     */
    static ObjectNode example(EventType type) throws IOException {
        ObjectNode example = JSON.createObjectNode();
        for (RecordComponent field : type.eventClass().getRecordComponents()) {
            Optional<JsonNode> value = knownValue(field);
            if (value.isPresent()) {
                example.set(field.getName(), value.get());
            } else if (!field.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
                throw new LocalException(
                        "NO_EXAMPLE_VALUE",
                        "no example has a value for the field %s. Write %s/examples/%s.json, and run the command again."
                                .formatted(field.getName(), DocumentsCommand.EVENT_RESOURCES, type.name()));
            }
        }
        return example;
    }

    private static Optional<JsonNode> knownValue(RecordComponent field) throws IOException {
        for (EventType other : ShopEvents.types()) {
            if (!ShopEvents.newest(other).equals(other) || !hasField(other, field)) {
                continue;
            }
            try (InputStream example = ShopEvents.class.getResourceAsStream("/examples/" + other.name() + ".json")) {
                JsonNode value = example == null ? null : JSON.readTree(example).get(field.getName());
                if (value != null) {
                    return Optional.of(value);
                }
            }
        }
        return Optional.empty();
    }

    private static boolean hasField(EventType type, RecordComponent field) {
        return Stream.of(type.eventClass().getRecordComponents())
                .anyMatch(it -> it.getName().equals(field.getName())
                        && it.getGenericType().equals(field.getGenericType()));
    }
}
