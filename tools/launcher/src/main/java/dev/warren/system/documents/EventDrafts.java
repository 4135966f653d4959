package dev.warren.system.documents;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.core.util.Separators.Spacing;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.events.EventType;
import dev.warren.events.ShopEvents;
import dev.warren.internal.support.Versions;
import dev.warren.local.errors.LocalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Drafts the schema and the example of a new event, or of a new version. Never overwrites a file. */
final class EventDrafts {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final DefaultIndenter LINES = new DefaultIndenter("  ", "\n");

    private EventDrafts() {}

    /**
     * Returns the files that it has written.
     *
     * @param resources the folder that contains {@code schemas} and {@code examples}
     * @throws LocalException {@code NO_EARLIER_VERSION} if a file is missing for the oldest of several versions
     */
    static List<Path> write(Path resources, List<EventType> types) throws IOException {
        var written = new ArrayList<Path>();
        for (EventType type : types) {
            Path schema = file(resources, "schemas", type);
            boolean isNewEvent = types.stream()
                    .noneMatch(it -> !it.equals(type) && it.eventClass().equals(type.eventClass()));
            if (!Files.exists(schema) && isNewEvent) {
                written.add(save(schema, NewEventDraft.schema(type), new DefaultPrettyPrinter.NopIndenter()));
            } else if (!Files.exists(schema)) {
                JsonNode earlier =
                        JSON.readTree(Files.readString(file(resources, "schemas", before(type, types, schema))));
                written.add(save(schema, SchemaDraft.of(type, earlier), new DefaultPrettyPrinter.NopIndenter()));
            }
            Path example = file(resources, "examples", type);
            if (!Files.exists(example) && isNewEvent) {
                written.add(save(example, NewEventDraft.example(type), LINES));
            } else if (!Files.exists(example)) {
                EventType earlier = before(type, types, example);
                Object upcast =
                        ShopEvents.read(earlier.name(), Files.readAllBytes(file(resources, "examples", earlier)));
                written.add(save(example, JSON.readTree(ShopEvents.write(type.name(), upcast)), LINES));
            }
        }
        return written;
    }

    private static Path file(Path resources, String folder, EventType type) {
        return resources.resolve(folder).resolve(type.name() + ".json");
    }

    private static EventType before(EventType type, List<EventType> types, Path missing) {
        return types.stream()
                .filter(it -> it.eventClass().equals(type.eventClass()) && Versions.isOlder(it.name(), type.name()))
                .reduce((one, other) -> Versions.isOlder(one.name(), other.name()) ? other : one)
                .orElseThrow(() -> new LocalException(
                        "NO_EARLIER_VERSION",
                        ("%s is missing, and Catalogue has no earlier version of %s from which to draft it. Register"
                                        + " the earlier version.")
                                .formatted(missing, type.name())));
    }

    private static Path save(Path file, JsonNode json, DefaultPrettyPrinter.Indenter arrays) throws IOException {
        var printer = new DefaultPrettyPrinter(Separators.createDefaultInstance()
                        .withObjectFieldValueSpacing(Spacing.AFTER)
                        .withArrayValueSpacing(arrays.isInline() ? Spacing.AFTER : Spacing.NONE))
                .withObjectIndenter(LINES)
                .withArrayIndenter(arrays);
        return Files.writeString(file, JSON.writer(printer).writeValueAsString(json) + "\n", UTF_8);
    }
}
